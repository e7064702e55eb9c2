package stackinfo

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
)

var shop = record.StackID{Name: "shop", Scope: resource.Scope{Account: "1", Region: "eu-west-1"}}

// shopView has one stack.
type shopView struct {
	record.View
	runs       []record.Run
	records    []record.Record
	bad        []record.BadRecord
	tombstones []record.Tombstone
	lock       record.Lock
	plan       []byte // of every run; nil if the store no longer keeps it
}

func (v shopView) Stacks() ([]record.StackID, error)                     { return []record.StackID{shop}, nil }
func (v shopView) Runs(record.StackID) ([]record.Run, error)             { return v.runs, nil }
func (v shopView) Tombstones(record.StackID) ([]record.Tombstone, error) { return v.tombstones, nil }
func (v shopView) Plan(string) ([]byte, bool, error)                     { return v.plan, v.plan != nil, nil }
func (v shopView) LastPlan(record.StackID) (string, error)               { return "", nil }

func (shopView) DecodePlan(stored []byte, decode record.PlanDecoder) (any, error) {
	return decode(stored)
}

func (v shopView) Records(record.StackID) ([]record.Record, []record.BadRecord, error) {
	return v.records, v.bad, nil
}

func (v shopView) Lock(record.StackID) (record.Lock, bool, error) {
	return v.lock, v.lock.RunID != "", nil
}

func (v shopView) Steps(record.StackID, uint64, int) ([]record.Step, error) { return nil, nil }

type shopStore struct {
	workspace.Store
	view shopView
}

func (s shopStore) Read(_ context.Context, f func(record.View) error) error { return f(s.view) }
func (s shopStore) ReadSpool(string, int64, func([]byte)) (int64, error)    { return 0, nil }

const livePID = 7

// ledgerOfShop has a shell that is set to the region of shop.
func ledgerOfShop(v shopView) *Reader {
	si := ledgerOf(shopStore{view: v}, func(o record.Owner) resource.Tri {
		if o.PID == livePID {
			return resource.Yes
		}
		return resource.No
	})
	si.Getenv = func(name string) string { return map[string]string{"AWS_REGION": shop.Scope.Region}[name] }
	si.Types.Lookup = func(string) (*resource.Schema, bool) { return nil, false }
	return si
}

// wantNext compares commands without the program's name and their remarks.
func wantNext(t *testing.T, why string, got command.Advice, want []string) {
	t.Helper()
	lines := lists.Map(got.Next, func(line string) string {
		line, _, _ = strings.Cut(line, "  #")
		return strings.TrimPrefix(line, "reclaim ")
	})
	if d := cmp.Diff(strings.Join(want, "\n"), strings.Join(lines, "\n")); d != "" {
		t.Errorf("%s (-want +got):\n%s", why, d)
	}
}

func endedRun(id, verb string, exit int) record.Run {
	return record.Run{ID: id, Stack: shop, Verb: verb, Exit: exit, Plan: "plan of " + id, Template: "shop.yaml", Ended: time.Unix(1, 0)}
}

