package store

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/model/record"
)

// A spool is the file of a run's events. These limits are for old ones: the newest, and those of runs that have a lock, always stay.
const (
	maxSpools     = 50
	maxSpoolBytes = 64 << 20
)

const spoolExt = ".ndjson"

// spoolPath is the file of a run's events.
func spoolPath(dir, runID string) (string, error) {
	if runID == "" || strings.HasPrefix(runID, ".") || strings.ContainsAny(runID, "/\\\x00") {
		return "", fmt.Errorf("%q is not a run ID", runID)
	}
	return filepath.Join(dir, spoolDir, runID+spoolExt), nil
}

// pruneSpools removes the oldest spools beyond the limits. newest is about to be written and counts too.
func (s *Store) pruneSpools(newest string) error {
	held := map[string]bool{newest: true}
	err := s.Read(context.Background(), func(v record.View) error {
		stacks, err := v.(*view).stacksIn(bucketLocks)
		if err != nil {
			return err
		}
		for _, id := range stacks {
			if h, ok, err := v.Lock(id); err != nil {
				return err
			} else if ok {
				held[h.RunID] = true
			}
		}
		return nil
	})
	if err != nil {
		return err
	}
	files, err := os.ReadDir(filepath.Join(s.dir, spoolDir))
	if err != nil {
		return err
	}
	var all []fs.FileInfo
	for _, f := range files {
		name, isSpool := strings.CutSuffix(f.Name(), spoolExt)
		if !isSpool || held[name] {
			continue
		}
		if info, err := f.Info(); err == nil && info.Mode().IsRegular() {
			all = append(all, info)
		}
	}
	slices.SortFunc(all, func(a, b fs.FileInfo) int { return b.ModTime().Compare(a.ModTime()) })
	count := 1
	size := int64(0)
	for _, info := range all {
		count++
		size += info.Size()
		if count <= maxSpools && size <= maxSpoolBytes {
			continue
		}
		if err := os.Remove(filepath.Join(s.dir, spoolDir, info.Name())); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// SpoolWriter appends to a run's event file, and prunes old ones. It does not buffer, so followers see whole lines.
// It does not sync either: the journal is the durable record.
func (s *Store) SpoolWriter(runID string) (io.WriteCloser, error) {
	path, err := spoolPath(s.dir, runID)
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return nil, fmt.Errorf("open event file: %w", err)
	}
	if err := s.pruneSpools(runID); err != nil {
		s.opts.Log("old event files were not removed: %v", err)
	}
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600)
	if err != nil {
		return nil, fmt.Errorf("open event file: %w", err)
	}
	return f, nil
}

// ReadSpool calls line for each complete line that a run has written from an offset on. It returns the offset of the next line.
func (s *Store) ReadSpool(runID string, offset int64, line func([]byte)) (int64, error) {
	path, err := spoolPath(s.dir, runID)
	if err != nil {
		return offset, err
	}
	f, err := os.Open(path)
	if err == nil {
		defer f.Close()
		_, err = f.Seek(offset, io.SeekStart)
	}
	for r := bufio.NewReader(f); err == nil; {
		var b []byte
		b, err = r.ReadBytes('\n')
		if err == nil {
			line(b[:len(b)-1])
			offset += int64(len(b))
		}
	}
	if errors.Is(err, io.EOF) || errors.Is(err, fs.ErrNotExist) {
		return offset, nil
	}
	return offset, fmt.Errorf("read event file: %w", err)
}
