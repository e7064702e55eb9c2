package text

import (
	"strings"
	"testing"

	"reclaim/engine/app/handover"
	"reclaim/engine/app/repair"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// Every page escapes terminal controls in outside text.
func TestNothingFromOutsideReachesTheTerminalRaw(t *testing.T) {
	const evil = "a\x1b[2Jb\u202ec\u009b1m"
	p := samplePlan()
	p.Note(words.Code(evil).With())
	p.Template.Path = evil
	for i := range p.Items {
		it := &p.Items[i]
		it.ID, it.Type, it.Physical, it.Name, it.Detail, it.Loss, it.OldFate = evil, evil, evil, evil, evil, evil, evil
		it.Why, it.Lost = words.Messages{words.InStack.With(evil, evil, evil)}, words.Messages{words.LosesData.With(evil)}
		it.Calls, it.Cause = []string{evil}, []value.Path{evil}
		it.Desired = value.Map{evil: value.Of(evil)}
		for j := range it.Fields {
			f := &it.Fields[j]
			f.Path, f.Reason, f.Desired, f.Observed = evil, evil, value.Of(evil), value.Of(evil)
		}
	}
	f := sampleFinding()
	f.ID, f.Type, f.Physical, f.Summary = evil, evil, evil, evil
	f.Lines[0].Text, f.Lines[0].Source, f.Timeline[0].Text, f.Candidates[0].Physical, f.Offered[0].Follows = evil, evil, evil, evil, evil
	h := sampleLock()
	h.Owner.User, h.Owner.Host, h.Template, h.Verb, h.RunID = evil, evil, evil, evil, evil
	rec := record.Record{ID: evil, Type: evil, Physical: evil, Note: evil, Nonce: evil, Params: value.Map{evil: value.Of(evil)}}
	var live strings.Builder
	l := NewLive(&live, Page{})
	for _, e := range []event.Event{event.Began{Verb: evil}, event.Phase{ID: evil, Phase: "wait", Detail: evil},
		event.Called{ID: evil, Outcome: evil},
		event.Settled{ID: evil, Result: event.Failed, Reason: evil}, event.Judged{ID: evil}, event.Warning{Text: evil}, event.Draining{Why: evil}} {
		l.Emit(event.Envelope{Event: e})
	}
	l.Close()
	pg := Page{All: true, Now: noon}
	for page, got := range map[string]string{
		"plan": pg.Plan(alone(p), command.Advice{Next: []string{evil}}),
		"findings": pg.Findings(stack, &h, record.VerbDeploy, []repair.Step{{ID: evil, State: repair.StepFailed, Reason: evil}},
			[]recovery.Finding{f}, []string{evil}),
		"held": pg.Lock(h, record.Owner{}, nil), "record": pg.Record(&rec, nil),
		"records": pg.Records([]record.Record{rec}, []record.BadRecord{{Key: evil, Reason: evil}}),
		"status":  pg.Status([]stackinfo.Status{{ID: stack, Lock: &h, Uncertain: []string{evil}, Template: evil}}),
		"outcome": pg.Outcome(&deploy.Outcome{Summary: evil, Emergency: evil,
			Items: []deploy.ItemResult{{ID: evil, Reason: evil, Result: event.Failed}}}),
		"types": pg.Types([]*resource.Schema{{Type: evil}}, 0) + pg.Type(&resource.Schema{Type: evil}),
		"rows":  pg.PlanRows(alone(p)), "question": pg.Question(&f, 1, 1, false), "fingerprint": pg.PlanHead(alone(&plan.Plan{Fingerprint: evil})),
		"live": live.String(),
		"flaws": pg.Flaws([]record.Flaw{{Kind: record.FlawKey, Stack: evil, ID: evil, Where: evil, Text: evil, Remedy: evil,
			Next: []string{evil}}}, ""),
		"process": pg.Lock(h, record.Owner{Host: evil}, nil),
		"forgets": pg.Forgets(&repair.Forgetting{ID: evil, What: evil, Details: []repair.Detail{{Name: evil, Text: evil}}, Lost: []string{evil}}),
		"orphans": pg.Orphans([]repair.Orphan{{Orphan: recovery.Orphan{ID: evil, Type: evil, Why: evil, Physical: evil},
			Seen: &recovery.OrphanCheck{Summary: evil}, Next: []string{evil}}}, 1, nil),
	} {
		if strings.ContainsAny(got, "\x1b\u202e\u009b") {
			t.Errorf("%s lets raw text through: %q", page, got)
		}
		if !strings.Contains(got, `\x1b[2J`) {
			t.Errorf("%s does not show the text at all:\n%s", page, got)
		}
	}
}

func TestImportEscapesAHandlersPhysicalID(t *testing.T) {
	p := &plan.Plan{Items: []plan.Item{{ID: "Seed", Type: "Custom::Seed", Action: action.Noop, Physical: "id\x1b[2J"}}}
	if got := (Page{}).Import(&handover.ImportSet{Stacks: []*handover.Import{{Plan: p}}}); !strings.Contains(got, `id\x1b[2J`) {
		t.Errorf("the ID is not escaped: %q", got)
	}
}
