package ec2

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

// EC2 gives a new security group a rule that allows all outbound traffic, and a second one for IPv6 if its VPC has such addresses.
// They go with the group's first own outbound rule, inline or standalone, and CloudFormation does not bring them back with its last.
// Source: CloudFormation's reference of AWS::EC2::SecurityGroup. The CDK relies on it: a group that is to allow nothing gets one rule
// that no packet matches, for 255.255.255.255/32.
//
// A group that may be in use gets its first rule before the default rules are revoked, so that a refused rule cuts no
// traffic. The engine records that the revoke is owed; see resource.SideEffect.MayFollow. A new group, and a rule that
// EC2 would refuse beside a default one, have the revoke first, so that a kill in between leaves the group closed.
// Only a group that was in use gets its default rules back, before its last rule is revoked; see resource.Work.Restore.

const defaultRule = "the default rule"

// allowsAll reports whether an outbound rule allows the same traffic as a default one.
func allowsAll(rule value.Map) bool {
	t := egress.trafficOf(rule)
	toAnywhere := t.peer == "0.0.0.0/0" || t.peer == "::/0"
	return t.protocol == allProtocols && toAnywhere
}

// looksLikeDefault reports whether an outbound rule has the settings of a default one.
func looksLikeDefault(rule value.Map) bool { return allowsAll(rule) && wire.Empty(rule["Description"]) }

// defaultsAmong returns a group's default rules. Beside any other outbound rule, one that allows everything is somebody's choice,
// unless its revoke is owed.
func defaultsAmong(outbound []value.Map, isOwed bool) []value.Map {
	defaults := lists.Filter(outbound, looksLikeDefault)
	if len(defaults) < len(outbound) && !isOwed {
		return nil
	}
	return defaults
}

// outboundRules reads a group's outbound rules. It sets apart the standalone ones that only their tags tell from a default rule.
// The read may show no rule at all while the group is new (S12).
func outboundRules(ctx context.Context, c *api.Client, group string) (lookAlikes, others []value.Map, err error) {
	rules, err := native.Types[egressType].Open(c).(*ruleProvider).list(ctx, filter("group-id", group))
	for _, o := range rules {
		if len(o.Owner) > 0 && looksLikeDefault(o.Params) {
			lookAlikes = append(lookAlikes, o.Params)
		} else {
			others = append(others, o.Params.With("Id", o.Output["Id"]))
		}
	}
	return lookAlikes, others, err
}

// revokeDefaults revokes default rules of a group, if they are still there. It names a rule by its ID where a read gave one,
// because that read may be late, and a standalone rule may allow the same traffic by now.
func revokeDefaults(ctx context.Context, c *api.Client, group string, defaults []value.Map) error {
	for _, rule := range defaults {
		named := egress.permissionsFor(rule)
		if id := rule["Id"]; id.IsSet() {
			named = value.Map{standaloneRules.id: value.ListOf(id)}
		}
		_, _, err := c.Call(ctx, api.Request{Operation: egress.revoke().Name, Members: named.With("GroupId", value.Of(group))})
		gone := refusedWith(err, missingRule) || refusedWith(err, missingRuleID)
		if err != nil && !gone {
			return err
		}
	}
	return nil
}

// revokeForInlineRules is the call that takes the default rules out of a group that gets its first inline rules.
func revokeForInlineRules(c *api.Client, group string, defaults []value.Map) resource.Call {
	run := func(ctx context.Context) error {
		lookAlikes, _, err := outboundRules(ctx, c, group)
		if err != nil && !resource.Is(err, resource.AccessDenied) { // a caller who may not read rules manages no standalone ones
			return err
		}
		isStandalone := func(rule value.Map) bool { return egress.find(lookAlikes, rule) != nil }
		return revokeDefaults(ctx, c, group, slices.DeleteFunc(slices.Clone(defaults), isStandalone))
	}
	return resource.Call{Name: egress.revoke().Name, Detail: defaultRule, Params: []string{egress.param()}, Run: run}
}

// restoreDefaults is the call that gives a group the default rules for some address ranges again.
func restoreDefaults(c *api.Client, group string, ranges []string) resource.Call {
	run := func(ctx context.Context) error {
		for _, anywhere := range ranges {
			members := egress.permissionsFor(defaultRuleFor(anywhere)).With("GroupId", value.Of(group))
			_, _, err := c.Call(ctx, api.Request{Operation: egress.authorize().Name, Members: members})
			if err != nil && !refusedWith(err, duplicateRule) {
				return err
			}
		}
		return nil
	}
	return resource.Call{Name: egress.authorize().Name, Detail: defaultRule, Run: run}
}

