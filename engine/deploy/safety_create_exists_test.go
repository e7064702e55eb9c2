package deploy

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"reclaim/engine/decide"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/support/invariant"
)

// unclaimedStore has no records, and accepts every write.
type unclaimedStore struct{ situationStore }

type unclaimedView struct{ record.View }

func (unclaimedStore) Read(_ context.Context, read func(record.View) error) error {
	return read(unclaimedView{})
}

func (unclaimedView) StoreID() string { return fakes.Store }

func (unclaimedView) Ancestors() []string { return nil }

func (unclaimedView) Stacks() ([]record.StackID, error) { return nil, nil }

func (unclaimedView) Claimant(string) (record.Record, bool, error) {
	return record.Record{}, false, nil
}

func (unclaimedView) Record(record.StackID, string, int) (record.Record, bool, error) {
	return record.Record{}, false, nil
}

func (unclaimedView) Lock(record.StackID) (record.Lock, bool, error) {
	return record.Lock{}, false, nil
}

func (unclaimedView) Tombstones(record.StackID) ([]record.Tombstone, error) { return nil, nil }

func (unclaimedView) Evidence(record.StackID) ([]record.Evidence, error) { return nil, nil }

func (unclaimedView) Runs(record.StackID) ([]record.Run, error) { return nil, nil }

func (unclaimedView) Records(record.StackID) ([]record.Record, []record.BadRecord, error) {
	return nil, nil, nil
}

// observeUnclaimed returns the task's subject, which may also search and read the store.
func (s *situation) observeUnclaimed() *decide.Subject {
	s.env.Store = unclaimedStore{}
	s.records.ID = s.stack
	s.atStart.ID = s.stack
	s.decisions = decide.NewShared(s.env.forPlan(), s.records, s.atStart, s.request.Graph)
	return invariant.Must(s.observe(context.WithoutCancel(s.ctx)))
}

// creatingOrders turns the task's record into one whose create has had some attempts, and returns its subject.
func (s *situation) creatingOrders(attempts ...verdict.Outcome) *decide.Subject {
	subject := s.observeUnclaimed()
	subject.Desired = fakes.Params()
	rec := subject.Record
	rec.Status = record.Creating
	rec.Identity = resource.Identity{}
	rec.Intent.Key = rec.Key
	rec.Intent.Params = fakes.Params()
	for _, outcome := range attempts {
		rec.Intent.Attempts = append(rec.Intent.Attempts, record.Attempt{Outcome: outcome, SentAt: rec.TouchedAt})
	}
	return subject
}

// ifSearchFinds makes every search return objects with some names, and err.
func ifSearchFinds(err error, names ...string) premise {
	find := func(resource.Query) (found []resource.Candidate, _ error) {
		for _, name := range names {
			object := resource.Observation{Key: resource.Key{"Name": name}}
			found = append(found, resource.Candidate{Observation: object, ByName: true})
		}
		return found, err
	}
	return func(s *situation) {
		s.service = func(p fakes.Provider) resource.Provider { return fakes.Finder{Provider: p, OnFind: find} }
	}
}

// ifReplacingOrders records generation 2 of Orders as the successor of generation 1.
func ifReplacingOrders(s *situation) {
	ifRecorded("Orders", func(r *record.Record) { r.Intent.Replaces = 1 })(s)
	ifRecorded("Orders", asReplaced)(s)
}

// S10, S22
func TestAlreadyExistsBlamesTheOldObjectOnlyIfNoOtherIsFound(t *testing.T) {
	when := safetyRule(t, func(s *situation) string {
		subject := s.creatingOrders(verdict.Sent)
		end := s.settleExists(s.ctx, subject, subject.Record, refusedAs(resource.AlreadyExists))
		switch {
		case strings.Contains(end.reason(), plan.ApprovalLine(plan.ApprovalDeleteFirst, "Orders", "")):
			return "offers to delete first"
		case strings.Contains(end.reason(), plan.ApprovalLine(plan.ApprovalAdopt, "Orders", "theirs")):
			return "offers a take-over"
		}
		return string(end.result)
	}, ifReplacingOrders)
	when("the search finds the old object", "offers to delete first", ifSearchFinds(nil, "orders"))
	when("it finds nothing", "offers to delete first", ifSearchFinds(nil))
	when("it finds another object", "blocked", ifSearchFinds(nil, "theirs"))
	when("the old object is deleted already", "offers a take-over", ifSearchFinds(nil, "theirs"),
		func(s *situation) { s.stored[0].Intent.DeleteFirst = true })
}

