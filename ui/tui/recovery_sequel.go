package tui

import (
	"cmp"
	"path/filepath"
	"strings"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/record"
	"reclaim/engine/support/command"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/widget"
)

// A sequel is the review that opens after a recovery.
type sequel struct {
	label string // continues "recover, then"
	open  func()
}

// sequelKeys continue the interrupted release, or roll it back.
func (s *recoveryScreen) sequelKeys() widget.Keys {
	r := s.release
	if r == nil {
		return nil
	}
	back := sequel{"plan the rollback", func() { s.openRollback(r.Run.Stack, r.Run.ID) }}
	rest := widget.Key{Names: "P", Word: s.restWord() + "…", Help: "recover, then plan the rest", Effect: widget.Acts,
		Off: cmp.Or(s.whyNotNow(), s.whyNoCheckout()), Do: func() { s.recoverThen(s.rest()) }}
	rollBack := widget.Key{Names: "Z", Word: "roll back…", Help: "recover, then roll back", Effect: widget.Acts,
		Off: s.whyNotNow(), Do: func() { s.recoverThen(back) }}
	return widget.Keys{
		rest.OffIf(stackinfo.IsCleanUp(r.Run), "Press D to recover, and then o to continue the clean-up."),
		rollBack.OffIf(r.Run.Verb != record.VerbDeploy, "Only a deploy can be rolled back."),
	}
}

// restVerb is the verb of the plan that P opens. A later destroy or rollback that is unfinished comes before the release.
func (s *recoveryScreen) restVerb() string {
	st := s.home.lookup(s.release.Run.Stack)
	if st.Unfinished != nil && !st.IsRolledBack() {
		return st.Unfinished.Verb
	}
	return s.release.Run.Verb
}

// deploysCheckout reports whether P plans the files of a checkout, as opposed to something that the store has.
func (s *recoveryScreen) deploysCheckout() bool {
	return s.release != nil && s.restVerb() == record.VerbDeploy && s.release.Run.Basis.AsOf == ""
}

// restWord names P. It promises to continue a deploy only if the checkout is known to have the same source.
func (s *recoveryScreen) restWord() string {
	switch verb := s.restVerb(); {
	case verb != record.VerbDeploy:
		return "continue the " + verb
	case s.deploysCheckout() && !s.release.IsCheckedOut():
		return "plan this folder"
	}
	return "continue"
}

// whyNoCheckout shows the command that continues a deploy whose templates this checkout lacks, or is "".
func (s *recoveryScreen) whyNoCheckout() string {
	if !s.deploysCheckout() || s.release.Checkout != nil {
		return ""
	}
	run := s.release.Run
	st := s.home.lookup(run.Stack)
	inv := cmp.Or(st.Retry, st.Replan, &command.Invocation{}).As(command.Deploy)
	theirRoot := strings.TrimSuffix(run.Template, run.Basis.Template)
	inv.Targets = lists.Map(inv.Targets, func(target string) string {
		inProject, err := filepath.Rel(theirRoot, fileutil.Absolute(target))
		if err != nil || !filepath.IsLocal(inProject) || run.Basis.Template == "" {
			return target
		}
		return inProject
	})
	return "To continue, run this in a checkout" + labelled(" of ", describe.Commit(run).Row) + ": " + s.app.Command(inv)
}

func (s *recoveryScreen) rest() sequel {
	return sequel{"plan the rest", func() {
		switch r := s.release; {
		case r == nil:
			s.openRest(s.stack)
		case r.Destroy != nil:
			s.openNamed(r.Run.Stack, *r.Destroy)
		default:
			s.openRest(r.Run.Stack)
		}
	}}
}

// recoverThen asks to recover, and then opens a review. If there is nothing to recover, the review opens at once.
func (s *recoveryScreen) recoverThen(next sequel) {
	if len(s.topics)+len(s.locks()) > 0 {
		s.askRecover(&next)
		return
	}
	s.close(s)
	next.open()
}
