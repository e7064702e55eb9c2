package decide_test

import (
	"slices"
	"strings"
	"time"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
)

// A setup changes a world before the decision. Setups apply in order, and to Orders unless they are passed to with.
type setup func(*world)

func all(setups ...setup) setup {
	return func(w *world) {
		for _, apply := range setups {
			apply(w)
		}
	}
}

// afterStart applies a setup once the plan or run has loaded the store.
func afterStart(apply setup) setup {
	return func(w *world) {
		f := w.fixture
		w.afterStart = append(w.afterStart, func(w *world) { w.change(f, apply) })
	}
}

// values parses the members of a YAML map, such as "Size: 4, Steps: [a, b]".
func values(members string) value.Map {
	var parsed map[string]any
	if err := yaml.Unmarshal([]byte("{"+members+"}"), &parsed); err != nil {
		panic(err)
	}
	return value.Of(parsed).Fields()
}

// stored is like values, but hashes the password as a store does.
func stored(members string) value.Map {
	return value.OfMap(values(members)).Rewrite(func(v value.Value) value.Value {
		if strings.HasPrefix(v.Reveal(), password) {
			return fakes.Sealer().Seal(v.AsSensitive())
		}
		return v
	}).Fields()
}

// Other resources.

func (w *world) change(f *fixture, setups ...setup) {
	if !slices.Contains(w.fixtures, f) {
		w.fixtures = append(w.fixtures, f)
	}
	outer := w.fixture
	w.fixture = f
	all(setups...)(w)
	w.fixture = outer
}

// with applies setups to another resource. At first, Role is a deployed Test::Shop::Role with the name "role".
func with(id string, setups ...setup) setup {
	return func(w *world) {
		f := w.find(id)
		if f == nil {
			f = newFixture(id, strings.ToLower(id), newSchema("Test::Shop::"+id))
		}
		w.change(f, setups...)
	}
}

// sibling is like with, for a resource of the same type.
func sibling(id string, setups ...setup) setup {
	return func(w *world) { with(id, ofType(w.schema), all(setups...))(w) }
}

// generation adds another generation of the resource, whose object has another name.
func generation(gen int, name string, setups ...setup) setup {
	return func(w *world) {
		f := newFixture(w.record.ID, name, w.schema)
		f.record.Gen = gen
		w.change(f, removed, all(setups...))
	}
}

// predecessor adds generation 1, with the name "old". The last run has replaced it, and has not deleted it.
func predecessor(setups ...setup) setup {
	return all(replacementOfLastRun, generation(1, "old", status(record.Retired), all(setups...)))
}

// stranger adds an object of the same type that has no tags and no record.
func stranger(setups ...setup) setup {
	return sibling("Stranger", removed, unrecorded, untagged, all(setups...))
}

func inOtherStack(w *world) {
	w.isDeclared = false
	w.record.Stack = otherStack
	tag(resource.TagStack, otherStack.String())(w)
}

func logicalID(id string) setup { return func(w *world) { w.record.ID = id } }

// dependsOn declares and records a dependency.
func dependsOn(id string) setup { return all(with(id), attributes("DependsOn: "+id), used(id, 2)) }

// used records a dependency.
func used(id string, gen int) setup {
	return func(w *world) { w.record.DependsOn = append(w.record.DependsOn, record.Ref{ID: id, Gen: gen}) }
}

// The type.

func ofType(schema *resource.Schema) setup { return func(w *world) { w.schema = schema } }

func ofOtherType(w *world) { w.schema = newSchema("Test::Other::Thing") }

// retyped leaves the record and the object as they are, and declares another type in the template.
func retyped(w *world) {
	w.change(new(*w.fixture), removed)
	w.schema = new(*w.schema)
	w.schema.Type += "V2"
	brandNew(w)
}

// assignedID makes the service assign the key, such as "id-orders".
func assignedID(w *world) {
	w.schema.Identity = resource.Assigned
	w.schema.Key = []string{"Id"}
	w.schema.Ref = "Id"
	w.schema.Name = nil
	w.schema.Param("Name").Mode = resource.Mutable
}

// naturalKey makes the service assign the key, and keep Name unique.
func naturalKey(w *world) {
	assignedID(w)
	w.schema.Identity = resource.Named
	w.schema.Natural = []string{"Name"}
	w.schema.Param("Name").Mode = resource.Immutable
}

func uniqueName(w *world) { w.schema.Exclusive = []resource.Exclusive{{Param: "Name"}} }

func untaggable(w *world) {
	w.schema.Tags = resource.NoTags
	w.record.Nonce = ""
	w.object.Owner = nil
}

