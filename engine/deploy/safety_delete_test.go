package deploy_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// pathed gives the role another path, which replaces it.
func pathed(text string) string {
	return strings.Replace(text, "    Properties:\n      AssumeRole", "    Properties:\n      Path: /orders/\n      AssumeRole", 1)
}

// withPolicy adds a policy to the first resource of text.
func withPolicy(text, name, policy string) string {
	return strings.Replace(text, "    Properties", "    "+name+": "+policy+"\n    Properties", 1)
}

// S20: an object without identity is not deleted once somebody has edited it.
func TestAnEditedFileIsNotDeleted(t *testing.T) {
	w := newWorld(t)
	w.deploy(stack(plainFile))
	path := filepath.Join(w.dir, "out", "plain.env")
	must(t, os.WriteFile(path, []byte("somebody's work"), 0o644))
	if it := w.planDestroy().Item("File", 0); it.Action != action.Blocked {
		t.Errorf("planned %s: %s", it.Action, it.Detail)
	}
	w.destroy()
	if b, err := os.ReadFile(path); err != nil || string(b) != "somebody's work" {
		t.Errorf("the file is %q, %v", b, err)
	}
	if len(w.records()) != 1 {
		t.Error("the record went while the file stays")
	}
}

// S20: the provider checks a file again just before it deletes.
func TestAFileEditedInTheLastMomentIsNotDeleted(t *testing.T) {
	w := newWorld(t)
	w.deploy(stack(plainFile))
	path := filepath.Join(w.dir, "out", "plain.env")
	w.hook().changing = func(_, call string) error {
		if call == "delete" {
			must(t, os.WriteFile(path, []byte("somebody's work"), 0o644))
		}
		return nil
	}
	w.destroy()
	if b, err := os.ReadFile(path); err != nil || string(b) != "somebody's work" {
		t.Errorf("the file is %q, %v", b, err)
	}
}

// S20: an object without our tags or a recorded identity is left alone, with a tombstone.
func TestAnObjectWhoseTagsWentIsLeftAloneAndRemembered(t *testing.T) {
	bare := strings.Replace(logs, ", RetentionInDays: 14", "", 1)
	w := newWorld(t)
	w.deploy(stack(bare))
	w.tamper(func(r *record.Record) { r.Identity = resource.Identity{} })
	arn := "arn:aws:logs:eu-west-1:123456789012:log-group:/orders/app"
	must(t, w.sim.Do(awssim.Action{Service: "logs", Op: "UntagResource", Region: "eu-west-1",
		Params: map[string]any{"resourceArn": arn, "tagKeys": []any{"reclaim:nonce", "reclaim:store", "reclaim:stack", "reclaim:resource"}}}))
	before := len(w.sim.Log())
	w.destroy()
	if sent := w.changing(before); len(sent) > 0 || len(w.sim.State().LogGroups) != 1 {
		t.Errorf("sent %v", sent)
	}
	if s := w.state(); len(s.Records()) == 0 && len(s.Tombstones()) == 0 {
		t.Error("nothing remembers the group")
	}
}

// S21: "not found" drops a record only after the window.
func TestNotFoundInsideTheWindowEndsNoDelete(t *testing.T) {
	w := newWorld(t)
	w.deploy(stack(logs))
	w.sim.AddFault(awssim.Fault{Operation: "DescribeLogGroups", Kind: awssim.Lag, Delay: time.Hour, Times: 1})
	if it := w.planDestroy().Item("Logs", 0); it.Action != action.Wait {
		t.Errorf("planned %s inside the window: %s", it.Action, it.Detail)
	}
	w.sim.AddFault(awssim.Fault{Operation: "DescribeLogGroups", Kind: awssim.Lag, Delay: time.Hour, Times: 1})
	w.destroy()
	if groups, records := len(w.sim.State().LogGroups), len(w.records()); groups == 1 && records == 0 {
		t.Error("the record went while the group lives")
	}
}

