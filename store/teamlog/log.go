// Package teamlog keeps one append-only log per stack in a bucket.
//
//	log/STACK/NUMBER   entries, numbered from 1 without gaps; never changed or deleted
//	snapshots/STACK    all rows of the stack at one entry; only saves time
//	alive/STACK        a running deploy's heartbeat
//	claims/DIGEST      the stack that last claimed a cloud resource
//
// Only one writer can create the next number. That orders all writers of a stack without a clock or a lock (S54).
// The package never changes or deletes an entry, and never reads past a gap. Start with Log.Append and Log.Read.
package teamlog

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/store/bucket"
)

// Errors that no retry can fix.
var (
	ErrDiverged = errors.New("the store's history has changed")
	ErrCorrupt  = errors.New("the object is damaged")
)

// Log reads and writes the logs in one bucket.
type Log struct {
	Bucket bucket.Bucket
	Schema int    // of the rows; newer entries are refused
	By     string // user@host, for whoever reads the bucket
}

// name is a stack in an object's key. It is readable, so that an IAM policy can name stacks.
func name(s record.StackID) string {
	parts := []string{s.Name, s.Scope.Partition, s.Scope.Account, s.Scope.Region, s.Scope.Endpoint}
	for i, part := range parts {
		parts[i] = url.PathEscape(part)
	}
	return strings.Join(parts, "!")
}

func parseName(text string) (record.StackID, bool) {
	var parts [5]string
	for i, part := range strings.SplitN(text, "!", len(parts)) {
		parts[i], _ = url.PathUnescape(part) // a bad escape fails the comparison below
	}
	s := record.StackID{Name: parts[0], Scope: resource.Scope{Partition: parts[1], Account: parts[2], Region: parts[3], Endpoint: parts[4]}}
	return s, name(s) == text
}

func entryKey(s record.StackID, n uint64) string { return fmt.Sprintf("log/%s/%016x", name(s), n) }

// Missing returns the error for an entry that must exist and does not.
func Missing(s record.StackID, n uint64) error {
	return fmt.Errorf("%w: %s is missing", ErrDiverged, entryKey(s, n))
}

// Stacks lists the stacks that have a log.
func (l *Log) Stacks(ctx context.Context) (stacks []record.StackID, err error) {
	names, err := l.Bucket.List(ctx, "log")
	for _, text := range names {
		if s, ok := parseName(text); ok {
			stacks = append(stacks, s)
		}
	}
	return stacks, err
}

func (l *Log) header(after Position, run string) Header {
	return Header{Format: Format, Schema: l.Schema, Follows: after, ID: rand.Text(), Run: run, By: l.By}
}

// Append writes the entry after a position. It returns bucket.ErrTaken if another writer did so first.
func (l *Log) Append(ctx context.Context, s record.StackID, after Position, run string, changes []Change) (Entry, error) {
	e := Entry{Header: l.header(after, run), Changes: changes, Written: time.Now()}
	body := encode(e.Header, changes)
	e.At = Position{after.Number + 1, digest(body)}
	return e, l.Bucket.Create(ctx, entryKey(s, e.At.Number), body)
}

func (l *Log) get(ctx context.Context, s record.StackID, n uint64) (Entry, error) {
	o, err := l.Bucket.Get(ctx, entryKey(s, n))
	if err != nil {
		return Entry{}, err
	}
	e, err := decode(o.Body, l.Schema)
	e.At = Position{n, digest(o.Body)}
	e.Modified = o.Modified
	e.Written = time.Now().Add(-o.Age)
	e.IsDated = o.HasServerAge
	if err != nil {
		return e, fmt.Errorf("%s: %w", entryKey(s, n), err)
	}
	return e, nil
}

// Read returns up to limit entries after a position. With an error it still returns the good entries before it.
func (l *Log) Read(ctx context.Context, s record.StackID, after Position, limit int) ([]Entry, error) {
	entries := make([]Entry, limit)
	errs := make([]error, limit)
	var wg sync.WaitGroup
	for i := range entries {
		wg.Go(func() { entries[i], errs[i] = l.get(ctx, s, after.Number+1+uint64(i)) })
	}
	wg.Wait()
	for i, err := range errs {
		if errors.Is(err, bucket.ErrNotFound) {
			if !slices.Contains(errs[i:], nil) {
				return entries[:i], nil
			}
			entries[i], err = l.mustGet(ctx, s, after.Number+1) // either it arrived just now, or it was deleted
		}
		if err == nil && entries[i].Follows != after {
			err = fmt.Errorf("%w: %s follows another entry", ErrDiverged, entryKey(s, after.Number+1))
		}
		if err != nil {
			return entries[:i], err
		}
		after = entries[i].At
	}
	return entries, nil
}

func (l *Log) mustGet(ctx context.Context, s record.StackID, n uint64) (Entry, error) {
	e, err := l.get(ctx, s, n)
	if errors.Is(err, bucket.ErrNotFound) {
		err = Missing(s, n)
	}
	return e, err
}

// Verify returns the entry at a position, or ErrDiverged if the log no longer has it (S56).
func (l *Log) Verify(ctx context.Context, s record.StackID, at Position) (Entry, error) {
	if at.Number == 0 {
		return Entry{}, nil
	}
	e, err := l.mustGet(ctx, s, at.Number)
	if err == nil && e.At != at {
		err = fmt.Errorf("%w: %s has changed", ErrDiverged, entryKey(s, at.Number))
	}
	return e, err
}