func TestAStatusLeadsOnFromWhatTheStoreHas(t *testing.T) {
	deployed := endedRun("e-1", record.VerbDeploy, deploy.ExitDone)
	destroyed := endedRun("e-2", record.VerbDestroy, deploy.ExitDone)
	halfDestroyed := endedRun("e-2", record.VerbDestroy, deploy.ExitError)
	partDestroyed := halfDestroyed
	partDestroyed.Only = []string{"Logs"}
	halfBack := endedRun("e-3", record.VerbRollback, deploy.ExitError)
	halfBack.Of = "e-2"
	halfBack.Basis.AsOf = "e-1"
	refusedBack := halfBack
	refusedBack.Refused = true
	second := endedRun("e-2", record.VerbDeploy, deploy.ExitDone)
	imported := endedRun("e-1", record.VerbImport, deploy.ExitDone)
	imported.Plan = ""
	imported.Basis.Imported = []record.ImportedStack{{ID: "arn"}}
	halfImported := imported
	halfImported.Exit = deploy.ExitError
	halfExported := endedRun("e-2", record.VerbExport, deploy.ExitError)
	halfExported.Basis.CFNExport = &record.CFNExport{}
	exported := halfExported
	exported.Exit = deploy.ExitDone

	type runs = []record.Run
	created := []record.Record{{ID: "Logs", Status: record.Created}}
	creating := []record.Record{{ID: "Logs", Status: record.Creating}}
	retained := []record.Tombstone{{Stack: shop, ID: "Orders", Why: record.WhyRetained}}
	for why, c := range map[string]struct {
		store shopView
		want  []string
	}{
		"it is deployed":       {shopView{runs: runs{deployed}, records: created}, []string{"plan shop.yaml"}},
		"a create is in doubt": {shopView{runs: runs{deployed}, records: creating}, []string{"recover shop"}},
		"a run is under way": {shopView{records: creating, lock: record.Lock{RunID: "e-2", Owner: record.Owner{PID: livePID}}},
			[]string{"status shop --follow"}},
		"a run was killed": {shopView{records: creating, lock: record.Lock{RunID: "e-2"}}, []string{"recover shop --take-lock e-2"}},
		"no run starts while a record is damaged": {shopView{bad: []record.BadRecord{{}}, lock: record.Lock{RunID: "e-2"}},
			[]string{"state check"}},

		"it is destroyed":                  {shopView{runs: runs{deployed, destroyed}}, nil},
		"its destroy has retained a table": {shopView{runs: runs{deployed, destroyed}, tombstones: retained}, []string{"orphans --stack shop"}},
		"its destroy has failed":           {shopView{runs: runs{deployed, halfDestroyed}, records: created}, []string{"destroy shop"}},
		"only a part was to be destroyed":  {shopView{runs: runs{deployed, partDestroyed}, records: created}, []string{"plan shop.yaml"}},
		"its rollback has failed": {shopView{runs: runs{deployed, second, halfBack}, records: created},
			[]string{"rollback e-2"}},
		"that would be refused once more": {shopView{runs: runs{deployed, second, refusedBack}, records: created}, []string{"plan shop.yaml"}},
		"a stopped import may be a trial": {shopView{runs: runs{halfImported}, records: created},
			[]string{"import --from-cloudformation shop --keep-stack"}},
		"finishing a trial is never first": {shopView{runs: runs{imported}, records: created},
			[]string{"plan shop.yaml", "import --from-cloudformation shop"}},
		"a plan after a trial would refuse": {shopView{runs: runs{imported, destroyed}}, nil},
		"a stopped export goes on or back": {shopView{runs: runs{deployed, halfExported}, records: created},
			[]string{"export shop --to-cloudformation", "export shop --to-cloudformation --cancel"}},
		"it is exported": {shopView{runs: runs{deployed, exported}}, nil},
	} {
		s, err := ledgerOfShop(c.store).Status(t.Context(), shop)
		if err != nil {
			t.Fatalf("%s: %v", why, err)
		}
		wantNext(t, why, s.Advice, c.want)
	}
}

func TestAStatusLeadsOnFromAReleaseThatHasStopped(t *testing.T) {
	own := new(command.PlanOf("shop", ""))
	app := &command.Invocation{Verb: command.Deploy, Targets: []string{"reclaim.yaml"}}
	rollingBack := *app
	rollingBack.OnFailure = command.Rollback
	rollback := endedRun("e-2", record.VerbRollback, deploy.ExitError)
	rollback.Of = "e-1"
	for why, c := range map[string]struct {
		status Status
		want   []string
	}{
		"the whole app is planned again": {Status{Replan: own, Retry: app}, []string{"plan reclaim.yaml"}},
		"nobody has asked for the rest of an automatic rollback": {
			Status{Retry: &rollingBack, Last: &rollback, Resume: new(command.Words("rollback", "e-1"))},
			[]string{"plan reclaim.yaml --on-failure rollback", "rollback e-1"}},
		"another stack has gone back": {
			Status{Replan: own, undoneRelease: "e-1", rollback: command.Suggestions{command.ReleaseRollback("e-1").Suggest()}},
			[]string{"plan shop", "rollback e-1 --release"}},
		"this one cannot follow": {Status{Replan: own, undoneRelease: "e-1"}, []string{"plan shop"}},
		"it has left the app since": {Status{Replan: own, Retry: app, Removed: true, destroy: new(command.Words("destroy", "shop"))},
			[]string{"destroy shop"}},
		"it has left, but is required": {Status{Replan: own, Retry: app, Removed: true}, nil},
	} {
		si := ledgerOfShop(shopView{})
		wantNext(t, why, si.Advice(si.adviseOnStatus("shop", &c.status)...), c.want)
	}
}
