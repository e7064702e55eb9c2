package awssim

import (
	"fmt"
	"maps"
)

// Copy returns an independent cloud with the same objects, macros and sessions. The copy has no faults, restrictions or
// state file, so a test can look at the cloud through the program without disturbing the original.
func (s *Server) Copy() (*Server, error) {
	cfg := s.cfg
	cfg.StateFile = ""
	cfg.Strangers = 0 // The state has them already.
	other, err := New(cfg)
	if err != nil {
		return nil, fmt.Errorf("copy simulated cloud: %w", err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	other.cfg.Strangers = s.cfg.Strangers
	other.state = clone(s.state)
	other.sessions = maps.Clone(s.sessions)
	for name, macro := range s.macros.Range {
		other.macros.Store(name, macro)
	}
	return other, nil
}