// defaultRuleFor returns the default rule with the address range 0.0.0.0/0 or ::/0.
func defaultRuleFor(anywhere string) value.Map {
	property := "CidrIp"
	if strings.Contains(anywhere, ":") {
		property = "CidrIpv6"
	}
	return value.Map{"IpProtocol": value.Of(allProtocols), property: value.Of(anywhere)}
}

// restoring is the effect of removing a group's last outbound rule. declare returns a rule as the resource's params.
func restoring(w resource.Work, group value.Value, with resource.Occasion, declare func(rule value.Map) value.Map) []resource.SideEffect {
	rules := lists.Map(lists.Map(w.Restore, defaultRuleFor), declare)
	return []resource.SideEffect{{With: with, Does: words.RestoresDefaultEgress.With(groupName(group)).String(), Restores: rules}}
}

// Unmake implements resource.Provider.
func (p *ruleProvider) Unmake(d resource.Delete, o *resource.Observation) ([]resource.Call, error) {
	calls, err := p.provider.Unmake(d, o)
	if err != nil || o == nil || len(d.Restore) == 0 {
		return calls, err
	}
	return append(calls, restoreDefaults(p.Client, o.Params.Text("GroupId"), d.Restore)), nil
}

// revokeForStandaloneRule takes the default rules out of a group whose first rule is a standalone one.
func revokeForStandaloneRule(ctx context.Context, c *api.Client, group string, isOwed bool) error {
	rules, err := otherRules(ctx, c, group)
	if err != nil {
		return err
	}
	return revokeDefaults(ctx, c, group, defaultsAmong(rules, isOwed))
}

// Sync implements resource.Provider. It ends with the revoke that the rule's create has left owed.
func (p *ruleProvider) Sync(c resource.Change) ([]resource.Call, error) {
	calls, err := p.provider.Sync(c)
	if err != nil || !c.Owed || c.Spare {
		return calls, err
	}
	run := func(ctx context.Context) error {
		return revokeForStandaloneRule(ctx, p.Client, c.Observed.Params.Text("GroupId"), true)
	}
	return append(calls, resource.Call{Name: egress.revoke().Name, Detail: defaultRule, Run: run}), nil
}

// otherRules reads a group's outbound rules, without the standalone ones that look like a default rule.
func otherRules(ctx context.Context, c *api.Client, group string) ([]value.Map, error) {
	lookAlikes, others, err := outboundRules(ctx, c, group)
	if err != nil {
		return nil, err
	}
	if len(lookAlikes)+len(others) == 0 { // The list may be late. The group's own read shows its rules whenever it shows the group.
		described, err := groups.fetch(ctx, c, value.Map{groups.id: value.Of(group)})
		if err != nil {
			return nil, err
		}
		others = objects(value.ListOf(egress.rulesIn(described)...))
	}
	return others, nil
}

// SideEffects implements resource.SideEffecter.
func (p *groupProvider) SideEffects(ctx context.Context, w resource.Work) (effects []resource.SideEffect) {
	if len(w.Restore) > 0 {
		inline := func(rule value.Map) value.Map { return value.Map{egress.param(): value.ListOf(value.OfMap(rule))} }
		return restoring(w, value.Of(w.Observed.Key["Id"]), resource.WithUpdate, inline)
	}
	wanted := w.Desired[egress.param()]
	if wire.Empty(wanted) {
		return nil
	}
	isWanted := func(rule value.Map) bool { return egress.find(objects(wanted), rule) != nil }
	if !isWanted(value.Map{"IpProtocol": value.Of(allProtocols), "CidrIp": value.Of("0.0.0.0/0")}) {
		effects = append(effects, resource.SideEffect{With: resource.WithCreate, Routine: true, Does: revoking(value.Value{}, nil).Does})
	}
	if w.Observed == nil {
		return effects
	}
	group := w.Observed.Key["Id"]
	change := resource.Change{Desired: w.Desired, Recorded: w.Recorded, Observed: w.Observed, Write: []string{egress.param()}, Owed: w.IsOwed(group)}
	defaults := slices.DeleteFunc(unwantedDefaults(change), isWanted)
	if len(defaults) == 0 {
		return effects
	}
	lookAlikes, others, _ := outboundRules(ctx, p.Client, group) // The call reads them again, and reports a failure.
	isStandalone := func(rule value.Map) bool { return egress.find(lookAlikes, rule) != nil }
	defaults = slices.DeleteFunc(defaults, isStandalone)
	if len(defaults) == 0 {
		return effects
	}
	update := revoking(value.Of(group), lists.Filter(others, looksLikeDefault))
	update.With = resource.WithUpdate
	update.MayFollow = group
	update = undoable(update, defaults)
	if !change.Owed {
		update.Param = egress.param()
	}
	update.AsDeclared = value.Map{egress.param(): value.ListOf(lists.Map(defaults, value.OfMap)...)}
	return append(effects, update)
}