// S21: a creating record that is given up because nothing was found leaves a tombstone: its request may still be executed.
func TestAGivenUpCreateLeavesATombstone(t *testing.T) {
	w := newWorld(t)
	w.sim.AddFault(awssim.Fault{Operation: "CreateRole", Kind: awssim.NotExecutedUnanswered})
	h := w.hook()
	ctx, cancel := context.WithCancel(t.Context())
	h.answered = func(_, _ string, err error) error { cancel(); return err }
	_, err := deploy.Run(ctx, w.env(), w.request(stack(role)))
	must(t, err)
	h.answered = nil
	nonce := w.records()["Role"].Intent.Nonce
	w.elapse()
	o := w.destroy()
	if o.Exit != 0 || len(w.records()) != 0 {
		t.Fatalf("destroy: exit %d %+v", o.Exit, o.Items)
	}
	tombs := w.state().Tombstones()
	if len(tombs) != 1 || !slices.Contains(tombs[0].Nonces, nonce) {
		t.Fatalf("tombstones %+v, want one with nonce %s", tombs, nonce)
	}
}

// S21: a create that was always refused cannot arrive late, so it leaves no orphan.
func TestARefusedCreateLeavesNoTombstone(t *testing.T) {
	w := newWorld(t)
	w.sim.AddFault(awssim.Fault{Operation: "CreateRole", Kind: awssim.Denied})
	o, err := deploy.Run(t.Context(), w.env(), w.request(stack(role)))
	must(t, err)
	if rec := w.records()["Role"]; o.Exit != deploy.ExitError || !rec.Refused() {
		t.Fatalf("exit %d, record %+v; want a refused create", o.Exit, rec)
	}
	w.elapse()
	if o := w.destroy(); o.Exit != 0 || len(w.records()) != 0 || len(w.state().Tombstones()) != 0 {
		t.Errorf("destroy: exit %d, %d records, tombstones %+v", o.Exit, len(w.records()), w.state().Tombstones())
	}
}

// S18, S21: a record that was retried under a new intent may have made two objects. When one is deleted, the nonce of the
// other stays searchable.
func TestTheNonceOfAnUnansweredAttemptOutlivesTheRecord(t *testing.T) {
	w := newWorld(t)
	w.sim.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.NotExecutedUnanswered})
	w.deploy(stack(api))
	former := w.records()["Api"].Intent.Nonce
	w.exits(0, w.recover(deploy.RecoverRequest{Decide: []record.Decision{decision(w.findings()["Api"], action.Retry, "")}}))
	w.exits(0, w.destroy())
	if tombs := w.state().Tombstones(); len(tombs) != 1 || !slices.Contains(tombs[0].Nonces, former) {
		t.Errorf("tombstones %+v, want one with nonce %s", tombs, former)
	}
}

// S22: --only skips the dependents, so the old object stays until a full deploy.
func TestOnlyKeepsAnOldObjectThatIsStillUsed(t *testing.T) {
	w := newWorld(t)
	w.deploy(whole)
	old := w.records()["Role"].Physical
	moved := pathed(whole)
	g := w.graph(moved)
	p := w.plan(g)
	w.run(deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Selected: []string{"Role"}})
	if roles := w.sim.State().Roles; len(roles) != 2 {
		t.Fatalf("%d roles; the file still names %s", len(roles), old)
	}
	p = w.plan(g)
	o := w.run(deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Selected: []string{"Role"}})
	if slices.ContainsFunc(w.changing(0), func(c string) bool { return c == "DeleteRole "+old }) {
		t.Fatalf("--only Role again deleted what File still depends on: %+v", o.Items)
	}
	if o := w.deploy(moved); o.Exit != 0 || len(w.sim.State().Roles) != 1 {
		t.Errorf("exit %d %+v, %d roles", o.Exit, o.Items, len(w.sim.State().Roles))
	}
	w.wantNoop(moved)
}

