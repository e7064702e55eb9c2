package events

import (
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/prop"
	"reclaim/providers/aws/wire"
)

// RuleType is the CloudFormation name of the type.
const RuleType = "AWS::Events::Rule"

// Service limits.
const (
	ruleNameMax    = 64
	targetsPerRule = 5   // the quota; AWS raises it on request
	targetsPerCall = 100 // of PutTargets and RemoveTargets
)

// defaultBus is the bus of a rule that names none.
const defaultBus = "default"

func ruleSchema() *resource.Schema {
	return &resource.Schema{
		Doc: "An EventBridge rule that calls targets on events or a schedule. Ref returns the name, or bus|name on a custom bus. " +
			"A rule on a bus of another account belongs to that account and is refused.",
		Identity: resource.Upsert,
		Check:    check,
		Key:      []string{"EventBusName", "Name"},
		RefOf:    ruleRef,
		Params:   ruleParams(),
		Outputs:  []resource.Output{{Name: "Arn", Doc: "ARN of the rule."}},
		Aliases:  []resource.Alias{{Name: "RuleName", Of: "Name"}},
		Name:     &resource.NameRule{Param: "Name", Max: ruleNameMax},
		Tags:     resource.TagList,
		Window:   10 * time.Second,
	}
}

// check refuses a rule that nothing would trigger, and a schedule that EventBridge would not take.
func check(m value.Map) []resource.Problem {
	scheduled := !wire.Empty(m["ScheduleExpression"])
	bus := wire.Name(m["EventBusName"])
	onCustomBus := bus != "" && bus != defaultBus && !strings.HasSuffix(bus, ":event-bus/"+defaultBus)
	switch {
	case wire.Empty(m["EventPattern"]) && !scheduled:
		return []resource.Problem{{
			Text: "a rule needs an EventPattern, a ScheduleExpression, or both",
			Hint: "Add one of them",
		}}
	case scheduled && onCustomBus:
		return []resource.Problem{{
			Param: "ScheduleExpression",
			Text:  "only rules on the default bus can have a schedule",
			Hint:  "Remove EventBusName",
		}}
	}
	if schedule := m.Text("ScheduleExpression"); schedule != "" {
		if why := scheduleProblem(schedule); why != "" {
			return []resource.Problem{{
				Param: "ScheduleExpression",
				Text:  why,
				Hint:  "Write it like rate(1 hour), rate(5 minutes) or cron(0 12 * * ? *)",
			}}
		}
	}
	return nil
}

func ruleParams() []resource.Field {
	return prop.All(
		prop.Text("Name", "Name of the rule, unique on its bus.").Key().Between(1, ruleNameMax).Pattern(`[\.\-_A-Za-z0-9]+`),
		prop.Text("EventBusName", "Name or ARN of a bus in this account and region.").Key().Default(defaultBus).Between(1, 1600),
		prop.Text("Description", "Description of the rule.").Default("").Max(512),
		prop.JSON("EventPattern", "Events to match. A rule needs this, a schedule, or both.").Equal(resource.JSONDoc),
		prop.Text("ScheduleExpression", "cron(…) or rate(…), on the default bus only.").Default("").Max(256).OrEmpty(),
		prop.Text("State", "Whether the rule is enabled. CloudTrail management events have their own state.").
			Default("ENABLED").OneOf("ENABLED", "DISABLED", "ENABLED_WITH_ALL_CLOUDTRAIL_MANAGEMENT_EVENTS"),
		prop.Text("RoleArn", "Role used to reach a bus in another account.").Default("").Max(1600).OrEmpty(),
		target().ListBy("Id").Shared(),
		prop.Tags(),
	)
}

// ruleRef is what CloudFormation's Ref gives.
func ruleRef(params, _ value.Map) (value.Value, bool) {
	bus := params["EventBusName"]
	name := params["Name"]
	if bus.HasUnknown() || name.Kind() != value.String {
		return value.Value{}, false
	}
	if !bus.IsSet() || bus.Reveal() == defaultBus {
		return name, true
	}
	ref := value.Of(bus.Reveal() + "|" + name.Reveal())
	return wire.Like(bus, wire.Like(name, ref)), true // it is a secret if either part is
}
