package deploy_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/providers/awssim"
)

// These tests are about types whose ID Cloud Control assigns, in an account that others use too.

const (
	dhcpType, dhcpEntry = "AWS::EC2::DHCPOptions", "  It: {Type: AWS::EC2::DHCPOptions, Properties: {DomainName: example.org}}\n"
	// A tag option has no tags itself.
	optionType, optionEntry = "AWS::ServiceCatalog::TagOption", "  It: {Type: AWS::ServiceCatalog::TagOption, Properties: {Key: team, Value: ours}}\n"
	secretType, secretEntry = "AWS::SecretsManager::Secret", "  It: {Type: AWS::SecretsManager::Secret, Properties: {Description: ours}}\n"
)

// assignedKinds has a type with tags, one without, and one whose read fetches a secret. theirs is a stranger's object, by number.
var assignedKinds = map[string]struct{ entry, theirs string }{
	dhcpType:   {dhcpEntry, `{"DomainName":"team%d.example.org"}`},
	optionType: {optionEntry, `{"Key":"team","Value":"theirs-%d"}`},
	secretType: {secretEntry, `{"Name":"theirs-%d"}`},
}

// strangerSends makes a Cloud Control request as somebody else.
func (w *world) strangerSends(op, typ, member, text string) {
	w.t.Helper()
	w.stranger(op, map[string]any{"TypeName": typ, member: text})
}

func (w *world) crowd(typ string, n int) {
	for i := range n {
		w.strangerSends("CreateResource", typ, "DesiredState", fmt.Sprintf(assignedKinds[typ].theirs, i))
	}
	w.pass(time.Minute)
}

// living counts the objects of a type.
func (w *world) living(typ string) (n int) {
	w.pass(time.Minute)
	for _, r := range w.sim.State().Resources {
		if r.Type == typ {
			n++
		}
	}
	return n
}

// storeIDAsUnique changes a record to what earlier releases stored.
func storeIDAsUnique(r *record.Record) { r.Identity = resource.Identity{UniqueID: r.Physical} }

// S20
func TestAnIDThatIsMadeOfANameProvesNothing(t *testing.T) {
	const typ = "AWS::Glue::Registry"
	for name, storedAsUnique := range map[string]bool{"recorded now": false, "recorded by an earlier release": true} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, quickCloud)
			wantDone(t, w.deploy(stack("  It: {Type: "+typ+", Properties: {Name: shapes}}\n")))
			ours := w.records()["It"]
			if storedAsUnique {
				w.tamper(storeIDAsUnique)
			}
			w.strangerSends("DeleteResource", typ, "Identifier", ours.Physical)
			w.pass(time.Minute)
			w.strangerSends("CreateResource", typ, "DesiredState", `{"Name":"shapes"}`)
			w.pass(time.Minute)
			w.destroy()
			if w.living(typ) != 1 || w.requests("DeleteResource") != 0 {
				t.Error("the stranger's registry was deleted")
			}
		})
	}
}

// S20
func TestAnObjectWithoutTagsIsDeletedAlthoughItsRecordedIDProvesNothing(t *testing.T) {
	w := newWorld(t, quickCloud)
	wantDone(t, w.deploy(stack("  It: {Type: AWS::AppSync::DataSource, Properties: {ApiId: a1, Name: orders, Type: NONE}}\n")))
	w.tamper(storeIDAsUnique)
	wantDone(t, w.destroy())
	if n := w.living("AWS::AppSync::DataSource"); n != 0 {
		t.Errorf("%d are left", n)
	}
}

// S10
func TestAFailedCreateThatNamesNoObjectIsNeverDoubled(t *testing.T) {
	for typ, kind := range assignedKinds {
		for _, code := range []string{"Throttling", "ResourceConflict", "InvalidRequest", "AccessDenied", "NotFound"} {
			t.Run(typ+"/"+code, func(t *testing.T) {
				w := newWorld(t)
				w.sim.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.HalfMadeUnnamed, Code: code})
				w.sim.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.Lag, Delay: 20 * time.Second})
				w.deploy(stack(kind.entry))
				w.deploy(stack(kind.entry))
				if n := w.living(typ); n != 1 || w.records()["It"].Type != typ {
					t.Errorf("%d objects, and the record %+v", n, w.records()["It"])
				}
			})
		}
	}
}

// S10
func TestARefusalThatLeftNothingFailsWithItsReason(t *testing.T) {
	const reason = "The maximum number of objects has been reached. (Service: Ec2, Status Code: 400)"
	for typ, kind := range assignedKinds {
		t.Run(typ, func(t *testing.T) {
			w := newWorld(t, quickCloud)
			w.crowd(typ, 8)
			w.sim.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.HandlerFails, Code: "GeneralServiceException", Message: reason})
			o := w.deploy(stack(kind.entry))
			rec := w.records()["It"]
			if o.Exit != 1 || !strings.Contains(problems(o), reason) || !rec.Refused() || w.requests("CreateResource") != 1 {
				t.Errorf("exit %d after %d creates: %s", o.Exit, w.requests("CreateResource"), problems(o))
			}
			wantDone(t, w.deploy(stack(kind.entry)))
		})
	}
}

