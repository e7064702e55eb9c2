package store

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/record"
)

// checkNotLost returns an error if the folder once had a store. A key alone does not show that: users copy it in before an import.
func checkNotLost(dir string) error {
	used := len(backups(dir)) > 0 || len(spools(dir)) > 0
	if !used {
		return nil
	}
	path := filepath.Join(dir, fileName)
	if _, err := os.Lstat(path); !errors.Is(err, fs.ErrNotExist) { // another process may just have made it
		return nil
	}
	return fmt.Errorf("%w: %s is missing, but its backups or events remain. A new store would create everything again. "+
		"Import an export, run state rebuild, or restore a backup%s. To start over, move the folder away",
		record.ErrLost, path, newestBackup(path))
}

// spools returns the runs that have an event file.
func spools(dir string) (runs []string) {
	entries, _ := os.ReadDir(filepath.Join(dir, spoolDir)) // the folder may not exist yet
	for _, e := range entries {
		if run, ok := strings.CutSuffix(e.Name(), spoolExt); ok && e.Type().IsRegular() {
			runs = append(runs, run)
		}
	}
	return runs
}

// UnknownRuns returns the event files of runs that the store lacks. They show that it is an older copy. The zero stack means all stacks.
func (s *Store) UnknownRuns(ctx context.Context, stack record.StackID) (files []string, err error) {
	byStack := map[record.StackID][]string{}
	// The files are listed before the store is read. A run is recorded before its first event, so one that starts now is not unknown.
	for _, run := range spools(s.dir) {
		id := s.stackOfSpool(run)
		wanted := stack == (record.StackID{}) || stack == id
		if id != (record.StackID{}) && wanted {
			byStack[id] = append(byStack[id], run)
		}
	}
	err = s.Read(ctx, func(v record.View) error {
		for id, runs := range byStack {
			known, err := v.Runs(id)
			if err != nil {
				return err
			}
			for _, run := range runs {
				accountsForRun := func(other record.Run) bool { return other.ID == run }
				rebuiltSince := func(other record.Run) bool { return s.beforeRebuild(run, other) }
				if !slices.ContainsFunc(known, accountsForRun) && !slices.ContainsFunc(known, rebuiltSince) {
					files = append(files, filepath.Join(s.dir, spoolDir, run+spoolExt))
				}
			}
		}
		return nil
	})
	slices.Sort(files)
	return files, err
}

// exportUnknownRuns returns the events of the runs that the store lacks, so that its import is known as an older copy too (S35).
func (s *Store) exportUnknownRuns(ctx context.Context) (map[string]string, error) {
	files, err := s.UnknownRuns(ctx, record.StackID{})
	if err != nil || len(files) == 0 {
		return nil, err
	}
	events := map[string]string{}
	for _, path := range files {
		b, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		events[strings.TrimSuffix(filepath.Base(path), spoolExt)] = string(b)
	}
	return events, nil
}

func (s *Store) importUnknownRuns(events map[string]string) error {
	for run, text := range events {
		path, err := spoolPath(s.dir, run)
		if err != nil {
			return err
		}
		if err := cmp.Or(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o600)); err != nil {
			return err
		}
	}
	return nil
}

// beforeRebuild reports whether e rebuilt the stack after a run's last event, and so found what that run created.
func (s *Store) beforeRebuild(run string, other record.Run) bool {
	if other.Verb != record.VerbRebuild || other.Ended.IsZero() || other.Exit != 0 {
		return false
	}
	var line []byte
	var last struct{ At time.Time } // not the file's time, which a copy of the folder changes
	_, err := s.ReadSpool(run, 0, func(b []byte) { line = b })
	return err == nil && json.Unmarshal(line, &last) == nil && last.At.Before(other.Began)
}

// stackOfSpool is spoolStack, but reads a run's first event only once. Each stack of an app asks about all event files,
// and a run never changes its stack.
func (s *Store) stackOfSpool(run string) record.StackID {
	if known, isKnown := s.spoolStacks.Load(run); isKnown {
		return known.(record.StackID)
	}
	stack := spoolStack(filepath.Join(s.dir, spoolDir, run+spoolExt))
	if !stack.IsZero() { // Otherwise the event may still be written.
		s.spoolStacks.Store(run, stack)
	}
	return stack
}

// spoolStack returns the stack in a spool's first event, or zero if that is unreadable. Check reports such files.
func spoolStack(path string) (stack record.StackID) {
	f, err := os.Open(path)
	if err != nil {
		return stack
	}
	defer f.Close()
	// The event goes on to list every resource, so it is read token by token, and only up to its stack.
	dec := json.NewDecoder(f)
	for {
		token, err := dec.Token()
		if err != nil {
			return stack
		}
		if token == "stack" && dec.Decode(&stack) == nil {
			return stack
		}
	}
}
