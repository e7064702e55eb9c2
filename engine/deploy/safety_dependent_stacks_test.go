package deploy

import (
	"context"
	"strings"
	"testing"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// webReaderStore has the stack web, which has read an output that is made of Orders.
type webReaderStore struct{ situationStore }

type webReaderView struct{ unclaimedView }

var webReader = record.StackID{Name: "web", Scope: fakes.Stack.Scope}

func (webReaderStore) Read(ctx context.Context, read func(record.View) error) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	return read(webReaderView{})
}

func (webReaderView) Stacks() ([]record.StackID, error) {
	return []record.StackID{fakes.Stack, webReader}, nil
}

func (webReaderView) Records(stack record.StackID) ([]record.Record, []record.BadRecord, error) {
	return []record.Record{{Stack: stack, ID: "Site", Gen: 1, Status: record.Created}}, nil, nil
}

func (webReaderView) Runs(stack record.StackID) ([]record.Run, error) {
	table := value.Of("orders")
	run := record.Run{ID: "run-1", Stack: stack, Verb: "deploy", Ended: fakes.Now, Outputs: []record.Output{}}
	if stack == webReader {
		lookup := resource.Lookup{Kind: resource.LookupOutput, Name: fakes.Stack.Name, Output: "Table"}
		answer := resource.Answer{Value: table, From: fakes.Stack.Name}
		run.Basis.Answers = []resource.Answered{{Lookup: lookup, Answer: answer}}
	} else {
		run.Outputs = []record.Output{{Name: "Table", Value: table}}
		run.OutputSources = map[string][]record.Ref{"Table": {{ID: "Orders", Gen: 2}}}
	}
	return []record.Run{run}, nil
}

// S60
func TestADeleteLetsTheStacksThatReadItsObjectGoFirst(t *testing.T) {
	withWeb := func(s *situation) { s.request.Others = []string{"web"} }
	rollback := func(s *situation) { s.request.Release = &record.Command{Undoes: "run-1"} }
	updatesOther := ifAlsoPlanned("Other", action.Update)
	when := safetyRule(t, func(s *situation) string {
		d := s.deployment
		d.env.Store = webReaderStore{}
		d.req.AwaitOthers = func(stacks []string) string {
			s.sent = append(s.sent, "awaits ["+strings.Join(stacks, " ")+"]")
			return ""
		}
		d.awaitDependents(s.ctx)
		if why := s.halt.draining(); why != "" {
			return why
		}
		return s.story(d.keptForOther(s.task))
	}, ifRecorded("Orders"), ifPlanned(action.Delete))
	when("the user has left web out", "blocked")
	when("web is deployed too, and still reads it afterwards", "awaits [web], skipped", withWeb)
	when("an update has succeeded", "awaits [web], skipped", withWeb, updatesOther, ifEnded("Other", event.Done))
	when("an update has failed", "skipped", withWeb, updatesOther, ifEnded("Other", event.Failed))
	when("a destroy has no new outputs", "skipped", withWeb, ifSoFar(func(s *situation) { s.deployment.req.Graph = nil }))
	when("the run is cancelled, which is no failure of the store", "goes on", ifCancelled)
	when("a rollback has no other stack", "blocked", rollback)
	when("the object was deleted before its replacement", "goes on", withWeb,
		ifSoFar(func(s *situation) { s.deployment.early[s.planned.Ref()] = &earlyDelete{tried: true} }))
}
