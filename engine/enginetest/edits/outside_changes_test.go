//go:build long

package edits

import (
	"time"

	"reclaim/providers/awssim"
)

// A meddling is a stranger's change to an object.
type meddling struct {
	kind string
	do   func(id string) awssim.Action
	// undo is nil if every template of the kind sets the property, so that a deploy must undo the change. Otherwise none sets it, and
	// a deploy must leave it.
	undo func(id string) awssim.Action
}

var meddlings = []meddling{
	{kind: "Logs", do: call("PutRetentionPolicy", "logGroupName", "retentionInDays", 3)},
	{kind: "Rule", do: call("PutRule", "Name", "ScheduleExpression", "rate(1 hour)")},
	{kind: "Function", do: call("UpdateFunctionConfiguration", "FunctionName", "Handler", "other.handler")},
	{kind: "Alarm", do: patch("AWS::CloudWatch::Alarm", "Threshold", 99)},
	{kind: "Targets", do: patch("AWS::ElasticLoadBalancingV2::TargetGroup", "HealthCheckPath", "/other")},
	{
		kind: "Queue",
		do:   call("SetQueueAttributes", "QueueUrl", "Attributes", map[string]any{"MessageRetentionPeriod": "600"}),
		undo: call("SetQueueAttributes", "QueueUrl", "Attributes", map[string]any{"MessageRetentionPeriod": "345600"}),
	},
	{
		kind: "Function",
		do:   call("UpdateFunctionConfiguration", "FunctionName", "Timeout", 60),
		undo: call("UpdateFunctionConfiguration", "FunctionName", "Timeout", 3),
	},
	{
		kind: "Alarm",
		do:   patch("AWS::CloudWatch::Alarm", "TreatMissingData", "breaching"),
		undo: patch("AWS::CloudWatch::Alarm", "TreatMissingData", "missing"),
	},
	{
		kind: "Targets",
		do:   patch("AWS::ElasticLoadBalancingV2::TargetGroup", "HealthyThresholdCount", 9),
		undo: patch("AWS::ElasticLoadBalancingV2::TargetGroup", "HealthyThresholdCount", 5),
	},
}

// call sets one member through the service's own operation.
func call(operation, idMember, member string, value any) func(id string) awssim.Action {
	return func(id string) awssim.Action {
		return awssim.Action{Op: operation, Params: map[string]any{idMember: id, member: value}}
	}
}

// patch sets one property through Cloud Control.
func patch(typ, property string, value any) func(id string) awssim.Action {
	return func(id string) awssim.Action { return patchAll(typ, id, map[string]any{property: value}) }
}

func patchAll(typ, id string, values map[string]any) awssim.Action {
	var steps []map[string]any
	for property, value := range values {
		steps = append(steps, map[string]any{"op": "add", "path": "/" + property, "value": value})
	}
	return awssim.Action{Op: "UpdateResource", Params: map[string]any{"TypeName": typ, "Identifier": id, "PatchDocument": encode(steps)}}
}

// A meddled object is one that a stranger has changed.
type meddledObject struct {
	object
	meddling
}

// meddle lets a stranger change an object of a stack that is deployed whole, and checks that it shows as drift.
// It returns nil if no meddling fits.
func (pl *player) meddle(m mishap) *meddledObject {
	if m.kind != meddled || len(pl.tried) != 1 || pl.stack.Name == "" {
		return nil
	}
	p := pl.start()
	defer p.end()
	var fitting []meddledObject
	for _, o := range pl.objects(p) {
		for _, meddling := range meddlings {
			if r := pl.tried[0].find(o.owner); r != nil && o.recorded && r.kind.name == meddling.kind {
				fitting = append(fitting, meddledObject{o, meddling})
			}
		}
	}
	if len(fitting) == 0 {
		return nil
	}
	chosen := &fitting[m.after%len(fitting)]
	pl.act(chosen.do(chosen.id))
	if !pl.hasDrift(p, chosen.owner) {
		fail("a stranger's change is no drift", "%s", chosen.owner)
	}
	return chosen
}

// unmeddle checks that a deploy has neither undone nor hidden a setting that is not the template's. Then the stranger takes it back.
func (pl *player) unmeddle(m *meddledObject) {
	if m == nil || m.undo == nil {
		return
	}
	p := pl.start()
	defer p.end()
	for _, o := range pl.objects(p) {
		if o.madeBy != m.madeBy {
			continue
		}
		if o.recorded && !pl.hasDrift(p, o.owner) {
			fail("a deploy undid or hid what a stranger set", "%s", o.owner)
		}
		pl.act(m.undo(o.id))
	}
}

func (w *world) act(action awssim.Action) {
	w.note("  stranger: %s %v", action.Op, action.Params)
	check(w.cloud.Do(action))
	time.Sleep(rest)
}

func (w *world) hasDrift(p *process, id string) bool {
	drift, _, err := p.Repair.Drift(p.ctx, w.stack)
	check(err)
	for _, item := range drift.Items {
		if item.ID == id && item.Drifted() {
			return true
		}
	}
	return false
}
