// Package events provides AWS::Events::Rule.
//
// A successful call proves little in EventBridge. PutRule overwrites an existing rule and keeps its tags, so only a read shows whose
// rule it is (S9). PutTargets reports failed entries with status 200. Deleting a missing rule succeeds.
package events

import (
	"context"
	"slices"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

var service = api.Service{
	ID:     "EventBridge",
	Host:   "events",
	Speaks: api.JSON("1.1", "AWSEvents"),
	Codes: map[string]resource.Kind{
		"ResourceNotFoundException":       resource.NotFound, // also for a missing bus, which has no rules
		"ConcurrentModificationException": resource.Busy,
		"ManagedRuleException":            resource.Rejected,
	},
}

// settings are the params of PutRule. It resets each one that it is not given.
var settings = []string{"Description", "EventPattern", "ScheduleExpression", "State", "RoleArn"}

func init() { native.Define(RuleType, service, ruleSchema, newRule) }

type rule struct{ *native.Provider }

func newRule(c *api.Client, s *resource.Schema) resource.Provider {
	p := &rule{}
	put := native.Op{
		Name: "PutRule",
		Fill: func(_ context.Context, params value.Map) (value.Map, error) { return wire.Compact(params), nil },
		Pick: func(answer, sent value.Map) value.Map {
			return value.Map{"Name": sent["Name"], "Arn": answer["RuleArn"]}
		},
	}
	p.Provider = native.New(c, s, native.Type{
		Renames: targetRenames,
		Create:  put,
		Read:    native.Op{Name: "DescribeRule"},
		List:    native.Op{Name: "ListRules", Items: "Rules"},
		Delete:  native.Op{Name: "DeleteRule"},
		Parts:   []native.Part{{Op: listTargets, Params: []string{"Targets"}}},
		Writes: []native.Write{
			{Op: put, Params: settings, Steps: settingSteps},
			{Op: p.targetOp("PutTargets", "Targets"), Params: []string{"Targets"}, AfterCreate: true, Steps: p.targetSteps},
		},
		Tags: native.Tags{
			List:    true,
			Address: native.ARNAs("ResourceARN"),
			Read:    native.Op{Name: "ListTagsForResource", Items: "Tags"},
			Add:     native.Op{Name: "TagResource"},
			Remove:  native.Op{Name: "UntagResource"},
		},
		FromAPI:  func(m value.Map) value.Map { return m.Without("EventBusName") }, // it may be an ARN; the key has the name
		Within:   []string{"EventBusName"},
		Parents:  p.buses,
		Required: []string{"Arn"},
		Adjust:   checkPattern,
		ReadMore: markManaged,
		Validate: validate,
		Matches:  p.matches,
		InUse:    p.nameTargets,
	})
	return p
}

// Expand implements resource.Expander. It reduces the bus to its name, so that one rule has one key.
func (p *rule) Expand(ctx context.Context, params value.Map) (value.Map, error) {
	const op = "expand EventBusName"
	bus := params["EventBusName"]
	if wire.Empty(bus) {
		return params.With("EventBusName", value.Of(defaultBus)), nil
	}
	id, err := arn.Parse(wire.Name(bus))
	if err != nil { // a name, or not known yet
		return params, nil
	}
	name, ok := strings.CutPrefix(id.Resource, "event-bus/")
	if !ok || name == "" || id.Service != "events" {
		return nil, native.Rejected(op, "it is an ARN, but not of an event bus (arn:aws:events:REGION:ACCOUNT:event-bus/NAME)")
	}
	here, err := p.Client.Session.Verify(ctx)
	if err != nil {
		return nil, err
	}
	if id.AccountID != here.Account || id.Region != here.Region || id.Partition != here.Partition {
		return nil, native.Rejected(op, "the bus is in "+id.AccountID+"/"+id.Region+"; deploy its rules there, or use it as a target")
	}
	return params.With("EventBusName", wire.Like(bus, value.Of(name))), nil
}

// buses returns a key for each event bus, so that a search covers them all.
func (p *rule) buses(ctx context.Context) (keys []resource.Key, err error) {
	answer, err := p.All(ctx, native.Op{Name: "ListEventBuses", Items: "EventBuses"}, nil)
	for _, bus := range answer["EventBuses"].Items() {
		keys = append(keys, resource.Key{"EventBusName": bus.Fields().Text("Name")})
	}
	return keys, err
}

// checkPattern turns an event pattern that is no JSON into a gap, and an empty one into none.
func checkPattern(o *resource.Observation, _ value.Map) {
	if pattern := o.Params["EventPattern"]; pattern.Kind() == value.String {
		delete(o.Params, "EventPattern")
		if !wire.Empty(pattern) {
			o.Gaps["EventPattern"] = resource.Gap{Kind: resource.GapUndecodable, Reason: "not a JSON document"}
		}
	}
}

// markManaged lists the service that manages a rule among its ownership tags, so that the rule counts as foreign.
func markManaged(_ context.Context, o *resource.Observation, answer value.Map) error {
	if by := answer.Text("ManagedBy"); by != "" && o.Owner != nil {
		o.Owner["aws:events:managed-by"] = by
	}
	return nil
}

// stateOperation names the call that makes the change without PutRule, if there is one.
func stateOperation(c resource.Change) string {
	if slices.ContainsFunc(settings, func(name string) bool { return name != "State" && slices.Contains(c.Write, name) }) {
		return ""
	}
	switch wire.Name(c.Desired["State"]) {
	case "", "ENABLED":
		return "EnableRule"
	case "DISABLED":
		return "DisableRule"
	}
	return ""
}

// validate refuses a PutRule that would reset a setting that could not be read (S30).
func validate(c resource.Change) error {
	written := func(name string) bool { return slices.Contains(c.Write, name) }
	puts := slices.ContainsFunc(settings, written) && stateOperation(c) == ""
	for _, name := range settings {
		if _, gap := c.Observed.Gaps[value.Path(name)]; gap && puts && !written(name) {
			return native.Rejected("PutRule", name+" could not be read, and an update would remove it; nothing was sent")
		}
	}
	return nil
}

// settingSteps sends each unchanged setting exactly as it was read (S27). A blocked one therefore stops the call (S30).
func settingSteps(c resource.Change, changed []string) []native.Step {
	if name := stateOperation(c); name != "" {
		return []native.Step{{Op: native.Op{Name: name}}}
	}
	members := native.Join(wire.Pick(c.Observed.Params, settings), wire.Pick(c.Desired, changed))
	return []native.Step{{Detail: strings.Join(changed, ", "), Params: settings, Members: members}}
}

// matches identifies an adopted rule by its recorded settings and tags (S20). Our targets are already removed by then.
func (p *rule) matches(recorded value.Map, o *resource.Observation) bool {
	// Every rule has a pattern or a schedule, so a record with neither says too little.
	saysTooLittle := wire.Empty(recorded["EventPattern"]) && wire.Empty(recorded["ScheduleExpression"])
	if saysTooLittle || o.Owner == nil {
		return false
	}
	for _, name := range settings {
		if recorded[name].HasHash() || !same(p.Schema().Param(name), recorded[name], o.Params[name]) {
			return false
		}
	}
	missing, _ := wire.TagChange(wire.Tags(recorded["Tags"]), nil, wire.Tags(o.Params["Tags"]))
	return len(missing) == 0
}
