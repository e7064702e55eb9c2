package session

// SharesEndpoint reports whether a service's calls would go where all others go. Registering one that does not makes Verify fail.
func (s *Session) SharesEndpoint(id string) bool {
	host := customHost(s.Endpoint(id))
	s.mu.Lock()
	defer s.mu.Unlock()
	others, err := oneHost(s.endpoints)
	return err == nil && host == others
}