// S22: a dependent's update failed, so the old object stays.
func TestTheOldObjectStaysWhenADependentFailed(t *testing.T) {
	w := newWorld(t)
	w.deploy(whole)
	h := w.hook()
	h.changing = only(func(string, string) error { return errors.New("no space left") }, "Std::FS::File")
	o := w.deploy(pathed(whole))
	if o.Exit == 0 || len(w.sim.State().Roles) != 2 {
		t.Fatalf("exit %d, %d roles: %+v", o.Exit, len(w.sim.State().Roles), o.Items)
	}
	h.changing = nil
	if o := w.deploy(pathed(whole)); o.Exit != 0 || len(w.sim.State().Roles) != 1 {
		t.Errorf("exit %d, %d roles: %+v", o.Exit, len(w.sim.State().Roles), o.Items)
	}
	w.wantNoop(pathed(whole))
}

// S22, S23: approving another replacement does not delete a generation that an earlier run retired.
func TestALeftoverGenerationNeedsItsOwnApproval(t *testing.T) {
	two := strings.Replace(logs, "LogGroupName: /orders/app", `LogGroupName: !Sub "/orders/${Role}"`, 1)
	w := newWorld(t)
	w.exits(0, w.deploy(stack(role, two)))
	h := w.hook()
	h.changing = func(_, call string) error {
		if call == "delete" {
			return errors.New("not now")
		}
		return nil
	}
	w.deploy(pathed(stack(role, two)))
	h.changing = nil
	left := map[string]bool{}
	for _, r := range w.state().Records() {
		if r.Status == record.Retired || r.Status == record.Deleting {
			left[r.Physical] = true
		}
	}
	if len(left) == 0 {
		t.Fatal("nothing was left over")
	}
	g := w.graph(strings.Replace(pathed(stack(role, two)), "Path: /orders/", "Path: /again/", 1))
	p := w.plan(g)
	var grants []plan.ApprovedItem
	for _, it := range p.Items {
		if !it.Removal && it.CanRun() {
			grants = append(grants, plan.ApprovedItem{ID: it.ID, Gen: it.Gen, Approvals: it.Needs})
		}
	}
	before := len(w.sim.Log())
	w.run(deploy.Request{Plan: p, Graph: g, Approvals: grants})
	for _, sent := range w.changing(before) {
		if op, target, _ := strings.Cut(sent, " "); strings.HasPrefix(op, "Delete") && left[target] {
			t.Errorf("sent %s, which nobody approved", sent)
		}
	}
}

// S23: UpdateReplacePolicy Retain applies even if the same deploy removes it.
func TestTheOldObjectIsKeptWhenEitherPolicySaysSo(t *testing.T) {
	for name, c := range map[string]struct{ first, next string }{
		"both":          {"Retain", "Retain"},
		"only recorded": {"Retain", "Delete"},
		"only template": {"Delete", "Retain"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.deploy(stack(withPolicy(role, "UpdateReplacePolicy", c.first)))
			next := stack(withPolicy(pathed(role), "UpdateReplacePolicy", c.next))
			g := w.graph(next)
			p := w.plan(g)
			if it := p.Item("Role", 0); it.OldFate != words.OldOneKept.With(it.Old).String() {
				t.Fatalf("the plan says %q", it.OldFate)
			}
			before := len(w.sim.Log())
			w.exits(0, w.run(approved(p, g)))
			for _, sent := range w.changing(before) {
				if strings.HasPrefix(sent, "Delete") {
					t.Errorf("sent %s", sent)
				}
			}
			if s := w.state(); len(w.sim.State().Roles) != 2 || len(s.Records()) != 1 || len(s.Tombstones()) != 1 {
				t.Errorf("%d roles, records %v, tombstones %v", len(w.sim.State().Roles), s.Records(), s.Tombstones())
			}
			w.wantNoop(next)
		})
	}
}

// S23: an unsupported policy blocks the change.
func TestASnapshotPolicyInARecordBlocks(t *testing.T) {
	w := newWorld(t)
	w.deploy(whole)
	w.tamper(func(r *record.Record) {
		r.DeletionPolicy, r.UpdateReplacePolicy = record.PolicySnapshot, record.PolicySnapshot
	})
	for _, it := range w.planDestroy().Items {
		if it.Action != action.Blocked {
			t.Errorf("%s is planned to %s", it.ID, it.Action)
		}
	}
	if it := w.plan(w.graph(pathed(whole))).Item("Role", 0); it.Action != action.Blocked {
		t.Errorf("its replacement is planned as %s", it.Action)
	}
	before := len(w.sim.Log())
	w.destroy()
	if sent := w.changing(before); len(sent) > 0 {
		t.Errorf("sent %v", sent)
	}
}