// S10, S22. The create has a token, so "already exists" may be about its own object.
func TestARefusedReplacementKeepsItsRecordWhileItMayHaveAnObject(t *testing.T) {
	after := func(end ending, attempts ...verdict.Outcome) func(string, bool, ...premise) {
		return safetyRule(t, func(s *situation) (keepsRecord bool) {
			subject := s.creatingOrders(attempts...)
			subject.Record.Intent.Token = "token"
			s.env.Store = s.onBareStore(t).env.Store
			s.settleConflict(s.ctx, subject, subject.Record, refusedAs(resource.AlreadyExists), end)
			return s.record().Gen == 2
		}, ifReplacingOrders, ifSearchFinds(nil), ifReads(showing(), reading{fails: resource.NotFound}))
	}
	after(proceed, verdict.Exists)("the search finds nothing new", false)
	untagged := func(o *resource.Observation) { o.Owner = nil }
	after(proceed, verdict.Exists)("the old object has the name", false, ifReads(showing(untagged)))
	after(proceed, verdict.Exists)("a new object has it", true, ifReads(showing(untagged, otherUniqueIDShown)))
	after(proceed, verdict.MaybeRun, verdict.Exists)("an earlier attempt may still arrive", true)
	after(ends(event.Uncertain, record.ErrStale), verdict.Exists)("the task has ended already", true)
}

// S10
func TestAlreadyExistsIsAboutAnEarlierRevisionOnlyIfAWholeSearchShowsNoNewOne(t *testing.T) {
	after := func(attempts ...verdict.Outcome) func(string, bool, ...premise) {
		return safetyRule(t, func(s *situation) bool {
			subject := s.creatingOrders(attempts...)
			subject.Record.Intent.Preflight.Existing = []string{"orders:1"}
			_, met := s.metEarlierRevision(s.ctx, subject, subject.Record)
			return met
		}, ifRecorded("Orders"), ifType(ordersType, func(s *resource.Schema) { s.OnePerEdit = true }))
	}
	when := after(verdict.Exists)
	when("only the earlier revision is listed", true, ifSearchFinds(nil, "orders:1"))
	when("a new revision is listed", false, ifSearchFinds(nil, "orders:1", "orders:2"))
	when("nothing is listed", false, ifSearchFinds(nil))
	when("the list may be incomplete", false, ifSearchFinds(&resource.PartialSearch{}, "orders:1"))
	when("the search fails", false, ifSearchFinds(refusedAs(resource.AccessDenied)))
	after(verdict.MaybeRun, verdict.Exists)("an earlier attempt may still arrive", false, ifSearchFinds(nil, "orders:1"))
}

// S10: Orders is a version of the function Api, and Note is the hash of their code.
func TestAlreadyExistsIsNotBelievedIfTheNewestVersionHasOtherCode(t *testing.T) {
	withCode := func(hash string) reading {
		return showing(func(o *resource.Observation) { o.Params = o.Params.With("Note", value.Of(hash)) })
	}
	when := safetyRule(t, func(s *situation) event.Result {
		version := &decide.Subject{}
		version.Desired = value.Map{"Label": value.Of("api")}
		return s.checkCodeOfNewest(s.ctx, version, "api-1").result
	}, ifRecorded("Api"), ifType(otherType, func(s *resource.Schema) { s.Witness.Name = "Note" }),
		ifType(ordersType, func(s *resource.Schema) {
			s.RevisionOf = "Label"
			s.Copies.Original = otherType
		}))
	otherCode := ifReads(withCode("old"), withCode("new"))
	when("it has the function's code", goesOn, ifReads(withCode("new")))
	when("it has other code", event.Failed, otherCode)
	when("a replaced function of the same name still has a record", event.Failed, otherCode, ifRecorded("Api", asReplaced))
}