func noUniqueID(w *world) {
	w.record.Identity = resource.Identity{}
	w.object.Identity = resource.Identity{}
}

func containsData(w *world) {
	w.schema.DataBearing = true
	w.schema.Data = "items"
}

func local(w *world) { w.schema.Local = true }

// revision makes the object a version of whatever RoleName names.
func revision(w *world) {
	w.schema.Revision = true
	w.schema.RevisionOf = "RoleName"
}

// witnessed makes the output Hash show changes of the write-only Code.
func witnessed(w *world) {
	w.schema.Witness = resource.Witness{Name: "Hash", Sources: []string{"Code"}}
	all(declares("Code: v1"), recorded("Code: v1"))(w)
}

func extended(extend func(provider) resource.Provider) setup {
	return func(w *world) { w.extensions[w.schema] = extend }
}

// Params.

func declares(params string) setup {
	return func(w *world) { w.template = merged(w.template, values(params)) }
}

func recorded(params string) setup {
	return func(w *world) { w.record.Params = merged(w.record.Params, stored(params)) }
}

func live(params string) setup {
	return func(w *world) { w.object.Params = merged(w.object.Params, values(params)) }
}

// had sets params in the record and on the object.
func had(params string) setup { return all(recorded(params), live(params)) }

// deployed sets params in the template, in the record and on the object.
func deployed(params string) setup { return all(declares(params), had(params)) }

// updating records an unfinished update of some params.
func updating(params string) setup {
	return func(w *world) {
		w.record.Status = record.Updating
		w.record.Pending = merged(w.record.Params, stored(params))
	}
}

func liveOutput(outputs string) setup {
	return func(w *world) { w.object.Output = merged(w.object.Output, values(outputs)) }
}

func recordedOutput(outputs string) setup {
	return func(w *world) { w.record.Output = merged(w.record.Output, stored(outputs)) }
}

// noParams leaves a record without params, as a rebuild of the store does.
func noParams(w *world) {
	w.setKeys()
	w.record.Params = nil
}

func noKey(w *world) { w.record.Key = resource.Key{} }

// echoed records the object's present params as the read after the last write.
func echoed(w *world) {
	w.record.Echo = diff.FirstEcho(diff.Input{Schema: w.schema, Desired: w.record.Params, Recorded: w.record.Params,
		Observed: &w.object, Sealer: w.env.Sealer, Deployed: true, Own: diff.OwnsAll})
}

// staleRead records an update of some params a second ago, which the read does not show yet.
func staleRead(params string) setup {
	return func(w *world) {
		written := merged(w.record.Params, values(params))
		in := diff.Input{Schema: w.schema, Desired: written, Recorded: w.record.Params, Observed: &w.object,
			Sealer: w.env.Sealer, Deployed: true}
		after := &resource.Observation{Params: merged(w.object.Params, values(params))}
		w.record.Echo = diff.Write{Input: in, Fields: diff.Compare(in).Fields, After: after}.Echo(written)
		all(declares(params), recorded(params), justWritten)(w)
	}
}

// The template.

var (
	resized       = declares("Size: 4")       // causes an update
	reshaped      = declares("Shape: square") // causes a replacement with the same name
	renamed       = declares("Name: sales")   // causes a replacement with another name
	generatedName = declares("Name: null")
	brandNew      = all(unrecorded, gone)
)

func removed(w *world) { w.isDeclared = false }

func attributes(members string) setup {
	return func(w *world) { w.policies = merged(w.policies, values(members)) }
}

func deletionPolicy(policy string) setup {
	return all(attributes("DeletionPolicy: "+policy), func(w *world) { w.record.DeletionPolicy = policy })
}

func replacePolicy(policy string) setup {
	return all(attributes("UpdateReplacePolicy: "+policy), func(w *world) { w.record.UpdateReplacePolicy = policy })
}

// The record.

func unrecorded(w *world) { w.isRecorded = false }

func status(s record.Status) setup { return func(w *world) { w.record.Status = s } }

func origin(o record.Origin) setup { return func(w *world) { w.record.Origin = o } }

func justWritten(w *world) { w.record.TouchedAt = fakes.Now.Add(-time.Second) }

func noNonce(w *world) { w.record.Nonce = "" }

// noIntent leaves a record without its create request, as a rebuild of the store does.
func noIntent(w *world) { w.record.Intent = nil }

func intentOf(run, nonce string) *record.Intent {
	attempt := record.Attempt{N: 1, RunID: run, SentAt: hourAgo, Outcome: verdict.Acknowledged}
	return &record.Intent{Nonce: nonce, RunID: run, At: hourAgo, Attempts: []record.Attempt{attempt},
		Preflight: record.Preflight{At: hourAgo, Absent: true}}
}

