package e2e

import (
	"context"
	"fmt"
	"os"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/event"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/ui/cli"
	"reclaim/ui/tui/app"
)

const pageTemplate = `Parameters:
  Text: {Type: String, Default: hello}
  Key: {Type: String, Default: none, NoEcho: true}
Resources:
  Page: {Type: Std::FS::File, Properties: {Path: ./page, Content: !Ref Text}}
  Other: {Type: Std::FS::File, Properties: {Path: ./other, Content: !Ref Key}}
`

// asInterface deploys pageTemplate with some flags, then calls f in the place of the full-screen interface.
func asInterface(t *testing.T, flags []string, f func(*world, app.Backend, record.StackID)) {
	t.Parallel()
	w := newWorld(t)
	w.file("page.yaml", pageTemplate)
	w.exits(0, append([]string{"deploy", "page.yaml", "--yes"}, flags...)...)
	null, err := os.Open(os.DevNull)
	if err != nil {
		t.Fatal(err)
	}
	defer null.Close()
	a, _, stderr := inDir(w.dir)
	a.Stdin, a.Stdout, a.Terminal = null, null, cli.Terminal{In: true, Out: true}
	a.Interface = func(ctx context.Context, b app.Backend, _ app.Options) error {
		stacks, err := b.Stacks(ctx)
		if err != nil || len(stacks) != 1 {
			return fmt.Errorf("%d stacks: %w", len(stacks), err)
		}
		f(w, b, stacks[0].Stack)
		return nil
	}
	if code := a.Run(t.Context(), []string{}); code != 0 {
		t.Errorf("exit %d: %s", code, stderr)
	}
}

func TestAPlanAfterALeftDestroyKnowsTheParameters(t *testing.T) {
	asInterface(t, []string{"--parameters", "Text=bye"}, func(w *world, b app.Backend, id record.StackID) {
		w.exits(4, "destroy", "page", "--yes")
		if p, err := b.Replan(t.Context(), id, plan.VerbDeploy, nil); err != nil || p.Counts()[plan.Noop] != 2 {
			t.Errorf("it plans %+v: %v", p, err)
		}
	})
}

func TestAReplanIgnoresWhatOthersPlanned(t *testing.T) {
	asInterface(t, []string{"--parameters", "Text=deployed"}, func(w *world, b app.Backend, id record.StackID) {
		w.exits(0, "plan", "page.yaml", "--parameters", "Text=shown")
		shown, err := b.LastPlan(t.Context(), id)
		if err != nil {
			t.Fatal(err)
		}
		w.file("old.yaml", pageTemplate)
		for want, from := range map[string]*plan.Plan{"shown": shown, "deployed": nil} {
			w.exits(0, "plan", "old.yaml", "--stack", "page", "--parameters", "Text=theirs")
			p, err := b.Replan(t.Context(), id, plan.VerbDeploy, from)
			if err != nil || p.Template.Path != shown.Template.Path || p.SetParameters().Text("Text") != want {
				t.Errorf("want page.yaml with Text=%s, got %+v: %v", want, p, err)
			}
		}
	})
}

func TestAReplanDoesNotResetASecret(t *testing.T) {
	asInterface(t, []string{"--parameters", "Key=swordfish"}, func(_ *world, b app.Backend, id record.StackID) {
		_, err := b.Replan(t.Context(), id, plan.VerbDeploy, nil)
		wants(t, "the error", fmt.Sprint(err), "Key is NoEcho", "Key=…")
	})
}

func TestAPartlyMadeStackCountsWhatIsMissing(t *testing.T) {
	asInterface(t, []string{"--only", "Page"}, func(_ *world, b app.Backend, id record.StackID) {
		if c, err := b.Counts(t.Context(), id); err != nil || c.Missing != 1 {
			t.Errorf("got %+v, %v; want 1 missing", c, err)
		}
	})
}

func TestADecisionThatCameTooLateIsStale(t *testing.T) {
	asInterface(t, nil, func(_ *world, b app.Backend, id record.StackID) {
		late := record.Decision{Stack: id, ID: "Page", Gen: 1, Choice: record.Abandon}
		o, err := b.Recover(t.Context(), deploy.RecoverRequest{Stack: id, Decide: []record.Decision{late}}, event.SinkFunc(func(event.Envelope) {}))
		if err != nil || o.Exit != deploy.ExitBlocked {
			t.Errorf("exit %d, %v; want 4", o.Exit, err)
		}
		wants(t, "the summary", o.Summary, "abandon was not carried out")
	})
}
