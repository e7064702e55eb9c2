package text

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/deploy"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// golden compares got with testdata/name. RECLAIM_GOLDEN=1 writes it.
func golden(t *testing.T, name, got string) {
	t.Helper()
	path := filepath.Join("testdata", name)
	if os.Getenv("RECLAIM_GOLDEN") != "" {
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(string(want), got); d != "" {
		t.Errorf("%s (-want +got):\n%s", name, d)
	}
}

func TestPagesMatchTheirGoldenFiles(t *testing.T) {
	pg := Page{Now: noon}
	lock := sampleLock()
	for name, got := range map[string]string{
		"plan.golden":       pg.Plan(alone(samplePlan()), command.Advice{Next: []string{"reclaim recover orders-prod", "reclaim deploy /srv/orders.yaml"}}),
		"plan-brief.golden": Page{Now: noon, Brief: true, Width: 100}.Plan(alone(samplePlan()), command.Advice{}),
		"plan-all.golden":   Page{Now: noon, All: true, Width: 120}.Plan(alone(samplePlan()), command.Advice{}),
		"plan-color.golden": Page{Now: noon, Color: true}.Plan(alone(samplePlan()), command.Advice{}),
		"findings.golden": pg.Findings(stack, &lock, "", nil, []recovery.Finding{sampleFinding()},
			[]string{"reclaim recover orders-prod --take-lock e-9c41"}),
		"lock.golden": pg.Lock(lock, record.Owner{Host: "ci-7"}, []string{"reclaim recover orders-prod --take-lock e-9c41"}),
		"status.golden": pg.Status([]stackinfo.Status{{ID: stack, Lock: &lock, Counts: map[record.Status]int{record.Creating: 1, record.Created: 4},
			Uncertain: []string{"OrdersRole"}, Tombstones: 1, Unreadable: []record.BadRecord{{Key: "OrdersOld/1", Reason: "scope"}},
			Last:   &record.Run{ID: "e-9c41", Verb: "deploy", Began: noon.Add(-time.Hour)},
			Advice: command.Advice{Next: []string{"reclaim recover orders-prod --take-lock e-9c41"}}},
			{ID: record.StackID{Name: "site", Scope: resource.Scope{Partition: "local", Account: "m1"}}}}),
		"outcome.golden": pg.Outcome(&deploy.Outcome{RunID: "e-77", Exit: 6, Exits: []int{6, 3},
			Summary: "Stopped: the store could not be written.",
			Items: []deploy.ItemResult{{ID: "A", Type: "Std::FS::File", Action: "create", Result: event.Done, Physical: "/tmp/a"},
				{ID: "B", Type: "AWS::IAM::Role", Action: "create", Result: event.Uncertain, Reason: "CreateRole was sent, no response recorded"},
				{ID: "C", Type: "Std::FS::File", Action: "noop", Result: event.Unchanged}},
			Advice: command.Advice{Next: []string{"reclaim recover orders-prod"}}, Emergency: "/srv/.reclaim/emergency-e-77.json"}),
		"record.golden": pg.Record(&record.Record{Stack: stack, ID: "OrdersRole", Type: "AWS::IAM::Role", Gen: 1, Rev: 4, Seq: 119,
			Status: record.Creating, Intent: &record.Intent{Nonce: "5f0ea1", RunID: "e-9c41", At: noon,
				Attempts: []record.Attempt{{N: 1, RunID: "e-9c41", SentAt: noon, Outcome: verdict.Sent}}},
			Params: value.Map{"Path": value.Of("/"), "Secret": value.HashOf("ff")}, DependsOn: []record.Ref{{ID: "Bundle", Gen: 2}}}, nil),
		"types.golden": pg.Types([]*resource.Schema{sampleSchema()}, 8),
		"type.golden":  pg.Type(sampleSchema()),
	} {
		t.Run(name, func(t *testing.T) {
			golden(t, name, got)
			if found := words.Banned(got); len(found) > 0 {
				t.Errorf("banned words %q", found)
			}
		})
	}
}
