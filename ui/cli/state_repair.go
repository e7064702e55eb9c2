package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"reclaim/engine/app/prepare"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/runner"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

var stateForgetCommand = spec{
	use:   "forget STACK ID",
	short: "Remove a resource from the store, as a last resort",
	long: `Removes a record or tombstone, even a damaged one. The resource stays in AWS,
and Reclaim no longer tracks it. The store is backed up first, and the journal
records who did it and why.

Try "reclaim recover" or "reclaim orphans resolve" first: they check AWS.`,
	flags:  "gen note allow-forget why",
	writes: true,
	run:    onStack((*session).stateForget),
}

type forgottenJSON struct {
	deploy.Outcome
	Forgotten *repair.Forgetting `json:"forgotten"`
	Backup    string             `json:"backup"`
}

func (s *session) stateForget(ctx context.Context, id record.StackID) error {
	f, err := s.app.Repair.PrepareForget(ctx, repair.ForgetRequest{Stack: id, ID: s.arg(1), Gen: s.opt.gen, Tombstones: s.opt.note, Why: s.opt.Why})
	if err != nil {
		return err
	}
	s.rep.result = forgottenJSON{Forgotten: f}
	s.rep.text = s.page().Forgets(f)
	name := f.Names.Typed(f.ID)
	if slices.Equal(f.Names.Lookup(s.opt.allow), []string{f.ID}) {
		s.opt.allow = name
	}
	if err := s.requireName(ctx, "--allow-forget", fmt.Sprintf("Forget %s %s permanently?", f.What, name), name); err != nil {
		return err
	}
	return s.forget(ctx, f)
}

func (s *session) forget(ctx context.Context, f *repair.Forgetting) error {
	r, err := s.execute(func(ctl prepare.Control) (runner.Result, error) { return s.app.Repair.Forget(ctx, f, ctl) })
	if r.RunID != "" {
		s.rep.result = forgottenJSON{r.Outcome, f, r.Backup}
	}
	return err
}

var stateRebuildCommand = spec{
	use:   "rebuild [FILE|STACK]",
	short: "Rebuild a lost store from the tags in AWS",
	long: `Finds the template's resources by their tags, lists them, asks for the stack's
name and records them. It changes nothing in AWS. Run it once for each stack.

Pass the template and parameters of the last deploy, because tags do not record
dependencies or deletion policies. History cannot be rebuilt.`,
	flags:    templateFlags + "context transform from allow-rebuild",
	flagHelp: flagHelp{"from": "use only the tags of the store with this `ID`"},
	anyArgs:  true,
	writes:   true,
	run:      (*session).stateRebuild,
}

type rebuiltJSON struct {
	deploy.Outcome
	Survey *plan.Survey `json:"survey"`
}

func (s *session) stateRebuild(ctx context.Context) error {
	sel, err := s.selectStacks(ctx, command.Plan, prepare.Use{Alone: true})
	if err != nil {
		return err
	}
	if len(sel.Members) != 1 {
		return fmt.Errorf("name one stack: %s", stackList(sel.Members))
	}
	r, err := s.app.Repair.PrepareRebuild(ctx, sel.Members[0], s.opt.from)
	if err != nil {
		return err
	}
	s.rep.stack = r.Stack.String()
	s.rep.result = rebuiltJSON{Survey: r.Survey}
	s.rep.text = s.page().Survey(r.Survey)
	if err := s.requireName(ctx, "--allow-rebuild", "Record these resources?", r.Stack.Name); err != nil {
		return err
	}
	result, err := s.execute(func(ctl prepare.Control) (runner.Result, error) { return s.app.Repair.Rebuild(ctx, r, ctl) })
	s.rep.result = rebuiltJSON{result.Outcome, r.Survey}
	return err
}

var stateEvidenceCommand = spec{
	use:   "evidence",
	short: "Read results that could not be stored from a job's log",
	long: `A run that loses its team store prints what AWS had just created. This reads
those lines back, so that recover can use them. Other lines are ignored, and
reading a log twice adds nothing.`,
	flags:    "from",
	flagHelp: flagHelp{"from": "the job's log `FILE`"},
	writes:   true,
	run:      (*session).stateEvidence,
}

type loggedEvidenceJSON struct {
	Evidence []record.Evidence `json:"evidence"`
	Next     []string          `json:"next"`
}

func (s *session) stateEvidence(ctx context.Context) error {
	from := s.opt.from
	if from == "" {
		return errors.New("specify the job's log with --from FILE")
	}
	log, err := os.Open(from)
	if err != nil {
		return err
	}
	defer log.Close()
	st, err := s.app.Store()
	if err != nil {
		return err
	}
	var j loggedEvidenceJSON
	j.Evidence, err = st.ImportLog(ctx, log)
	if err != nil {
		return fmt.Errorf("%s: %w", from, err)
	}
	s.printf("The store now has the evidence for %s.", words.Count(len(j.Evidence), "resource"))
	for _, e := range j.Evidence {
		next := s.app.Line("recover", s.app.ShortName(ctx, e.Stack))
		if lock, _ := s.app.Lock(ctx, e.Stack); lock != nil { // recover reports an unreadable lock
			next = s.app.Locked(ctx, lock).Next[0]
		}
		if !slices.Contains(j.Next, next) {
			j.Next = append(j.Next, next)
			s.printf("next: %s", next)
		}
	}
	s.rep.result = j
	return nil
}