func createdBy(run string) setup {
	return func(w *world) {
		w.record.CreatedBy = run
		w.record.Intent.RunID = run
		w.record.Intent.Attempts[0].RunID = run
	}
}

func replacementOfLastRun(w *world) {
	createdBy(lastRun)(w)
	w.record.Intent.Replaces = 1
}

// acknowledged records a create that has succeeded, and whose further calls are outstanding.
func acknowledged(w *world) {
	w.record.Status = record.Acknowledged
	w.record.Intent.Params = w.record.Params
}

// halfMade records a create that has failed and has left its object.
func halfMade(w *world) {
	acknowledged(w)
	w.record.Incomplete = "it did not stabilize"
}

// unanswered records a create that got no response.
func unanswered(w *world) {
	r := &w.record
	r.Intent.Params = r.Params
	r.Intent.Key, _ = w.schema.KeyOf(r.Params, "")
	r.Intent.Attempts[0].Outcome = verdict.Sent
	r.Status = record.Creating
	r.Identity = resource.Identity{}
	r.Nonce = ""
	r.Params = nil
	r.Output = nil
	r.AckedAt = time.Time{}
}

// refused records a create that the service has rejected.
func refused(w *world) {
	all(unanswered, gone)(w)
	w.record.Intent.Attempts[0].Outcome = verdict.Rejected
}

// dropped replaces the record with a tombstone from the last run.
func dropped(why record.DropReason, ago time.Duration) setup {
	return all(unrecorded, func(w *world) { w.tombstone = &record.Tombstone{Why: why, At: fakes.Now.Add(-ago)} })
}

var (
	retained = dropped(record.WhyRetained, time.Minute)
	letGo    = dropped(record.WhyLetGo, time.Minute)
)

// movedFrom records that the last run has moved the resource from another logical ID.
func movedFrom(id string) setup {
	return func(w *world) {
		from := record.Address{Stack: fakes.Stack.Name, ID: id}
		w.record.MovedFrom = append(w.record.MovedFrom, record.Departure{From: from, Gen: 2, RunID: lastRun})
	}
}

func tagsBehind(w *world) { w.record.TagsBehind = true }

// selectedOrphan records that the user has asked to delete a retained object.
func selectedOrphan(w *world) {
	w.record.ToDelete = true
	afterStart(func(w *world) { w.atStart.Removes = append(w.atStart.Removes, w.record.Ref()) })(w)
}

// The object.

func gone(w *world) { w.exists = false }

func untagged(w *world) { w.object.Owner = resource.Tags{} }

func tagsUnreadable(w *world) { w.object.Owner = nil }

func tag(name, text string) setup {
	return func(w *world) {
		if w.object.Owner != nil {
			w.object.Owner[name] = text
		}
	}
}

func otherUniqueID(w *world) { w.object.Identity.UniqueID = "id-other" }

// recreatedOutside puts somebody else's object in the place of ours.
var recreatedOutside = all(untagged, otherUniqueID)

func readFails(kind resource.Kind) setup {
	return func(w *world) { w.readErr = &resource.Error{Kind: kind, Op: "Get"} }
}

var denied = readFails(resource.AccessDenied)

func paramDenied(param string) setup {
	return func(w *world) {
		w.object.Params = w.object.Params.Without(param)
		w.object.Gaps = map[value.Path]resource.Gap{value.Path(param): {Kind: resource.GapDenied}}
	}
}

func inFailedState(w *world) {
	w.object.Failed = true
	w.object.NotReady = "the image is missing"
}

// The command.

// running decides as the run of a plan does.
func running(state decide.RunState) setup {
	state.RunID = thisRun
	return func(w *world) { w.run = &state }
}

var inRun = running(decide.RunState{})

func noTemplate(w *world) { w.hasNoTemplate = true }

var destroying = all(removed, noTemplate)

// asOfFirstRun deploys the template as that of the first run.
func asOfFirstRun(w *world) { w.undone = []string{lastRun} }

// rollingBack returns to the first run, whose template the scenario declares.
func rollingBack(w *world) {
	asOfFirstRun(w)
	w.undo = &decide.Rollback{RunID: lastRun}
	afterStart(func(w *world) { w.shared.SetRollback(firstRun, w.undone, false) })(w)
}

func takingOver(physical string) setup { return func(w *world) { w.goal.Adopt = &physical } }

func notRefreshed(w *world) { w.isUnread = true }

func ignoring(path value.Path) setup {
	return func(w *world) {
		w.env.Ignored = func(string, string, *resource.Schema) []resource.Managed {
			return []resource.Managed{{Path: path, By: "reclaim.yaml"}}
		}
	}
}
