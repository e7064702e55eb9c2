package cli

import "reclaim/engine/redact"

// printsInPublic reports whether the command's text goes to a pull request or to the log of a CI job.
func (s *session) printsInPublic() bool {
	isLog := s.Getenv("CI") != "" && !s.opt.all
	return s.opt.markdown || isLog
}

// startMask gives the command its mask, if it needs one. The mask never applies to JSON.
func (s *session) startMask() {
	if s.printsInPublic() {
		s.app.Mask = redact.New(s.Types.Lookup)
	}
}