// S23: an unfinished create whose object is there is kept by DeletionPolicy Retain like any other.
func TestRetainAppliesToAnUnfinishedCreate(t *testing.T) {
	w := newWorld(t)
	h := w.hook()
	ctx, cancel := context.WithCancel(t.Context())
	h.answered = func(string, string, error) error { cancel(); return errors.New("connection reset") }
	_, err := deploy.Run(ctx, w.env(), w.request(stack(withPolicy(role, "DeletionPolicy", "Retain"))))
	must(t, err)
	h.answered = nil
	w.elapse()
	d := w.planDestroy()
	if it := d.Item("Role", 0); it.Action != action.Retain {
		t.Errorf("planned %s: %s", it.Action, it.Detail)
	}
	o := w.run(approved(d, nil))
	if s := w.state(); o.Exit != 0 || len(w.sim.State().Roles) != 1 || len(s.Records()) != 0 || len(s.Tombstones()) != 1 {
		t.Errorf("exit %d, %d roles, records %v, tombstones %v", o.Exit, len(w.sim.State().Roles), s.Records(), s.Tombstones())
	}
}

// S24: an adopted object can be updated and deleted, but --yes alone never deletes it.
func TestAnAdoptedObjectIsNotDeletedByYes(t *testing.T) {
	w := newWorld(t)
	w.stranger("CreateLogGroup", map[string]any{"logGroupName": "/orders/app", "tags": map[string]any{"owner": "them"}})
	g := w.graph(stack(logs))
	adopt := map[string]string{"Logs": "/orders/app"}
	p, err := planner.Make(t.Context(), w.planEnv(), g, w.stack, planner.Options{Adopt: adopt})
	must(t, err)
	w.run(deploy.Request{Plan: p, Graph: g, Adopt: adopt, Approvals: approveAll(p)})
	d := w.planDestroy()
	w.run(deploy.Request{Plan: d, Approvals: yes(d)})
	if len(w.sim.State().LogGroups) != 1 || len(w.records()) != 1 {
		t.Error("--yes deleted an adopted group")
	}
}

// S25: a delete during recovery needs its own data-loss approval.
func TestADecisionToDeleteNeedsConsentForData(t *testing.T) {
	w := newWorld(t)
	w.sim.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.ExecutedUnanswered})
	g := w.graph(stack(logs))
	p := w.plan(g)
	w.run(deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Strict: true})
	if w.records()["Logs"].Status != record.Creating {
		t.Fatalf("--strict reclaimed by itself: %+v", w.records()["Logs"]) // S19
	}
	deleteIt := func(consent ...string) deploy.Outcome {
		return w.recover(deploy.RecoverRequest{Decide: []record.Decision{decision(w.findings()["Logs"], action.Delete, "")}, AllowDataLoss: consent})
	}
	if o := deleteIt(); len(w.sim.State().LogGroups) != 1 || len(w.records()) != 1 {
		t.Fatalf("without consent: %+v", o.Items)
	}
	if o := deleteIt("Logs"); o.Exit != 0 || len(w.sim.State().LogGroups) != 0 || len(w.records()) != 0 {
		t.Errorf("with consent: exit %d %+v", o.Exit, o.Items)
	}
}

// S26: a stranger's policy on our role survives updates and blocks a destroy.
func TestAStrangersPolicyOnOurRoleStays(t *testing.T) {
	w := newWorld(t)
	w.deploy(stack(role))
	name := w.records()["Role"].Physical
	w.stranger("PutRolePolicy", map[string]any{"RoleName": name, "PolicyName": "theirs",
		"PolicyDocument": `{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"s3:*","Resource":"*"}]}`})
	w.deploy(stack(strings.Replace(role, "dynamodb:GetItem", "dynamodb:PutItem", 1)))
	w.destroy()
	roles := w.sim.State().Roles
	if len(roles) != 1 || roles[0].Inline["theirs"] == "" || len(w.records()) != 1 {
		t.Errorf("roles %+v, records %v", roles, w.records())
	}
}

