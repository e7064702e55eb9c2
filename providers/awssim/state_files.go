package awssim

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// stateVersion is the version of the state file.
const stateVersion = 1

// save writes the state file, if one is configured.
func (s *Server) save() {
	if s.states.path != "" {
		s.noteSaveError(s.states.save(&s.state))
	}
}

func (s *Server) noteSaveError(err error) {
	if s.saveErr == nil {
		s.saveErr = err
	}
}

// stateFiles are the state file and the log file. The log has one JSON value per line, and the last line for each N wins.
type stateFiles struct{ path string }

type savedState[T any] struct {
	Version int `json:"version"`
	State   T   `json:"state"`
}

func (f stateFiles) logPath() string { return f.path + ".log" }

func (f stateFiles) load() (State, []Request, error) {
	if f.path == "" {
		return State{}, nil, nil
	}
	raw, err := os.ReadFile(f.path)
	if errors.Is(err, fs.ErrNotExist) {
		return State{}, nil, nil
	}
	if err != nil {
		return State{}, nil, fmt.Errorf("read state: %w", err)
	}
	var saved savedState[json.RawMessage] // The state of another version may not decode.
	if err := json.Unmarshal(raw, &saved); err != nil {
		return State{}, nil, fmt.Errorf("read state %s: %w", f.path, err)
	}
	if saved.Version != stateVersion {
		return State{}, nil, fmt.Errorf("read state %s: version %d, want %d; start with another file", f.path, saved.Version, stateVersion)
	}
	var state State
	if err := json.Unmarshal(saved.State, &state); err != nil {
		return State{}, nil, fmt.Errorf("read state %s: %w", f.path, err)
	}
	log, err := f.loadLog()
	return state, log, err
}

func (f stateFiles) loadLog() ([]Request, error) {
	raw, err := os.ReadFile(f.logPath())
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read log: %w", err)
	}
	var log []Request
	r := bufio.NewReader(bytes.NewReader(raw))
	for line := 1; ; line++ {
		text, err := r.ReadBytes('\n')
		if err != nil {
			return log, nil // the end, or a last line that was cut off while it was written
		}
		var e Request
		if err := json.Unmarshal(text, &e); err != nil {
			return nil, fmt.Errorf("read log %s:%d: %w", f.logPath(), line, err)
		}
		switch {
		case e.N == len(log)+1:
			log = append(log, e)
		case e.N >= 1 && e.N <= len(log):
			log[e.N-1] = e
		default:
			return nil, fmt.Errorf("read log %s:%d: request %d follows %d", f.logPath(), line, e.N, len(log))
		}
	}
}

// save replaces the state file in one step.
func (f stateFiles) save(state *State) error {
	raw := mustJSON(savedState[*State]{Version: stateVersion, State: state})
	tmp, err := os.CreateTemp(filepath.Dir(f.path), filepath.Base(f.path)+".*.tmp") // mode 0600
	if err != nil {
		return fmt.Errorf("save state: %w", err)
	}
	_, err = tmp.Write(raw)
	if err = errors.Join(err, tmp.Close()); err == nil {
		err = os.Rename(tmp.Name(), f.path)
	}
	if err != nil {
		return fmt.Errorf("save state: %w", errors.Join(err, os.Remove(tmp.Name())))
	}
	return nil
}

func (f stateFiles) appendLog(e Request) error {
	if f.path == "" {
		return nil
	}
	line, err := json.Marshal(e)
	if err != nil {
		return fmt.Errorf("save log: %w", err)
	}
	file, err := os.OpenFile(f.logPath(), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return fmt.Errorf("save log: %w", err)
	}
	_, err = file.Write(append(line, '\n'))
	if err = errors.Join(err, file.Close()); err != nil {
		return fmt.Errorf("save log: %w", err)
	}
	return nil
}

func (f stateFiles) dropLog() error {
	if f.path == "" {
		return nil
	}
	if err := os.Remove(f.logPath()); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("drop log: %w", err)
	}
	return nil
}
