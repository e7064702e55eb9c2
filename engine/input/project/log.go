package project

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"slices"
	"strings"

	"reclaim/engine/support/lists"
)

// This file reads what people recognize a commit by, and counts the commits between a deploy and the checkout.

// A LogEntry is a commit with its subject and the name of its author.
type LogEntry struct {
	ID, Subject, Author string
	isLeft              bool // of A...B, only A contains the commit
}

// log lists the commits that git rev-list selects, the newest first.
func (c *Clone) log(ctx context.Context, args ...string) (entries []LogEntry, _ error) {
	out, err := c.git(ctx, slices.Concat([]string{"rev-list", "--encoding=UTF-8", "--format=%m%x00%H%x00%an%x00%s"}, args)...)
	for line := range strings.SplitSeq(out, "\n") {
		if fields := strings.SplitN(line, "\x00", 4); len(fields) == 4 { // The other lines are git's own headings.
			entries = append(entries, LogEntry{isLeft: fields[0] == "<", ID: fields[1], Author: fields[2], Subject: fields[3]})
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

// CommitsBetween lists the commits of the repository around a folder that lead from one commit to another, the newest first.
// It omits merges, whose subjects only name a branch. It fails if the clone lacks either commit.
func CommitsBetween(ctx context.Context, dir, earlier, later string) ([]LogEntry, error) {
	if !isCommitID(earlier) || !isCommitID(later) {
		return nil, ErrUnknownCommit
	}
	ctx, cancel := context.WithTimeout(ctx, GitTimeout)
	defer cancel()
	c, err := OpenClone(ctx, dir)
	if err != nil {
		return nil, err
	}
	return c.log(ctx, "--no-merges", earlier+".."+later, "--")
}

// Branch returns the name of the branch that is checked out, or "" if HEAD is detached.
func (c *Clone) Branch(ctx context.Context) (string, error) {
	ref, err := c.git(ctx, "symbolic-ref", "--quiet", "HEAD")
	if saysNo(err) {
		return "", nil
	}
	return strings.TrimPrefix(ref, "refs/heads/"), err
}

// Known returns those of some commits that the clone has, on any branch.
func (c *Clone) Known(ctx context.Context, commits []string) ([]string, error) {
	commits = lists.Filter(commits, isCommitID)
	if len(commits) == 0 {
		return nil, nil
	}
	out, err := runGit(ctx, c.Top, strings.Join(commits, "\n")+"\n", "cat-file", "--batch-check=%(objectname) %(objecttype)")
	lines := strings.Split(out, "\n")
	return lists.Filter(commits, func(id string) bool { return slices.Contains(lines, id+" commit") }), err
}

// A Range has the commits that only one of Head and another commit contains, the newest first.
type Range struct {
	entries []LogEntry
	files   map[string][]string // that each commit touches; nil unless they were asked for
}

// RangeTo lists the commits between another commit, which the clone must have, and Head. One Range with files serves
// any number of stacks, because asking git for each stack's paths would compare all trees again each time.
func (c *Clone) RangeTo(ctx context.Context, other string, withFiles bool) (r Range, err error) {
	r.entries, err = c.log(ctx, "--left-right", other+"..."+c.Head, "--")
	if err != nil || !withFiles || len(r.entries) == 0 {
		return r, err
	}
	ids := lists.Map(r.entries, func(e LogEntry) string { return e.ID })
	r.files = map[string][]string{}
	for _, id := range ids {
		r.files[id] = nil
	}
	out, err := runGit(ctx, c.Top, strings.Join(ids, "\n")+"\n", "diff-tree", "--stdin", "--root", "-r", "-c", "--name-only", "-z")
	var commit string
	for word := range strings.SplitSeq(out, "\x00") { // Each commit's ID precedes its files.
		if _, isCommit := r.files[word]; isCommit {
			commit = word
		} else if word != "" {
			r.files[commit] = append(r.files[commit], word)
		}
	}
	return r, err
}

// A Distance counts commits of a Range.
type Distance struct {
	OnlyInHead, OnlyInOther int
	Newest                  []LogEntry // the first of those in Head
}

// listedCommits limits Distance.Newest.
const listedCommits = 6

// Count counts the commits that touch an input, or every commit if the Range has no files. A merge touches only the
// files that differ from all its parents.
func (r Range) Count(isInput func(path string) bool) (d Distance) {
	for _, e := range r.entries {
		switch {
		case r.files != nil && !slices.ContainsFunc(r.files[e.ID], isInput):
		case e.isLeft:
			d.OnlyInOther++
		default:
			d.OnlyInHead++
			if len(d.Newest) < listedCommits {
				d.Newest = append(d.Newest, e)
			}
		}
	}
	return d
}

// The reasons why DiffCommand has nothing to show.
var (
	ErrUnknownCommit = errors.New("this clone lacks the commit")
	ErrNoDifference  = errors.New("no tracked file differs")
)

// DiffCommand returns the command that shows, in the user's pager, how some paths of the work tree differ from a commit.
// nil means all paths.
func (c *Clone) DiffCommand(ctx context.Context, commit string, paths []string) (*exec.Cmd, error) {
	known, err := c.Known(ctx, []string{commit})
	if err != nil {
		return nil, err
	}
	if len(known) == 0 {
		return nil, ErrUnknownCommit
	}
	_, err = c.gitAt(ctx, orEverything(paths), "diff", "--quiet", commit)
	if err == nil {
		return nil, ErrNoDifference
	}
	cmd := exec.Command("git", slices.Concat([]string{"-C", c.Top, "--literal-pathspecs", "--paginate", "diff", commit, "--"}, paths)...)
	// By default, git lets less quit if the diff fits the screen.
	cmd.Env = append(os.Environ(), "LESS="+os.Getenv("LESS")+" -R -+F")
	return cmd, nil
}