// S26, S31: members from any unfinished write are ours, and go when the template drops them.
func TestMembersOfEveryUnfinishedWriteAreOurs(t *testing.T) {
	w := newWorld(t)
	w.deploy(stack(role))
	more := func(name string) string {
		return stack(role + `        - PolicyName: ` + name + `
          PolicyDocument: {Version: "2012-10-17", Statement: [{Effect: Allow, Action: "s3:GetObject", Resource: "*"}]}
`)
	}
	w.sim.AddFault(awssim.Fault{Operation: "PutRolePolicy", Kind: awssim.ExecutedUnanswered, Times: -1})
	w.deploy(more("first")) // executed, but the answer is lost
	w.sim.ClearFaults()
	if inline := w.sim.State().Roles[0].Inline; inline["first"] == "" {
		t.Fatal("the first write was not executed")
	}
	w.sim.AddFault(awssim.Fault{Operation: "DeleteRolePolicy", Kind: awssim.Denied})
	w.deploy(more("second")) // removing first fails
	w.sim.ClearFaults()
	w.exits(0, w.deploy(more("second")))
	if inline := w.sim.State().Roles[0].Inline; inline["first"] != "" || inline["second"] == "" || inline["table"] == "" {
		t.Errorf("inline policies %v; want table and second", inline)
	}
}

// Dependents are removed first, and a blocked resource keeps its dependencies.
func TestRemovalKeepsWhatIsStillDependedOn(t *testing.T) { // S22
	w := newWorld(t)
	w.deploy(whole)
	must(t, os.WriteFile(filepath.Join(w.dir, "out", "where.env"), []byte("edited"), 0o644))
	o := w.destroy() // the edited file is blocked, and it depends on role and API
	if result(o, "File") != event.Blocked || len(w.sim.State().Roles) != 1 || len(w.sim.State().Apis) != 1 {
		t.Errorf("%+v", o.Items)
	}
	if len(w.sim.State().LogGroups) != 0 {
		t.Error("the log group, on which nothing depends, stayed")
	}
}

// S23: giving up a replacement makes the old generation current again.
func TestAfterAnAbandonedReplacementTheOldGenerationIsCurrentAgain(t *testing.T) {
	for name, c := range map[string]struct{ first, next, op string }{
		"an API": {api,
			strings.Replace(api, "ProtocolType: HTTP", `ProtocolType: WEBSOCKET, RouteSelectionExpression: "$request.body.a"`, 1), "CreateApi"},
		"a role with a name":     {named(role, "one"), named(role, "two"), "CreateRole"},
		"a log group, by rename": {logs, strings.Replace(logs, "/orders/app", "/orders/new", 1), "CreateLogGroup"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			c.first, c.next = withPolicy(c.first, "DeletionPolicy", "Retain"), withPolicy(c.next, "DeletionPolicy", "Retain")
			w.deploy(stack(c.first))
			ctx, cancel := context.WithCancel(t.Context())
			h := w.hook()
			h.answered = func(_, call string, err error) error {
				if call == "create" {
					cancel()
				}
				return err
			}
			w.sim.AddFault(awssim.Fault{Operation: c.op, Kind: awssim.NotExecutedUnanswered})
			g := w.graph(stack(c.next))
			p := w.plan(g)
			_, err := deploy.Run(ctx, w.env(), approved(p, g))
			must(t, err)
			h.answered = nil
			w.elapse()
			for _, f := range w.findings() {
				w.exits(0, w.recover(deploy.RecoverRequest{Decide: []record.Decision{decision(f, action.Abandon, "")}}))
			}
			if it := w.planDestroy().Item(p.Items[0].ID, 1); it.Action != action.Retain {
				t.Errorf("destroying it is planned as %s; its DeletionPolicy is Retain", it.Action)
			}
			before := len(w.sim.Log())
			if o := w.deploy(stack(c.first)); o.Exit != 0 || len(w.changing(before)) != 0 {
				t.Fatalf("back to what was there: exit %d, sent %v: %+v", o.Exit, w.changing(before), o.Items)
			}
			w.wantNoop(stack(c.first))
			if o := w.deploy(stack(c.next)); o.Exit != 0 || len(w.things()) != 1 {
				t.Errorf("again: exit %d, %v: %+v", o.Exit, w.things(), o.Items)
			}
			w.wantNoop(stack(c.next))
		})
	}
}

