package repair

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/app/prepare"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

// short leaves out what all commands of these tests have.
var short = strings.NewReplacer("reclaim orphans", "orphans", "reclaim deploy", "deploy", shop.String(), shop.Name, " --yes --scope 1/eu-west-1", "")

// S18, S20
func TestOnlyAnOrphanThatIsProvenYoursIsOfferedForDeletion(t *testing.T) {
	const (
		reclaim       = "orphans resolve shop Jobs reclaim --gen 1"
		remove        = "orphans resolve shop Jobs delete --gen 1"
		forget        = "orphans resolve shop Jobs forget --gen 1"
		dropTombstone = "state forget shop Jobs --note --gen 1"
	)
	retained := &record.Tombstone{Why: record.WhyRetained}
	tombstone := Orphan{Orphan: recovery.Orphan{Kind: recovery.OrphanTombstone, Tombstone: retained}}
	superseded := tombstone
	superseded.Superseded = true
	custom := tombstone
	custom.Type = "Custom::Seed"
	ofTrial := tombstone
	ofTrial.AddedInTrial = true
	ofTrial.StackLeft = true
	dropped := Orphan{Orphan: recovery.Orphan{Kind: recovery.OrphanUnnamed, Record: &record.Record{}}}
	unfinished := Orphan{Orphan: recovery.Orphan{Kind: recovery.OrphanUnfinished, Record: &record.Record{}}}
	for why, c := range map[string]struct {
		orphan   Orphan
		seen     verdict.Kind
		unproven bool
		want     []string
	}{
		"a retained one exists":       {orphan: tombstone, seen: verdict.OrphanFound, want: []string{reclaim, remove, dropTombstone}},
		"a newer one has its ID":      {orphan: superseded, seen: verdict.OrphanFound, want: []string{remove, dropTombstone}},
		"it is gone":                  {orphan: tombstone, seen: verdict.OrphanAbsent, want: []string{forget}},
		"a stranger's has its name":   {orphan: tombstone, seen: verdict.OrphanAnother, want: []string{forget}},
		"nothing tells whose that is": {orphan: tombstone, seen: verdict.OrphanAnother, unproven: true},
		"no check could ever find it": {orphan: custom, seen: verdict.Unknown, want: []string{"state forget shop Jobs --note"}},
		"an ended trial has added it": {orphan: ofTrial, seen: verdict.OrphanFound,
			want: []string{"import --from-cloudformation shop --keep-stack", remove, dropTombstone}},
		"the template has dropped it":    {orphan: dropped, seen: verdict.OrphanFound, want: []string{remove}},
		"the read was denied":            {orphan: dropped, seen: verdict.Unknown},
		"several fit":                    {orphan: dropped, seen: verdict.OrphanSeveral},
		"a stranger's is at its key":     {orphan: dropped, seen: verdict.OrphanAnother},
		"a killed create has made it":    {orphan: unfinished, seen: verdict.OrphanFound, want: []string{"recover shop"}},
		"that may not be visible so far": {orphan: unfinished, seen: verdict.NotVisible},
	} {
		o := &c.orphan
		o.Stack = shop
		o.ID = "Jobs"
		o.Gen = 1
		o.Seen = &recovery.OrphanCheck{State: c.seen, Unproven: c.unproven}
		next := repairOf().nextAfterCheck(o, &OrphanQuery{}, func(s command.Suggestion) command.Suggestions { return command.Suggestions{s} })
		got := lists.Map(next, func(s command.Suggestion) string { return short.Replace(strings.Join(s.Words, " ")) })
		if !slices.Equal(got, c.want) {
			t.Errorf("%s:\n got %q\nwant %q", why, got, c.want)
		}
	}
}

func TestTheCommandForSomeTicksRunsNoMoreThanThose(t *testing.T) {
	change := []plan.Approval{plan.ApprovalChange}
	items := []plan.Item{
		{ID: "Api", Gen: 1, Action: action.Update, Needs: change},
		{ID: "Logs", Gen: 1, Action: action.Create, Needs: change},
		{ID: "Jobs", Gen: 1, Action: action.Delete, Removal: true, Needs: []plan.Approval{plan.ApprovalDelete, plan.ApprovalDataLoss}},
	}
	const allowJobs = " --allow-data-loss Jobs --allow-delete Jobs"
	for why, c := range map[string]struct {
		ticked    string
		ofOrphans bool
		want      string
	}{
		"none":                       {want: "reclaim show abcd"},
		"all":                        {ticked: "Api Logs Jobs", want: "deploy --plan abcd" + allowJobs},
		"all that --yes approves":    {ticked: "Api Logs", want: "deploy --plan abcd"},
		"less than --yes approves":   {ticked: "Api Jobs", want: "deploy --plan abcd --only Api,Jobs" + allowJobs},
		"an orphan is never a stack": {ticked: "Jobs", ofOrphans: true, want: "orphans resolve shop Jobs delete --gen 1" + allowJobs},
	} {
		p := &plan.Plan{Stack: shop, Fingerprint: "abcd", Verb: plan.VerbDeploy, Items: items}
		if c.ofOrphans {
			p.Verb = plan.VerbDestroy
			p.Removes = []record.Ref{{ID: "Jobs", Gen: 1}}
		}
		approvals := lists.Map(strings.Fields(c.ticked), func(id string) plan.ApprovedItem {
			return plan.ApprovedItem{ID: id, Gen: 1, Approvals: p.Item(id, 1).Needs}
		})
		if got := short.Replace(repairOf().ApplyCommand(&prepare.Change{Plan: p}, approvals)); got != c.want {
			t.Errorf("%s: got %q, want %q", why, got, c.want)
		}
	}
}
