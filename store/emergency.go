package store

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

const (
	emergencyPrefix  = "emergency-"         // in the store's folder
	elsewherePrefix  = "reclaim-emergency-" // in the folder for temporary files or the current one
	importedSuffix   = ".imported"
	emergencyFormat  = 1
	sourceEmergency  = "emergency file"
	maxEmergencyFile = 64 << 20 // bytes
)

// emergencyFile is what Emergency writes: evidence, never records (S36).
type emergencyFile struct {
	Format   int               `json:"reclaimEmergency"`
	Store    string            `json:"store"`
	At       time.Time         `json:"at"`
	Evidence []record.Evidence `json:"evidence"`
}

// Emergency writes evidence to a private file and returns its path. It tries the store's folder, the temporary one, then the current one.
// For a team store, or if no file can be written, it also prints the evidence.
func (s *Store) Emergency(e []record.Evidence) (string, error) {
	now := time.Now().UTC()
	b, err := json.MarshalIndent(emergencyFile{Format: emergencyFormat, Store: s.id, At: now, Evidence: e}, "", "  ")
	if err != nil {
		return "", fmt.Errorf("write emergency file: %w", err)
	}
	path, err := s.writeEmergency(now, b)
	if err != nil || s.team != nil {
		s.logEvidence(e)
	}
	return path, err
}

func (s *Store) writeEmergency(now time.Time, b []byte) (string, error) {
	var failed error
	for _, at := range s.emergencyPlaces() {
		path := at + now.Format("20060102T150405.000000000") + ".json"
		err := writeSynced(path, append(b, '\n'))
		if err == nil {
			err = syncDir(filepath.Dir(path))
		}
		if err == nil {
			return path, nil
		}
		failed = errors.Join(failed, err)
	}
	return "", fmt.Errorf("write emergency file: %w", failed)
}

// emergencyPlaces returns the path prefixes of emergency files.
func (s *Store) emergencyPlaces() []string {
	places := []string{filepath.Join(s.dir, emergencyPrefix), filepath.Join(os.TempDir(), elsewherePrefix)}
	if here, err := os.Getwd(); err == nil {
		places = append(places, filepath.Join(here, elsewherePrefix))
	}
	return places
}

// pendingEmergencies returns this store's emergency files that await import, by path. notes name the unreadable ones.
func (s *Store) pendingEmergencies() (files map[string]emergencyFile, notes []error) {
	files = map[string]emergencyFile{}
	for i, at := range s.emergencyPlaces() {
		// The other folders are shared with other stores and users. An unreadable file there may not be ours, so it is
		// not reported.
		ownFolder := i == 0
		dir, prefix := filepath.Split(at)
		entries, _ := os.ReadDir(dir) // a missing folder has no files
		for _, entry := range entries {
			name := entry.Name()
			if !strings.HasPrefix(name, prefix) || !strings.HasSuffix(name, ".json") {
				continue
			}
			path := filepath.Join(dir, name)
			file, err := readEmergency(path)
			switch {
			case err == nil && file.Store == s.id:
				files[path] = file
			case ownFolder && err != nil:
				notes = append(notes, fmt.Errorf("read emergency file %s: %w", path, err))
			case ownFolder:
				notes = append(notes, fmt.Errorf("emergency file %s belongs to another store (%s)", path, file.Store))
			}
		}
	}
	return files, notes
}

// readEmergency accepts only this user's files, because anyone can write to the temporary folder.
func readEmergency(path string) (file emergencyFile, err error) {
	f, info, err := openRegular(path, os.O_RDONLY)
	if err != nil {
		return file, errors.New("it is unreadable or not a regular file")
	}
	defer f.Close()
	if st, ok := info.Sys().(*syscall.Stat_t); ok && int(st.Uid) != os.Getuid() {
		return file, errors.New("it belongs to another user")
	}
	if info.Size() > maxEmergencyFile {
		return file, fmt.Errorf("it is larger than %d bytes", maxEmergencyFile)
	}
	b, err := io.ReadAll(f)
	err = cmp.Or(err, json.Unmarshal(b, &file))
	if err == nil && file.Format != emergencyFormat {
		err = fmt.Errorf("unknown format %d", file.Format)
	}
	return file, err
}

// announceEmergencies tells the user about pending emergency files.
func (s *Store) announceEmergencies() {
	files, notes := s.pendingEmergencies()
	for path, file := range files {
		s.opts.Log("emergency file %s has the results of %s; the next run that changes the stack imports it", path,
			words.Plural(len(file.Evidence), "call", "calls"))
	}
	for _, err := range notes {
		s.opts.Log("%v", err)
	}
}

// ImportEmergency adds pending emergency files to the evidence and renames them to *.imported. Acquire and Take call it.
// Unreadable files stay, and the error names them.
func (s *Store) ImportEmergency(ctx context.Context) error {
	files, notes := s.pendingEmergencies()
	for path, file := range files {
		if err := s.importEvidence(ctx, file.Evidence, sourceEmergency); err != nil {
			notes = append(notes, fmt.Errorf("import %s: %w", path, err))
			continue
		}
		if err := os.Rename(path, path+importedSuffix); err != nil {
			notes = append(notes, fmt.Errorf("import %s: %w", path, err))
		}
	}
	return errors.Join(notes...)
}
