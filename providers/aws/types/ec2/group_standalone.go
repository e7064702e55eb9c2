package ec2

import (
	"context"
	"slices"
	"strconv"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

const (
	ingressType = "AWS::EC2::SecurityGroupIngress"
	egressType  = "AWS::EC2::SecurityGroupEgress"
)

func init() {
	define(ingressType, ingress.ruleSchema, ingress.newRule)
	define(egressType, egress.ruleSchema, egress.newRule)
}

var standaloneRules = noun{describe: "DescribeSecurityGroupRules", set: "securityGroupRuleSet", id: "SecurityGroupRuleId", key: "Id",
	tagAs: "security-group-rule"}

// ruleSchema has no Tags property, like CloudFormation's types. EC2 takes tags all the same, so a rule carries our ownership tags.
func (d direction) ruleSchema(s *resource.Schema) {
	s.Doc = "One inbound rule of a security group."
	if d.outbound() {
		s.Doc = "One outbound rule of a security group. If it is the group's first, the default rule that allows all traffic goes. " +
			"A group that no stack of the store has keeps that rule."
		// Otherwise one create could take a rule that another has just added for a default one.
		s.Serial = resource.Serial{Of: groupType, By: []string{"GroupId"}}
	}
	s.Tags = resource.TagList
	s.Check = d.checkRule
	// CloudFormation's handler forgives EC2's refusal of an equal rule, and the CDK writes such pairs.
	s.Sharing = &resource.Sharing{Same: d.sameTraffic, Remarks: []string{"Description"},
		Yields: func(rule value.Map) bool { return d.outbound() && looksLikeDefault(rule) }}
}

// sameTraffic reports whether two rules are known to allow the same traffic.
func (d direction) sameTraffic(a, b value.Map) bool {
	readable := func(rule value.Map) bool {
		hidden := func(name string) bool { return !rule[name].IsNil() && !known(rule[name]) }
		return !slices.ContainsFunc([]string{"IpProtocol", "FromPort", "ToPort"}, hidden) && d.trafficOf(rule).peer != ""
	}
	return readable(a) && readable(b) && d.trafficOf(a) == d.trafficOf(b)
}

func (d direction) checkRule(params value.Map) (problems []resource.Problem) {
	switch peers := d.peersOf(params); {
	case len(peers) == 0 && !d.byName(params):
		problems = append(problems, resource.Problem{Text: "the rule specifies no range, group or prefix list", Hint: d.peerHint()})
	case len(peers) > 1 && !value.OfMap(params).HasUnknown():
		problems = append(problems, resource.Problem{Param: peers[1].property,
			Text: "a rule cannot have both " + peers[0].property + " and " + peers[1].property, Hint: "make one rule for each"})
	}
	if wire.Empty(params["GroupId"]) && wire.Empty(params["GroupName"]) {
		problems = append(problems, resource.Problem{Text: "the rule does not specify its security group", Hint: "set GroupId"})
	}
	return problems
}

type ruleProvider struct {
	*provider
	direction
}

func (d direction) newRule(c *api.Client, s *resource.Schema) resource.Provider {
	create := d.authorize()
	create.Members = d.createMembers
	create.Pick = func(answer, _ value.Map) value.Map { return first(answer[standaloneRules.set]) }
	revoke := d.revoke()
	revoke.By = "GroupId"
	revoke.Members = func(m value.Map) value.Map { return m.With(standaloneRules.id, value.ListOf(m[standaloneRules.id])) }
	describe := d.describe()
	describe.By = "GroupId"
	describe.Members = func(m value.Map) value.Map { return m.Without(standaloneRules.id) }
	table := standaloneRules.complete(native.Type{
		Create: create, Delete: revoke, Normalize: canonicalRule, FromAPI: d.ruleFromAPI,
		Writes: []native.Write{{Op: describe, Params: []string{"Description"}, Steps: d.descriptionSteps}},
	})
	table.Read.Then = d.onlyOwnRules
	table.List.Then = d.onlyOwnRules
	p := &ruleProvider{newProvider(c, s, table), d}
	if !d.outbound() {
		p.ReadMore = p.readGroupNames
	}
	return p
}

func (d direction) createMembers(m value.Map) value.Map {
	members := d.permissionsFor(m).With("Tags", m["Tags"])
	if wire.Empty(m["GroupId"]) {
		return members.With("GroupName", m["GroupName"])
	}
	return members.With("GroupId", m["GroupId"])
}

// descriptionSteps names the rule as it was read, which has the ID of a source that the template gives by name.
func (d direction) descriptionSteps(c resource.Change, _ []string) []native.Step {
	return []native.Step{{Detail: "Description", Members: d.permissionsFor(c.Observed.Params.With("Description", c.Desired["Description"]))}}
}

// onlyOwnRules drops the rules of the other direction from a response, since one operation describes both.
func (d direction) onlyOwnRules(_ context.Context, answer value.Map) (value.Map, error) {
	if !wire.Set(answer[standaloneRules.set]) {
		return answer, nil
	}
	own := slices.DeleteFunc(slices.Clone(api.Items(answer[standaloneRules.set])), func(rule value.Value) bool {
		return rule.Fields().Text("isEgress") == strconv.FormatBool(!d.outbound())
	})
	return answer.With(standaloneRules.set, value.ListOf(own...)), nil
}

func (d direction) ruleFromAPI(described value.Map) value.Map {
	rule := described.With(sourceOwner, native.Get(described, "ReferencedGroupInfo.UserId"))
	for _, p := range d.peers {
		rule = rule.With(p.property, native.Get(described, p.described))
	}
	return wire.Compact(rule)
}

// readGroupNames adds the names of an inbound rule's two groups, which are attributes of its type. That of another account's stays unset.
func (p *ruleProvider) readGroupNames(ctx context.Context, o *resource.Observation, _ value.Map) error {
	idOf := map[string]string{"GroupName": o.Params.Text("GroupId"), sourceName: o.Params.Text("SourceSecurityGroupId")}
	ids := slices.DeleteFunc([]string{idOf["GroupName"], idOf[sourceName]}, func(id string) bool { return id == "" })
	describe := native.Op{Name: groups.describe, Items: groups.set, Next: "nextToken"}
	answer, err := p.All(ctx, describe, filtered(filter("group-id", slices.Compact(ids)...)))
	for param, id := range idOf {
		if id == "" {
			continue
		}
		if err != nil {
			if err := session.Gap(o, value.Path(param), err); err != nil {
				return err
			}
			continue
		}
		if group := native.First(answer[groups.set], func(group value.Map) bool { return group.Text("groupId") == id }); group != nil {
			o.Params[param] = group["groupName"]
			o.Output[param] = group["groupName"]
		}
	}
	return nil
}

// Create implements resource.Provider. A group's first outbound rule takes the place of the default ones.
// Unless that is left to Sync, it is a second changing call, but one that any retry may repeat.
func (p *ruleProvider) Create(ctx context.Context, c resource.Create) (resource.Created, error) {
	if err := wire.Whole(p.Schema().Create, c.Params); err != nil {
		return resource.Created{}, err
	}
	if p.outbound() && !c.Spare && !c.Owed {
		if err := revokeForStandaloneRule(ctx, p.Client, wire.Name(c.Params["GroupId"]), false); err != nil {
			refusal := *session.Typed(err)
			refusal.Executed = resource.No         // whatever became of that call, the rule was not sent
			if refusal.Kind == resource.NotFound { // The group may not be visible yet (S14).
				refusal.Kind = resource.NotReady
			}
			return resource.Created{}, &refusal
		}
	}
	return p.provider.Create(ctx, c)
}

// Find implements resource.Finder. It also lists the rule that allows the same traffic, because of which EC2 would refuse a create.
func (p *ruleProvider) Find(ctx context.Context, q resource.Query) ([]resource.Candidate, error) {
	if q.Part != "" {
		return p.findByPart(ctx, q.Part)
	}
	name, text := searchFilter(q)
	if text == "" {
		return nil, nil
	}
	fresh := false
	rules, err := resource.Recall(q.Memo, p.Schema().Type+" "+name+" "+text, func() ([]*resource.Observation, error) {
		fresh = true
		return p.list(ctx, filter(name, text))
	})
	if err != nil {
		return nil, err
	}
	var found []resource.Candidate
	for _, entry := range rules {
		c := resource.Candidate{ByName: name == "group-id" && p.sameTraffic(entry.Params, q.Like)}
		c.ByNonce, c.ByTags = session.Match(q, entry.Owner)
		if !c.ByNonce && !c.ByTags && !c.ByName {
			continue
		}
		o, err := p.Read(ctx, entry.Key)
		if session.Gone(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		c.Observation = *o
		found = append(found, c)
	}
	if !fresh {
		return found, &resource.PartialSearch{}
	}
	return found, nil
}

// searchFilter chooses the narrowest list that has what a query seeks. Rules cannot be filtered by the mere key of a tag.
func searchFilter(q resource.Query) (name, text string) {
	switch {
	case q.Like.Text("GroupId") != "":
		return "group-id", q.Like.Text("GroupId")
	case q.Stack != "":
		return "tag:" + resource.TagStack, q.Stack
	}
	return "tag:" + resource.TagNonce, q.Nonce
}