func TestAMoveIsSuggestedOnlyForARevisionThatLeavesTheTemplate(t *testing.T) {
	when := safetyRule(t, func(s *situation) bool {
		return strings.Contains(s.explainSameRevision(&record.Record{ID: "Orders"}, "old").String(), "--move")
	}, ifRecorded("Old"))
	when("the plan deletes its resource", true, ifAlsoPlanned("Old", action.Delete))
	when("the plan keeps its resource", false, ifAlsoPlanned("Old", action.Noop))
	when("a recovery has no plan", false, ifSoFar(func(s *situation) { s.deployment = nil }))
}

func TestARefusedCreateWaitsOnlyForAnObjectThatItCanShare(t *testing.T) {
	shared := ifType(ordersType, func(s *resource.Schema) {
		s.Sharing = &resource.Sharing{Same: func(a, b value.Map) bool { return false }}
	})
	waits := safetyRule(t, func(s *situation) bool {
		s.findExisting(s.ctx, s.creatingOrders(verdict.Exists))
		return s.now().After(fakes.Now)
	}, ifRecorded("Orders"), ifSearchFinds(nil))
	waits("it may still appear", true, shared)
	waits("the search fails", false, shared, ifSearchFinds(refusedAs(resource.AccessDenied)))
	waits("the type shares nothing", false)
}

// answeredCreates gives every create the same answer.
type answeredCreates struct {
	fakes.Provider
	created resource.Created
	err     error
}

func (p answeredCreates) Create(context.Context, resource.Create) (resource.Created, error) {
	return p.created, p.err
}

func ifCreateAnswers(created resource.Created, err error) premise {
	return func(s *situation) {
		s.service = func(p fakes.Provider) resource.Provider { return answeredCreates{p, created, err} }
	}
}

// S8, S10
func TestAFailedCreateOwnsOnlyAnObjectThatItsResponseNames(t *testing.T) {
	named := resource.Created{Key: resource.Key{"Name": "orders"}, Incomplete: "a part is missing"}
	unanswered := &resource.Error{Kind: resource.Uncertain, Executed: resource.Perhaps}
	send := func(s *situation) ending {
		subject := s.creatingOrders()
		return s.send(s.ctx, subject, subject.Record)
	}
	owns := safetyRule(t, func(s *situation) bool {
		send(s)
		return s.record() != nil && s.record().Status == record.Acknowledged
	}, ifRecorded("Orders"))
	owns("it names the object", true, ifCreateAnswers(named, unanswered))
	owns("a part of that object exists already", true, ifCreateAnswers(named, refusedAs(resource.AlreadyExists)))
	owns("it names no object", false, ifCreateAnswers(resource.Created{Incomplete: named.Incomplete}, unanswered))

	cancelled := safetyRule(t, func(s *situation) event.Result { return send(s).result }, ifRecorded("Orders"), ifCancelled)
	cancelled("the create has no answer", event.Uncertain, ifCreateAnswers(resource.Created{}, unanswered))
	cancelled("it is denied", event.Failed, ifCreateAnswers(resource.Created{}, refusedAs(resource.AccessDenied)))
}

// S15: a recovery compares what it finds with the recorded request.
func TestARetryRecordsTheParamsThatItSends(t *testing.T) {
	s := newSituation(t, []premise{ifRecorded("Orders"), ifReads(showing(), reading{fails: resource.NotFound}),
		ifCreateAnswers(resource.Created{}, refusedAs(resource.AccessDenied))})
	subject := s.creatingOrders(verdict.Rejected)
	subject.Finding = &recovery.Finding{Verdict: verdict.NotCreated}
	subject.Desired["Size"] = value.Of(4)
	end := s.retry(s.ctx, subject)
	if got := s.record().Intent.Params["Size"]; !value.Equal(got, value.Of(4)) {
		t.Errorf("the recorded request has the size %v: %s", got, end.reason())
	}
}

