package dynamodb

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

// writes lists a table's updates in the order in which they are sent.
func (p *table) writes() []native.Write {
	update := native.Op{Name: "UpdateTable"}
	return []native.Write{
		{Op: update, Params: []string{indexes, attributes, billing, capacity, limits, warm}, Steps: p.indexSteps},
		{Op: update, Params: []string{"TableClass"}},
		{Op: update, Params: []string{encryption}},
		{Op: update, Params: []string{stream}, Steps: p.streamSteps},
		{Params: []string{kinesis}, AfterCreate: true, Steps: kinesisSteps},
		{Params: []string{timeToLive}, AfterCreate: true, Steps: ttlSteps},
		{Op: native.Op{Name: "UpdateContinuousBackups"}, Params: []string{backups}, AfterCreate: true, Steps: backupSteps},
		{
			Params:      []string{insights},
			AfterCreate: true,
			Steps: func(c resource.Change, _ []string) []native.Step {
				return []native.Step{insightsStep(current(c, insights), c.Desired[insights])}
			},
		},
		{
			Params: []string{policy},
			Steps: func(c resource.Change, _ []string) []native.Step {
				return p.policySteps(c, "Arn", "policy of the table", c.Observed.Params[policy], c.Desired[policy])
			},
		},
		{Op: update, Params: []string{protection}},
	}
}

// on reports whether the member flag of a setting is true.
func on(v value.Value, flag string) bool { return v.Get(flag).IsTrue() }

// afterCreate names the params that ask for something that CreateTable cannot do.
func afterCreate(m value.Map) []string {
	needed := map[string]bool{
		timeToLive: on(m[timeToLive], "Enabled"),
		backups:    on(m[backups], backupsOn),
		insights:   on(m[insights], "Enabled"),
		kinesis:    wire.Set(m[kinesis]),
		stream:     !wire.Empty(m[stream].Get(policy)),
		indexes:    native.First(m[indexes], func(index value.Map) bool { return on(index[insights], "Enabled") }) != nil,
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(needed)), func(name string) bool { return !needed[name] })
}

// fillCreate drops the settings that say nothing, because CreateTable refuses them.
func fillCreate(_ context.Context, m value.Map) (value.Map, error) {
	if !on(m[encryption], "SSEEnabled") {
		m = m.Without(encryption)
	}
	return withoutEmpty(native.Edit(m, policy, wire.Compact)), nil
}

// toAPI converts the three settings that the API spells differently from templates.
func toAPI(m value.Map) value.Map {
	m = native.Edit(m, encryption, func(sse value.Map) value.Map {
		if !sse["SSEEnabled"].IsTrue() {
			return value.Map{"Enabled": value.Of(false)} // DynamoDB takes nothing else with it
		}
		if !wire.Empty(sse["KMSMasterKeyId"]) { // DynamoDB refuses a key without its type.
			sse = sse.With("SSEType", value.Of("KMS"))
		}
		return native.Rename("SSEEnabled", "Enabled")(wire.Compact(sse))
	})
	m = native.Edit(m, stream, func(s value.Map) value.Map {
		return s.Without(policy).With("StreamEnabled", value.Of(s["StreamViewType"].IsSet()))
	})
	return m.With(policy, m[policy].Get("PolicyDocument"))
}

// current is a param as read, or as recorded if the read left a gap.
func current(c resource.Change, param string) value.Value {
	if _, gap := c.Observed.Gaps[value.Path(param)]; gap {
		return c.Recorded[param]
	}
	return c.Observed.Params[param]
}

// shown hides text that comes from a param with a secret in it, even if the text was read from AWS.
func shown(c resource.Change, param, text string) string {
	if c.Desired[param].HasSensitive() || c.Recorded[param].HasSensitive() {
		return "(sensitive)"
	}
	return text
}

// switchOver turns off the old value of a setting that cannot change in place, then turns on the new one. "" means off.
func switchOver(from, to string, off, on native.Step) (steps []native.Step) {
	if from != to && from != "" {
		steps = append(steps, off)
	}
	if from != to && to != "" {
		steps = append(steps, on)
	}
	return steps
}

// streamSteps replaces the stream if its view type changes, and then writes its policy.
func (p *table) streamSteps(c resource.Change, _ []string) []native.Step {
	live := c.Observed.Params[stream]
	desired := c.Desired[stream]
	from := wire.Name(live.Get("StreamViewType"))
	to := wire.Name(desired.Get("StreamViewType"))
	steps := switchOver(from, to,
		native.Step{Detail: "stream off", Members: value.Map{stream: value.OfMap(nil)}},
		native.Step{Detail: "stream of " + wire.Shown(desired.Get("StreamViewType")), Members: value.Map{stream: desired}})
	if from != to {
		live = value.Value{} // the policy goes with the old stream
	}
	return append(steps, p.policySteps(c, "StreamArn", "policy of the stream", live.Get(policy), desired.Get(policy))...)
}

