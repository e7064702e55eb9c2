package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/runner"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/recovery"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
	"reclaim/ui/text"
)

// offeredChoices lists what --decide takes for a finding.
func offeredChoices(f *recovery.Finding) string {
	var out []string
	for _, o := range f.Offered {
		switch o.Choice {
		case action.Recheck, action.Later:
		case action.EnterID:
			out = append(out, text.Choice(o.Choice, "ID"))
		default:
			out = append(out, command.Quote(text.Choice(o.Choice, o.Physical)))
		}
	}
	return strings.Join(out, ", ")
}

// decisionsFromFlags turns the values of --decide into decisions. Each must be one that its finding offers.
func (s *session) decisionsFromFlags(ctx context.Context, flags []string, e *evidence) (decisions []record.Decision, _ error) {
	for _, flag := range flags {
		id, choice, physical, err := runner.ParseDecision(flag)
		if err != nil {
			return nil, err
		}
		i := slices.IndexFunc(e.findings, func(f recovery.Finding) bool { return f.ID == id })
		if i < 0 {
			return nil, fmt.Errorf("--decide %s: that resource is not uncertain", id)
		}
		f := e.findings[i]
		switch choice {
		case action.Later, action.Recheck:
			continue
		case action.EnterID:
			if err := s.identify(ctx, &f, physical); err != nil {
				return nil, err
			}
			choice = choiceAfterIdentify(&f)
			physical = f.Entered // The flag may have spelled the ID as the aws CLI does.
		}
		option, err := findOption(&f, choice, physical)
		if err != nil {
			return nil, err
		}
		if physical == "" && option.Typed != "" {
			return nil, fmt.Errorf("--decide %s must name the resource: %s:%s", flag, flag, option.Physical)
		}
		decisions = append(decisions, s.app.Repair.Decision(&f, option))
	}
	return decisions, nil
}

// postponedByFlags returns the logical IDs that --decide answers with "later".
func postponedByFlags(flags []string) (ids []string) {
	for _, flag := range flags {
		id, choice, _, err := runner.ParseDecision(flag)
		if err == nil && choice == action.Later { // decisionsFromFlags reports a malformed flag.
			ids = append(ids, id)
		}
	}
	return ids
}

// refuseDataLoss reports the decisions that would destroy data without consent (S25), and whether there are any.
// The run would block only those and carry out the others, and then the command could not be repeated with the flag.
func (s *session) refuseDataLoss(ctx context.Context, e *evidence, decisions []record.Decision) (refused bool) {
	var lacking []recovery.Finding
	losses := slices.Clone(s.opt.Losses)
	for _, d := range decisions {
		f := e.findings[slices.IndexFunc(e.findings, func(f recovery.Finding) bool { return f.ID == d.ID })]
		option, _ := f.Option(d.Choice, d.Physical)
		if option.Data == "" || slices.Contains(losses, d.ID) {
			continue
		}
		lacking = append(lacking, f)
		losses = append(losses, d.ID)
		loss := words.RunLosesData.With(words.All(option.Data), command.Quote(s.names.Typed(d.ID)))
		s.rep.problem(Problem{Exit: deploy.ExitUncertain, Code: loss.Code, ID: d.ID,
			Message: fmt.Sprintf("%s: %s. Nothing was changed", f.Label(), loss)})
	}
	if len(lacking) == 0 {
		return false
	}
	next := []string{s.recoverLine(ctx, e.stack, losses)}
	s.rep.result = evidenceJSON{e.lock, true, e.findings, orEmpty(e.steps), next}
	s.rep.text += s.page().Findings(e.stack, e.lock, "", nil, lacking, next)
	return true
}

// recoverLine repeats this recovery, with consent to lose the data of some resources.
func (s *session) recoverLine(ctx context.Context, stack record.StackID, losses []string) string {
	args := slices.Concat([]string{"recover", s.app.ShortName(ctx, stack)},
		command.Optional("--take-lock", s.opt.takeLock), prepare.ScopeArgs(stack.Scope))
	if s.opt.Yes {
		args = append(args, "--yes")
	}
	for _, flag := range s.opt.Decide {
		id, choice, _ := strings.Cut(flag, "=")
		args = append(args, "--decide", s.names.Typed(id)+"="+choice)
	}
	for _, id := range losses {
		args = append(args, "--allow-data-loss", s.names.Typed(id))
	}
	return s.app.Line(args...)
}

// identify updates a finding with the resource that the user named.
func (s *session) identify(ctx context.Context, f *recovery.Finding, physical string) error {
	if physical == "" {
		return fmt.Errorf("%s: name the resource: %s:PHYSICAL", f.ID, action.EnterID)
	}
	updated, err := s.app.Repair.Identify(ctx, f, physical)
	if err == nil {
		*f = updated
	}
	return err
}

// choiceAfterIdentify is what "enter-id:PHYSICAL" goes on to do, once the named resource has been read.
func choiceAfterIdentify(f *recovery.Finding) action.Kind {
	for _, o := range f.Offered {
		if o.Choice == action.Reclaim || o.Choice == action.Adopt {
			return cmp.Or(f.Default, o.Choice)
		}
	}
	return cmp.Or(f.Default, action.EnterID)
}

// findOption fails unless exactly one offered option matches.
func findOption(f *recovery.Finding, choice action.Kind, physical string) (recovery.Option, error) {
	option, offered := f.Option(choice, physical)
	another := func(o recovery.Option) bool { return o.Choice == choice && o.Physical != option.Physical }
	switch {
	case !offered && choice == action.Replace && f.NoReplace != "":
		return option, workspace.Blocked("%s: %s Choose from: %s", f.ID, f.NoReplace, offeredChoices(f))
	case !offered:
		return option, workspace.Blocked("%s: %s is not offered. Choose from: %s",
			f.ID, text.Choice(choice, physical), cmp.Or(offeredChoices(f), "later"))
	case physical == "" && slices.ContainsFunc(f.Offered, another):
		return option, workspace.Blocked("%s: several resources match. Specify one: %s", f.ID, offeredChoices(f))
	}
	return option, nil
}
