package store

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/record"
)

// checkNotLost returns an error if the folder once had a store. A key alone does not show that: users copy it in before an import.
func checkNotLost(dir string) error {
	used := len(backups(dir)) > 0 || len(spools(dir)) > 0
	path := filepath.Join(dir, fileName)
	if _, err := os.Lstat(path); !used || !errors.Is(err, fs.ErrNotExist) { // another process may just have made it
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

// UnknownRuns returns the event files of a stack's runs that the store lacks. They show that it is an older copy.
func (s *Store) UnknownRuns(ctx context.Context, stack record.StackID) (files []string, err error) {
	runs := spools(s.dir) // before the read: a run is recorded before its first event
	err = s.Read(ctx, func(v record.View) error {
		known, err := v.Executions(stack)
		for _, e := range known {
			runs = slices.DeleteFunc(runs, func(run string) bool { return run == e.ID || s.beforeRebuild(run, e) })
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	for _, run := range runs {
		if path := filepath.Join(s.dir, spoolDir, run+spoolExt); spoolStack(path) == stack {
			files = append(files, path)
		}
	}
	return files, nil
}

// beforeRebuild reports whether e rebuilt the stack after a run's last event, and so found what that run created.
func (s *Store) beforeRebuild(run string, e record.Execution) bool {
	if e.Verb != record.VerbRebuild || e.Ended.IsZero() || e.Exit != 0 {
		return false
	}
	info, err := os.Stat(filepath.Join(s.dir, spoolDir, run+spoolExt))
	return err == nil && info.ModTime().Before(e.Began)
}

// spoolStack returns the stack in a spool's first event, or zero if that is unreadable. Check reports such files.
func spoolStack(path string) (stack record.StackID) {
	f, err := os.Open(path)
	if err != nil {
		return stack
	}
	defer f.Close()
	for dec := json.NewDecoder(f); ; { // token by token: the event goes on to list every resource
		if token, err := dec.Token(); err != nil || token == "stack" && dec.Decode(&stack) == nil {
			return stack
		}
	}
}