func named(role, name string) string {
	return strings.Replace(role, "    Properties:\n", "    Properties:\n      RoleName: "+name+"\n", 1)
}

// S20: after an unfinished update, a delete removes both recorded and pending members.
func TestADeleteAfterAnUnfinishedUpdateRemovesAllOurMembers(t *testing.T) {
	w := newWorld(t)
	w.deploy(stack(role))
	w.sim.AddFault(awssim.Fault{Operation: "PutRolePolicy", Kind: awssim.NotExecutedUnanswered, Times: -1})
	w.deploy(stack(strings.Replace(role, "PolicyName: table", "PolicyName: other", 1)))
	w.sim.ClearFaults()
	w.elapse()
	if o := w.destroy(); o.Exit != 0 || len(w.sim.State().Roles) != 0 {
		t.Errorf("exit %d %+v", o.Exit, o.Items)
	}
}

// S20: the content sent identifies the file of an unanswered create.
func TestADecisionToDeleteAPresumedFile(t *testing.T) {
	w := newWorld(t)
	w.hook().answered = func(_, call string, err error) error {
		if call == "create" {
			return errors.New("cut off")
		}
		return err
	}
	g := w.graph(stack(plainFile))
	p := w.plan(g)
	w.run(deploy.Request{Plan: p, Graph: g, Approvals: approveAll(p), Strict: true})
	f := w.findings()["File"]
	if f.Row != "5" {
		t.Fatalf("row %s: %s", f.Row, f.Summary)
	}
	o := w.recover(deploy.RecoverRequest{Decide: []record.Decision{decision(f, action.Delete, f.Physical)}})
	if _, err := os.Lstat(f.Physical); !errors.Is(err, os.ErrNotExist) || o.Exit != 0 || len(w.records()) != 0 {
		t.Errorf("exit %d, %v: %+v", o.Exit, err, o.Items)
	}
}

// S22: two replacements may reverse a dependency. Deletes wait by generation, so both old objects still go.
func TestReplacedResourcesWhoseDependencyIsReversedGo(t *testing.T) {
	named := func(id, name, description string) string {
		text := strings.Replace(strings.Replace(role, "  Role:", "  "+id+":", 1), "    Properties:\n",
			"    Properties:\n      RoleName: "+name+"\n", 1)
		if description != "" {
			text = strings.Replace(text, "    Properties:\n", "    Properties:\n      Description: "+description+"\n", 1)
		}
		return text
	}
	before := stack(named("A", "a1", ""), named("B", "b1", "!GetAtt A.Arn"))
	after := stack(named("A", "a2", "!GetAtt B.Arn"), named("B", "b2", ""))
	roles := func(w *world) (names []string) {
		for _, r := range w.sim.State().Roles {
			names = append(names, r.Name)
		}
		slices.Sort(names)
		return names
	}

	w := newWorld(t)
	w.deploy(before)
	if o := w.deploy(after); o.Exit != 0 || !slices.Equal(roles(w), []string{"a2", "b2"}) {
		t.Errorf("%s; left: %v %+v", o.Summary, roles(w), o.Items)
	}
	w.wantNoop(after)

	for how, goesOn := range map[string]func(*world) deploy.Outcome{
		"deploy":  func(w *world) deploy.Outcome { return w.deploy(after) },
		"destroy": (*world).destroy,
	} {
		w := newWorld(t)
		w.deploy(before)
		w.sim.AddFault(awssim.Fault{Operation: "DeleteRole", Kind: awssim.Refused, Code: "UnmodifiableEntityException"})
		if o := w.deploy(after); o.Exit == 0 || len(roles(w)) != 4 {
			t.Fatalf("%s; left: %v", o.Summary, roles(w))
		}
		if o := goesOn(w); o.Exit != 0 || slices.Contains(roles(w), "a1") || slices.Contains(roles(w), "b1") {
			t.Errorf("then a %s: %s; left: %v %+v", how, o.Summary, roles(w), o.Items)
		}
	}
}