// S12
func TestOnlyAnAcknowledgedCreateOfThisRunIsNeverSentAgain(t *testing.T) {
	acknowledged := func(s *situation) { s.stored[0].AckedAt = fakes.Now }
	sendsAgain := safetyRule(t, func(s *situation) bool {
		subject := s.observeUnclaimed()
		s.create(s.ctx, subject, s.planned)
		return s.record().Gen == 3
	}, ifRecorded("Orders", func(r *record.Record) { r.CreatedBy = currentRun }), ifActed,
		ifPlanned(action.Create, func(it *plan.Item) { it.Gen = 3 }), ifReads(reading{fails: resource.NotFound}),
		ifCreateAnswers(resource.Created{}, refusedAs(resource.AccessDenied)))
	sendsAgain("the service has acknowledged it", false, acknowledged)
	sendsAgain("an earlier run has created it", true, acknowledged, func(s *situation) { s.stored[0].CreatedBy = "run-1" })
	sendsAgain("the task has only found the record", true, acknowledged, ifSoFar(func(s *situation) { s.acted = false }))
	sendsAgain("the run has only recorded an object that is gone now", true)
}

// S45
func TestOnlyAFinalResponseReplacesTheReadBeforeFollowUpCalls(t *testing.T) {
	object := fakes.Observation()
	created := resource.Created{Identity: object.Identity, Output: object.Output}
	fixedOutputs := ifType(ordersType, func(s *resource.Schema) { s.Outputs = []resource.Output{{Name: "Arn"}} })
	when := safetyRule(t, func(s *situation) bool { return replacesRead(s.provider.Schema(), created) })
	when("it has every output", true, fixedOutputs)
	when("a later call changes an output", false)
	when("a token may repeat an old response", false, fixedOutputs,
		ifType(ordersType, func(s *resource.Schema) { s.TokenLife = time.Hour }))
}

// S9
func TestAnUpsertIsReadAgainOnlyWhileItIsNotReady(t *testing.T) {
	verified := safetyRule(t, func(s *situation) bool {
		s.verifyUpsert(s.ctx, s.record())
		return s.record().Status == record.Updating
	}, ifRecorded("Orders", inStatus(record.Acknowledged), justTouched,
		func(r *record.Record) { r.Intent.Nonce = r.Nonce }))
	verified("a part shows late", true, ifReads(reading{fails: resource.NotReady}, showing()))
	verified("a read is denied", false, ifReads(reading{fails: resource.AccessDenied}, showing()))
}

// S25
func TestANewResourceIsThrowawayOnlyIfItsStackStillIs(t *testing.T) {
	when := safetyRule(t, func(s *situation) bool {
		s.lock.Basis.Throwaway = true
		return s.newRecord(s.observeUnclaimed(), 1).Throwaway
	})
	when("the stack is new", true)
	when("an ordinary deploy has come first", false, ifRecorded("Other"))
}

// evidenceStore answers all evidence with err.
type evidenceStore struct {
	situationStore
	err error
}

func (s evidenceStore) AddEvidence(context.Context, record.Evidence) error { return s.err }

// S34, S36
func TestAnAcknowledgementThatTheStoreRefusesGoesToTheEmergencyFile(t *testing.T) {
	answering := func(err error) premise { return ifSoFar(func(s *situation) { s.env.Store = evidenceStore{err: err} }) }
	when := safetyRule(t, func(s *situation) int {
		s.keepEvidence(s.ctx, s.record(), record.ErrStale)
		return len(s.halt.lostEvidence())
	}, ifRecorded("Orders"))
	when("the store takes it as evidence", 0, answering(nil))
	when("that write fails too", 1, answering(errors.New("disk full")))
}
