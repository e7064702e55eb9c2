package cli

import (
	"errors"
	"slices"
	"strings"

	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// invocation returns the command line as a request for a verb.
func (s *session) invocation(verb string) command.Invocation {
	inv := s.opt.As(verb)
	inv.Targets = s.args
	if s.opt.file != "" {
		inv.Targets = append(slices.Clip(s.args), strings.TrimPrefix(s.opt.file, "file://"))
	}
	return inv
}

// appInvocation is invocation for arguments that may name an app. Only for an app may a further value of --parameters start with STACK:.
func (s *session) appInvocation(verb string) (command.Invocation, error) {
	assigns := func(arg string) bool { return strings.ContainsAny(arg, "=:") }
	inv := s.invocation(verb)
	ofApp := inv
	ofApp.Targets, ofApp.Parameters = splitParameters(inv.Targets, inv.Parameters, assigns)
	if s.opt.file != "" || !s.app.Selector.NamesApp(ofApp) {
		return inv, nil
	}
	if slices.Contains(lists.Map(ofApp.Parameters, assigns), false) {
		return inv, errors.New("--parameters takes NAME=VALUE") // or the value, perhaps a secret, would be shown as a stack's name
	}
	return ofApp, nil
}
