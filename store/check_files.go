package store

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// checkFiles checks the other files in the store's folder. runs are those that the store knows.
func (s *Store) checkFiles(runs map[string]bool) []record.Flaw {
	found := s.checkEmergencies()
	found = append(found, s.checkModes()...)
	found = append(found, s.checkSpools(runs)...)
	entries, _ := os.ReadDir(s.dir)
	for _, e := range entries {
		if strings.Contains(e.Name(), tempInfix) {
			found = append(found, record.Flaw{Kind: record.FlawLeftover, Where: filepath.Join(s.dir, e.Name()),
				Text: "a process ended before it finished this file", Remedy: "remove it once no reclaim runs here"})
		}
	}
	return found
}

func (s *Store) checkEmergencies() (found []record.Flaw) {
	files, notes := s.pendingEmergencies()
	for path, file := range files {
		found = append(found, record.Flaw{Kind: record.FlawEmergency, Where: path,
			Text:   fmt.Sprintf("it has the results of %s that could not be stored", words.Plural(len(file.Evidence), "call", "calls")),
			Remedy: "keep it: the next run that changes the stack imports it"})
	}
	slices.SortFunc(found, func(a, b record.Flaw) int { return cmp.Compare(a.Where, b.Where) })
	for _, err := range notes {
		found = append(found, record.Flaw{Kind: record.FlawEmergency, Where: s.dir, Text: err.Error(),
			Remedy: "read it, save what you need, and move it away"})
	}
	return found
}

// checkModes checks that private files are private, and that the hash key is usable.
func (s *Store) checkModes() (found []record.Flaw) {
	for _, name := range []string{fileName, keyName} {
		path := filepath.Join(s.dir, name)
		info, err := os.Stat(path)
		if err == nil && info.Mode().Perm()&0o077 != 0 {
			found = append(found, record.Flaw{Kind: record.FlawMode, Where: path,
				Text: fmt.Sprintf("its mode is %04o: others can read or change it", info.Mode().Perm()), Remedy: "chmod 600 " + path})
		}
	}
	path := filepath.Join(s.dir, keyName)
	text, err := os.ReadFile(path)
	if err == nil {
		_, err = parseKeyring(text)
	}
	if err != nil && s.team == nil {
		found = append(found, record.Flaw{Kind: record.FlawSecret, Where: path,
			Text:   fmt.Sprintf("the hash key cannot be used (%v), so sensitive values are unverified", err),
			Remedy: "restore it from a backup"})
	}
	return found
}

// checkSpools finds event files of unknown runs.
func (s *Store) checkSpools(runs map[string]bool) (found []record.Flaw) {
	entries, err := os.ReadDir(filepath.Join(s.dir, spoolDir))
	if err != nil {
		return nil // no run has written events yet
	}
	for _, e := range entries {
		run, ok := strings.CutSuffix(e.Name(), spoolExt)
		if !ok || !runs[run] {
			found = append(found, record.Flaw{Kind: record.FlawSpool, Where: filepath.Join(s.dir, spoolDir, e.Name()),
				Text:   "it belongs to no run that the store knows",
				Remedy: "read it before you remove it: if you restored a backup, this run may have changed resources"})
		}
	}
	return found
}