// S18: the plan's instructions lead back to a retained object.
func TestAPlanSaysHowToReuseARetainedObject(t *testing.T) {
	w := newWorld(t)
	before := stack(withPolicy(table, "UpdateReplacePolicy", "Retain"))
	w.deploy(before)
	w.deploy(strings.Replace(before, "TableName: orders", "TableName: orders-2", 1))
	it := w.plan(w.graph(before)).Item("Table", 0)
	if it.Action != action.Blocked || !strings.Contains(it.Detail, "--take-over Table=orders") {
		t.Fatalf("%s: %s; want the take-over", it.Action, it.Detail)
	}
	// Whoever gives the newer table up instead is offered the older one too.
	w.forget(deploy.ForgetRequest{ID: "Table", Gen: 2, Rev: w.records()["Table"].Rev})
	if it := w.plan(w.graph(before)).Item("Table", 0); it.Action != action.Reclaim || it.Physical != "orders" ||
		!slices.Equal(it.Needs, []plan.Approval{plan.ApprovalReclaim}) {
		t.Errorf("then %s %s, which needs %v", it.Action, it.Physical, it.Needs)
	}
	if o := w.deploy(before); o.Exit != 0 || len(w.sim.State().Tables) != 2 || w.executed("CreateTable") != 2 {
		t.Errorf("%s %+v", o.Summary, o.Items)
	}
	w.wantNoop(before)
}

// S12, S21, S33: the old template recreates an object whose delete was interrupted, but only once it is gone and no delete can arrive.
func TestAReplacedAndDeletedObjectIsRecreated(t *testing.T) {
	second := strings.Replace(stack(logs), "/orders/app", "/orders/second", 1)
	for _, c := range []struct {
		kind  awssim.FaultKind
		later bool
		gone  bool
	}{
		{awssim.ExecutedUnanswered, false, true},
		{awssim.ExecutedUnanswered, true, true},
		{awssim.NotExecutedUnanswered, true, false},
	} {
		w := newWorld(t)
		w.deploy(stack(logs))
		w.sim.AddFault(awssim.Fault{Operation: "DeleteLogGroup", Kind: c.kind, Times: -1})
		if o := w.deploy(second); o.Exit == 0 {
			t.Fatalf("%s: the replaced group is gone: %+v", c.kind, o.Items)
		}
		sent := w.clock.Now()
		w.sim.ClearFaults()
		if c.later {
			w.elapse()
		}
		p := w.plan(w.graph(stack(logs)))
		if !c.gone {
			if it := p.Item("Logs", 0); it.Action != action.Blocked || !it.Why.Has(words.OldOneHalfDeleted) {
				t.Errorf("still there: %s %s", it.Action, it.Detail)
			}
			continue
		}
		before := len(w.sim.Log())
		o := w.deploy(stack(logs))
		if groups := w.sim.State().LogGroups; o.Exit != 0 || len(groups) != 1 || groups[0].Name != "/orders/app" {
			t.Errorf("later %v: %s, %d groups, %+v; planned %+v", c.later, o.Summary, len(groups), o.Items, p.Items)
		}
		for _, r := range w.sim.Log()[before:] {
			if r.Operation == "CreateLogGroup" && r.At.Before(sent.Add(10*time.Second)) {
				t.Errorf("made anew %s after the delete was sent", r.At.Sub(sent))
			}
		}
		w.wantNoop(stack(logs))
	}
}
