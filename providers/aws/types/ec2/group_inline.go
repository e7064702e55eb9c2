package ec2

import (
	"fmt"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

// This file compares and writes the two lists of a group's inline rules.

// usualRuleQuota is how many rules a group may have in each direction, unless AWS has raised that. Source: "Amazon VPC quotas".
const usualRuleQuota = 60

// canonicalList spells a list as a read does: one rule for each peer, and none twice.
func (d direction) canonicalList(params value.Map) value.Map {
	list := params[d.param()]
	if list.Kind() != value.List || len(list.Items()) == 0 {
		return params
	}
	var items []value.Value
	var seen []value.Map
	for _, item := range list.Items() {
		if item.Kind() != value.Object {
			items = append(items, item)
			continue
		}
		for _, rule := range d.split(canonicalRule(item.Fields())) {
			v := wire.Like(item, value.OfMap(rule))
			comparable := !v.HasUnknown() && !v.HasHash()
			if comparable && d.find(seen, rule) != nil {
				continue
			}
			if comparable {
				seen = append(seen, rule)
			}
			items = append(items, v)
		}
	}
	return params.With(d.param(), wire.Like(list, value.ListOf(items...)))
}

// split returns one rule for each peer of a rule, and none for a rule without any.
func (d direction) split(rule value.Map) (rules []value.Map) {
	if d.byName(rule) {
		return []value.Map{rule}
	}
	peers := d.peersOf(rule)
	for _, kept := range peers {
		one := rule
		for _, other := range peers {
			if other != kept {
				one = one.Without(other.property)
			}
		}
		rules = append(rules, one)
	}
	return rules
}

// checkList warns of the rules that split leaves out.
func (d direction) checkList(params value.Map) (problems []resource.Problem) {
	for i, item := range params[d.param()].Items() {
		if item.Kind() == value.Object && len(d.split(item.Fields())) == 0 {
			problems = append(problems, resource.Problem{Param: d.param(), Warning: true,
				Text: fmt.Sprintf("rule %d of %s specifies no range, group or prefix list, so it allows nothing and is left out", i+1, d.param()),
				Hint: d.peerHint()})
		}
	}
	return problems
}

func (d direction) peerHint() string {
	return fmt.Sprintf("set one of %s, %s, %s and %s", d.peers[0].property, d.peers[1].property, d.peers[2].property, d.peers[3].property)
}

func (d direction) write() native.Write {
	return native.Write{Op: d.authorize(), Others: []native.Op{d.revoke(), d.describe()}, Params: []string{d.param()}, AfterCreate: true, Steps: d.steps}
}

// steps adds rules before it revokes others, so that a changed rule drops no traffic. A group that would be too full swaps them in batches.
// It revokes only what is recorded as ours, so standalone rules and those of others stay (S26).
func (d direction) steps(c resource.Change, _ []string) []native.Step {
	wanted := objects(c.Desired[d.param()])
	recorded := objects(c.Recorded[d.param()])
	present := objects(c.Observed.Params[d.param()])
	var add, describe, revoke []value.Map
	for _, rule := range wanted {
		switch now := d.find(present, rule); {
		case now == nil:
			add = append(add, rule)
		case d.changesDescription(rule, now, recorded):
			describe = append(describe, rule)
		}
	}
	for _, rule := range recorded {
		mayBeThere := (d.byName(rule) && known(rule[sourceName])) || d.find(present, rule) != nil
		if mayBeThere && d.find(wanted, rule) == nil && d.find(revoke, rule) == nil {
			revoke = append(revoke, rule.Without("Description"))
		}
	}
	restoring := d.restore(c, wanted, revoke)
	early, add, revoke := d.makeRoom(c, len(present), add, revoke)
	adding := d.batch(c, d.authorize(), add, duplicateRule)
	describing := d.batch(c, d.describe(), append(describe, d.redescribedByName(wanted, recorded)...), missingRule)
	return slices.Concat(early, adding, describing, d.batch(c, d.revoke(), revoke, missingRule), restoring)
}

// makeRoom swaps rules in their order until the remaining new ones fit beside the count present ones, and returns what
// is left to do. Each batch adds as many rules as there is room for, and then revokes as many. Only a full group has a gap.
func (d direction) makeRoom(c resource.Change, count int, add, revoke []value.Map) (steps []native.Step, restToAdd, restToRevoke []value.Map) {
	quota := max(usualRuleQuota, count) // A group with more rules has a raised quota.
	for count+len(add) > quota && len(add) > 0 && len(revoke) > 0 {
		adds := quota - count
		revokes := min(max(adds, 1), len(revoke))
		steps = append(steps, d.batch(c, d.authorize(), add[:adds], duplicateRule)...)
		steps = append(steps, d.batch(c, d.revoke(), revoke[:revokes], missingRule)...)
		add = add[adds:]
		revoke = revoke[revokes:]
		count += adds - revokes
	}
	return steps, add, revoke
}

// restore adds again the wanted rules that a revoke may have hit. Nothing tells whether a source's name and a source's ID
// mean the same group, so a template that goes from one to the other may revoke the very rule that it wants.
func (d direction) restore(c resource.Change, wanted, revoked []value.Map) (steps []native.Step) {
	authorize := d.authorize()
	authorize.None = []string{duplicateRule}
	for _, rule := range wanted {
		if slices.ContainsFunc(revoked, func(other value.Map) bool { return d.mayBeSame(rule, other) }) {
			steps = append(steps, d.batch(c, authorize, []value.Map{rule}, duplicateRule)...)
		}
	}
	return steps
}

// mayBeSame reports whether two rules open the same ports to source groups of which at least one is given by its name.
func (d direction) mayBeSame(a, b value.Map) bool {
	fromGroup := func(rule value.Map) bool { return d.byName(rule) || !wire.Empty(rule["SourceSecurityGroupId"]) }
	ports := func(rule value.Map) traffic {
		t := d.trafficOf(rule)
		t.peer = ""
		return t
	}
	oneIsNamed := d.byName(a) || d.byName(b)
	bothFromGroups := fromGroup(a) && fromGroup(b)
	return oneIsNamed && bothFromGroups && ports(a) == ports(b)
}

// changesDescription reports whether a rule needs another description. One that the template never set is somebody else's, and stays.
func (d direction) changesDescription(wanted, present value.Map, recorded []value.Map) bool {
	if wire.Name(wanted["Description"]) == wire.Name(present["Description"]) {
		return false
	}
	return !wire.Empty(wanted["Description"]) || slices.ContainsFunc(recorded, func(rule value.Map) bool {
		return d.trafficOf(rule) == d.trafficOf(wanted) && !wire.Empty(rule["Description"])
	})
}

// redescribedByName returns the rules with another description than before, among those that no read can be matched with.
func (d direction) redescribedByName(wanted, recorded []value.Map) []value.Map {
	return slices.DeleteFunc(slices.Clone(wanted), func(rule value.Map) bool {
		before := d.find(recorded, rule)
		return !d.byName(rule) || before == nil || !d.changesDescription(rule, before, recorded)
	})
}

// batch sends rules in one call. No read tells whether a rule with a named source is there, so each of those has a call of its own.
// needless is the error code by which EC2 says that such a call had nothing to do. It counts as a success.
func (d direction) batch(c resource.Change, op native.Op, rules []value.Map, needless string) (steps []native.Step) {
	step := func(op native.Op, rules ...value.Map) native.Step {
		return native.Step{Op: op, Detail: words.Plural(len(rules), "rule", "rules"),
			Members: d.permissionsFor(rules...).With("GroupId", value.Of(c.Key["Id"]))}
	}
	if together := slices.DeleteFunc(slices.Clone(rules), d.byName); len(together) > 0 {
		steps = append(steps, step(op, together...))
	}
	op.None = []string{needless}
	for _, rule := range rules {
		if d.byName(rule) {
			steps = append(steps, step(op, rule))
		}
	}
	return steps
}
