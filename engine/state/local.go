package state

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"reclaim/engine/model/record"
)

// A local file is a resource that belongs to one checkout on one machine. A deploy from another checkout writes its own
// copy of the file, and does not delete the original (S58).

// templateDirs returns the folder of each run's template, if the stack has local files.
func templateDirs(runs []record.Run, records []record.Record) map[string]string {
	if !slices.ContainsFunc(records, isLocalFile) {
		return nil
	}
	dirs := make(map[string]string, len(runs))
	for _, run := range runs {
		dirs[run.ID] = filepath.Dir(run.Template)
	}
	return dirs
}

func isLocalFile(r record.Record) bool { return r.Key.Machine() != "" }

// OnAnotherMachine reports whether a record describes a local file that another machine wrote.
func OnAnotherMachine(r *record.Record, machine string) bool {
	at := RecordedKey(r).Machine()
	return at != "" && at != machine
}

// OutOfReach reports whether a record's file is on another machine, or inside a checkout that no longer exists.
func (s *Stack) OutOfReach(r *record.Record, machine string) bool {
	dir := s.templateDirs[r.CreatedBy]
	if inside, err := filepath.Rel(dir, r.Physical); err != nil || !filepath.IsLocal(inside) || r.Key.Machine() != machine {
		return OnAnotherMachine(r, machine)
	}
	_, err := os.Stat(dir)
	return errors.Is(err, fs.ErrNotExist)
}

// TemplateDir returns the folder of the template that a run deployed, if the stack has local files.
func (s *Stack) TemplateDir(runID string) string { return s.templateDirs[runID] }
