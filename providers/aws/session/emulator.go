package session

import "strings"

// NoteCloudControl remembers whether a reply of Cloud Control came from the simulated cloud.
func (s *Session) NoteCloudControl(reply Reply) {
	if reply.Status != 0 && reply.Header.Get(SimHeader) == "" {
		s.unsimulatedCloudControl.Store(true)
	}
}

// HasOtherCloudControl reports whether Cloud Control is served by neither AWS nor the simulated cloud. A proxy can
// serve it while the simulated cloud serves the rest. Verify must have run.
func (s *Session) HasOtherCloudControl() bool {
	scope, _ := s.Verified()
	isSimulated := strings.HasPrefix(scope.Endpoint, "sim-") && !s.unsimulatedCloudControl.Load()
	return scope.Endpoint != "" && !isSimulated
}