// SideEffects implements resource.SideEffecter.
func (p *ruleProvider) SideEffects(ctx context.Context, w resource.Work) []resource.SideEffect {
	if len(w.Restore) > 0 {
		group := w.Observed.Params["GroupId"]
		return restoring(w, group, resource.WithDelete, func(rule value.Map) value.Map { return rule.With("GroupId", group) })
	}
	group := w.Desired["GroupId"]
	isInGroup := w.Observed != nil && wire.Name(group) == w.Observed.Params.Text("GroupId")
	if !p.outbound() || wire.Empty(group) {
		return nil
	}
	if isInGroup && (allowsAll(w.Desired) || !w.IsOwed(wire.Name(group))) {
		return nil
	}
	host := &resource.Host{Object: resource.Object{Type: groupType, Name: group}, Unless: egress.param(),
		Otherwise: words.DefaultEgressOpen.With(groupName(group)).String()}
	var defaults []value.Map
	if known(group) {
		rules, err := otherRules(ctx, p.Client, wire.Name(group))
		defaults = defaultsAmong(rules, w.IsOwed(wire.Name(group))) // Asked after the read, because the debt is recorded before its rule exists.
		if err == nil && len(defaults) == 0 {
			return nil
		}
		host.Key = resource.Key{"Id": wire.Name(group)}
		host.Defeats = len(defaults) > 0 && !allowsAll(w.Desired)
		host.Within = vpcOfDefaultGroup(ctx, p.Client, group)
	}
	effect := revoking(group, defaults)
	effect.On = host
	if len(defaults) > 0 {
		effect.AsDeclared = defaults[0].With("GroupId", group)
		effect = undoable(effect, defaults)
	}
	if known(group) && !allowsAll(w.Desired) {
		effect.MayFollow = wire.Name(group)
	}
	if !isInGroup {
		return []resource.SideEffect{effect}
	}
	owed := effect
	owed.With = resource.WithUpdate
	return []resource.SideEffect{effect, owed} // The rule may yet be replaced.
}

// revoking is the effect of a create on a group's default rules. A standalone rule that Cloud Control made has no tags,
// so only its record tells it from one of those.
func revoking(group value.Value, defaults []value.Map) resource.SideEffect {
	effect := resource.SideEffect{With: resource.WithCreate, Does: words.RevokesDefaultEgress.With(groupName(group)).String(),
		Stays: words.DefaultEgressGone.With(groupName(group)).String()}
	for _, rule := range defaults {
		if id := rule.Text("Id"); id != "" {
			effect.Removes = append(effect.Removes, resource.Object{Type: egressType, Key: resource.Key{"Id": id}})
		}
	}
	return effect
}

// undoable adds to a revoke what it takes to restore the default rules.
func undoable(effect resource.SideEffect, defaults []value.Map) resource.SideEffect {
	effect.Revokes = lists.Map(defaults, func(rule value.Map) string { return egress.trafficOf(rule).peer })
	effect.Stays = ""
	return effect
}

// groupName names a group in a sentence.
func groupName(id value.Value) string {
	if !known(id) || id.Sensitive() {
		return words.ItsGroup.With().String()
	}
	return wire.Name(id)
}

// vpcOfDefaultGroup returns the VPC with which a group came. It is nil for any other group, and if the group cannot be read.
func vpcOfDefaultGroup(ctx context.Context, c *api.Client, group value.Value) *resource.Object {
	described, err := groups.fetch(ctx, c, value.Map{groups.id: group})
	if err != nil || described.Text("GroupName") != "default" {
		return nil
	}
	return &resource.Object{Type: "AWS::EC2::VPC", Key: resource.Key{"VpcId": described.Text("VpcId")}}
}