// S10
func TestAFailureThatNoSearchCanClearStaysUncertainAndGivesItsReason(t *testing.T) {
	const reason = "It broke."
	for name, faults := range map[string][]awssim.Fault{
		"a server's error": {{Operation: "CreateResource", Kind: awssim.HandlerFails, Code: "InternalFailure", Message: reason}},
		"a refusal, where the list is denied": {{Operation: "ListResources", Kind: awssim.Denied, Times: -1},
			{Operation: "CreateResource", Kind: awssim.HandlerFails, Code: "InvalidRequest", Message: reason}},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, quickCloud)
			for _, f := range faults {
				w.sim.AddFault(f)
			}
			o := w.deploy(stack(dhcpEntry))
			if result(o, "It") != event.Uncertain || !strings.Contains(problems(o), reason) || w.requests("CreateResource") != 1 {
				t.Errorf("%s after %d creates: %s", result(o, "It"), w.requests("CreateResource"), problems(o))
			}
		})
	}
}

// S14
func TestARoleThatIsTooNewIsTriedAgainWithoutTheDelay(t *testing.T) {
	w := newWorld(t, quickCloud)
	w.sim.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.HandlerFails, Code: "InvalidRequest",
		Message: "The service is not authorized to assume the provided role."})
	began := w.clock.Now()
	wantDone(t, w.deploy(stack(role, "  It: {Type: AWS::EC2::DHCPOptions, DependsOn: Role, Properties: {DomainName: example.org}}\n")))
	if took := w.clock.Now().Sub(began); took >= 30*time.Second || w.living(dhcpType) != 1 {
		t.Errorf("%d objects after %s", w.living(dhcpType), took)
	}
}

// S5
func TestStrangersObjectsAreListedButNotRead(t *testing.T) {
	for typ, kind := range assignedKinds {
		t.Run(typ, func(t *testing.T) {
			w := newWorld(t, quickCloud)
			w.crowd(typ, 150)
			var entries []string
			for i := range 4 {
				entries = append(entries, strings.NewReplacer("It:", fmt.Sprint("It", i, ":"), "ours", fmt.Sprint("ours", i)).Replace(kind.entry))
			}
			wantDone(t, w.deploy(stack(entries...)))
			const twoPagesForPlanAndRun = 4
			if lists, reads := w.requests("ListResources"), w.requests("GetResource"); lists != twoPagesForPlanAndRun || reads > 2*len(entries) {
				t.Errorf("%d lists and %d reads", lists, reads)
			}
			if kept := w.records()["It0"].Intent.Preflight.Existing; len(kept) > 0 {
				t.Errorf("the finished record keeps %d IDs of strangers", len(kept))
			}
		})
	}
}

// S5
func TestAnotherSecretIsNotReadToFindOurs(t *testing.T) {
	w := newWorld(t, quickCloud)
	w.crowd(secretType, 2)
	w.killed(stack(secretEntry), sending("It"))
	wantDone(t, w.deploy(stack(secretEntry)))
	if slices.ContainsFunc(w.sim.Log(), func(r awssim.Request) bool { return strings.Contains(fmt.Sprint(r.Params["SecretId"]), "theirs") }) {
		t.Error("a stranger's secret was read")
	}
	if n := w.living(secretType); n != 3 {
		t.Errorf("%d secrets, want theirs and one of ours", n)
	}
}

// S5
func TestAnUnrecordedObjectIsFoundByItsTagsInACrowd(t *testing.T) {
	for name, taggingDenied := range map[string]bool{"through the tagging API": false, "without it": true} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, quickCloud)
			w.crowd(dhcpType, 20)
			wantDone(t, w.deploy(stack(dhcpEntry)))
			w.forgetRecord("It")
			if taggingDenied {
				w.sim.AddFault(awssim.Fault{Operation: "GetResources", Kind: awssim.Denied, Times: -1})
			}
			if it := w.plan(w.graph(stack(dhcpEntry))).Item("It", 0); it.Action != action.Reclaim {
				t.Errorf("the plan wants to %s it: %s", it.Action, it.Detail)
			}
		})
	}
}

// S5
func TestWhatCannotBeReadOrListedBlocksNoCreate(t *testing.T) {
	for name, fault := range map[string]awssim.Fault{
		"an object": {Operation: "GetResource", Kind: awssim.Refused, Status: 400, Code: "InvalidRequestException", Times: 2},
		"the list":  {Operation: "ListResources", Kind: awssim.Denied, Times: -1},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, quickCloud)
			w.crowd(optionType, 1)
			w.sim.AddFault(fault)
			wantDone(t, w.deploy(stack(optionEntry)))
			if absent := w.records()["It"].Intent.Preflight.Absent; absent != (fault.Operation == "GetResource") {
				t.Errorf("the record says that the first read proved absence: %t", absent)
			}
		})
	}
}

// S11
func TestALostAnswerIsRecoveredByItsTokenWhereTheListIsDenied(t *testing.T) {
	w := newWorld(t, quickCloud)
	w.sim.AddFault(awssim.Fault{Operation: "ListResources", Kind: awssim.Denied, Times: -1})
	w.sim.AddFault(awssim.Fault{Operation: "CreateResource", Kind: awssim.ExecutedUnanswered})
	wantDone(t, w.deploy(stack(dhcpEntry)))
	if n := w.living(dhcpType); n != 1 {
		t.Errorf("%d objects", n)
	}
}
