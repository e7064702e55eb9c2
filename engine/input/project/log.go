package project

import (
	"context"
	"slices"
	"strings"
)

// This file reads what people recognize a commit by, and counts the commits between a deploy and the checkout.

// A LogEntry is a commit with its subject and the name of its author.
type LogEntry struct{ ID, Subject, Author string }

// log lists the commits that git rev-list selects, the newest first.
func (c *Clone) log(ctx context.Context, args ...string) (entries []LogEntry, _ error) {
	out, err := c.git(ctx, slices.Concat([]string{"rev-list", "--encoding=UTF-8", "--format=%H%x00%an%x00%s"}, args)...)
	for line := range strings.SplitSeq(out, "\n") {
		if fields := strings.SplitN(line, "\x00", 3); len(fields) == 3 { // The other lines are git's own headings.
			entries = append(entries, LogEntry{ID: fields[0], Author: fields[1], Subject: fields[2]})
		}
	}
	return entries, err
}

// Describe returns the entry of Head.
func (c *Clone) Describe(ctx context.Context) (LogEntry, error) {
	entries, err := c.log(ctx, "--max-count=1", c.Head, "--")
	if len(entries) == 0 {
		return LogEntry{}, err
	}
	return entries[0], nil
}

// Branch returns the name of the branch that is checked out, or "" if HEAD is detached.
func (c *Clone) Branch(ctx context.Context) (string, error) {
	ref, err := c.git(ctx, "symbolic-ref", "--quiet", "HEAD")
	if saysNo(err) {
		return "", nil
	}
	return strings.TrimPrefix(ref, "refs/heads/"), err
}
