//go:build crash

package crashtest

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

// quietPoints follow no effect. A kill at one mostly leaves what the kill at the point before has left.
var quietPoints = []crash.Point{crash.BeforeCommit, crash.BeforeSend, crash.BeforeRelease}

// killAnew kills a command at a point, and reports whether the test has yet to go on from what that leaves.
// It has not if the last kill has left the same store, cloud and files: the recovery would be the very same again.
func (w *simWorld) killAnew(point string, command []string) bool {
	w.t.Helper()
	w.killAt(point, command)
	kind, _, _ := strings.Cut(point, "@")
	left := w.aftermath()
	if left != w.lastAftermath || !slices.Contains(quietPoints, crash.Point(kind)) {
		w.lastAftermath = left
		w.repeats = 0
		return true
	}
	w.repeats++
	return w.repeats <= w.otherWaysOn
}

// aftermath describes how far a killed run has come, without the IDs and times that differ in each run.
func (w *simWorld) aftermath() string {
	w.t.Helper()
	changes := lists.Filter(w.sim.Log(), func(r awssim.Request) bool { return r.Changing })
	return fmt.Sprintln(len(changes), w.commits(), w.files())
}

// commits describes what the store has of each stack.
func (w *world) commits() (lines []string) {
	w.t.Helper()
	w.readsEach(func(v record.View, of record.StackID) error {
		records, _, recordsErr := v.Records(of)
		tombstones, notesErr := v.Tombstones(of)
		steps, stepsErr := v.Steps(of, 0, 0)
		runs, runsErr := v.Runs(of)
		_, locked, lockErr := v.Lock(of)
		ended := lists.Filter(runs, func(run record.Run) bool { return !run.Ended.IsZero() })
		lines = append(lines, fmt.Sprintln(of.Name, locked, len(tombstones), len(steps), len(runs), len(ended)))
		for _, r := range records {
			lines = append(lines, fmt.Sprintln(r.ID, r.Gen, r.Status, r.Rev))
		}
		return errors.Join(recordsErr, notesErr, stepsErr, runsErr, lockErr)
	})
	return lines
}

// files lists the world's folder, which has the local resources and a team's bucket.
// It leaves out the event files and the backups: their names differ in each run, and no recovery goes by them.
func (w *world) files() (lines []string) {
	w.t.Helper()
	must(w.t, filepath.WalkDir(w.dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.Name() == "events" {
			return filepath.SkipDir
		}
		isClouds := strings.HasPrefix(entry.Name(), cloudFile)
		if isClouds || filepath.Ext(path) == ".backup" {
			return nil
		}
		info, err := entry.Info()
		if err == nil {
			lines = append(lines, fmt.Sprintln(path, info.Mode()))
		}
		return err
	}))
	return lines
}