// policySteps reads the output with the ARN right before the call, because an earlier step may have started a new stream.
func (p *table) policySteps(c resource.Change, output, detail string, live, desired value.Value) []native.Step {
	doc := desired.Get("PolicyDocument")
	neverHadOne := wire.Empty(doc) && wire.Empty(live)
	if neverHadOne || wire.SameDocument(doc, live.Get("PolicyDocument")) {
		return nil
	}
	op := native.Op{
		Name:    "PutResourcePolicy",
		Members: native.Texts,
		Fill: func(ctx context.Context, _ value.Map) (value.Map, error) {
			o, _, err := p.Head(ctx, c.Key)
			if err != nil {
				return nil, err
			}
			return wire.Compact(value.Map{"ResourceArn": o.Output[output], "Policy": doc}), nil
		},
	}
	if wire.Empty(doc) {
		op.Name = "DeleteResourcePolicy"
	}
	return []native.Step{{Op: op, Detail: detail}}
}

// kinesisSteps changes the precision of the Kinesis stream in place, and anything else by switching over.
func kinesisSteps(c resource.Change, _ []string) []native.Step {
	step := func(verb, detail, arn, unit string) native.Step {
		members := value.Map{"StreamArn": value.Of(arn)}
		if unit != "" {
			members[verb+"KinesisStreamingConfiguration"] = wire.Object(precision, unit)
		}
		op := native.Op{Name: verb + "KinesisStreamingDestination"}
		return native.Step{Op: op, Detail: detail + shown(c, kinesis, arn), Members: members}
	}
	live := current(c, kinesis)
	desired := c.Desired[kinesis]
	from := wire.Name(live.Get("StreamArn"))
	to := wire.Name(desired.Get("StreamArn"))
	unit := wire.Name(desired.Get(precision))
	if from == to && to != "" && unit != wire.Name(live.Get(precision)) {
		return []native.Step{step("Update", "precision of ", to, cmp.Or(unit, "MILLISECOND"))}
	}
	return switchOver(from, to, step("Disable", "no longer to ", from, ""), step("Enable", "to ", to, unit))
}

// ttlAttribute returns the attribute by which items expire, or "" if they do not.
func ttlAttribute(spec value.Value) string {
	if !on(spec, "Enabled") {
		return ""
	}
	return wire.Name(spec.Get("AttributeName"))
}

// ttlSteps never turns off what is off, which DynamoDB refuses. Turning off takes the name of the live attribute.
// There is at most one step, because validate refuses a change that needs both.
func ttlSteps(c resource.Change, _ []string) []native.Step {
	op := native.Op{Name: "UpdateTimeToLive"}
	step := func(detail, attribute string, enabled bool) native.Step {
		spec := value.Of(map[string]any{"AttributeName": attribute, "Enabled": enabled})
		return native.Step{Op: op, Detail: detail + shown(c, timeToLive, attribute), Members: value.Map{timeToLive: spec}}
	}
	from := ttlAttribute(current(c, timeToLive))
	to := ttlAttribute(c.Desired[timeToLive])
	return switchOver(from, to, step("off, by ", from, false), step("on, by ", to, true))
}

// resetting returns a desired member, or its default if the live value has to be reset.
func resetting(live, desired value.Value, member string, standard any) value.Value {
	if !wire.Set(desired.Get(member)) && wire.Set(live.Get(member)) {
		return value.Of(standard)
	}
	return desired.Get(member)
}

func backupSteps(c resource.Change, _ []string) []native.Step {
	const days = "RecoveryPeriodInDays"
	if !on(c.Desired[backups], backupsOn) {
		return []native.Step{{
			Detail:  "point in time recovery off",
			Members: value.Map{backups: wire.Object(backupsOn, false)},
		}}
	}
	spec := value.Map{
		backupsOn: value.Of(true),
		days:      resetting(c.Observed.Params[backups], c.Desired[backups], days, longestRecovery),
	}
	return []native.Step{{Detail: "point in time recovery on", Members: value.Map{backups: value.OfMap(spec)}}}
}

// insightsStep turns contributor insights on or off.
func insightsStep(live, desired value.Value) native.Step {
	const action = "ContributorInsightsAction"
	op := native.Op{Name: "UpdateContributorInsights"}
	if !on(desired, "Enabled") {
		return native.Step{Op: op, Detail: "contributor insights off", Members: value.Map{action: value.Of("DISABLE")}}
	}
	members := value.Map{action: value.Of("ENABLE"), "ContributorInsightsMode": resetting(live, desired, "Mode", allKeys)}
	return native.Step{Op: op, Detail: "contributor insights on", Members: members}
}
