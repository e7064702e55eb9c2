package ec2

import (
	"context"
	"crypto/sha256"
	"encoding/base32"
	"errors"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

const groupType = "AWS::EC2::SecurityGroup"

func init() { define(groupType, groupSchema, newGroup) }

var groups = noun{describe: "DescribeSecurityGroups", set: "securityGroupInfo", id: "GroupId", key: "Id", tagAs: "security-group"}

const (
	duplicateRule = "InvalidPermission.Duplicate"
	missingRule   = "InvalidPermission.NotFound"
	missingRuleID = "InvalidSecurityGroupRuleId.NotFound"
)

func groupSchema(s *resource.Schema) {
	s.Doc = "A security group with its inline rules. Rules that others add are kept, standalone ones too. " +
		"The default rule that allows all outbound traffic goes with the first own outbound rule."
	s.SharesWith = []string{ingressType, egressType}
	s.RefusesRepeat = true // see generatedGroupName
	s.Param(egress.param()).GivesWay = looksLikeDefault
	s.Param(egress.param()).Quota = usualRuleQuota
	s.Param(ingress.param()).Quota = usualRuleQuota
	s.Params = slices.DeleteFunc(s.Params, func(f resource.Field) bool { return f.Name == "MaxRules" })
	s.Unsupported = map[string]string{
		"MaxRules": "EC2 applies it in the background and can fail later, which Reclaim does not follow yet; set it with the AWS CLI",
	}
	mirrorSourceOwner(s)
	s.Check = func(params value.Map) []resource.Problem {
		return slices.Concat(ingress.checkList(params), egress.checkList(params))
	}
}

type groupProvider struct{ *provider }

func newGroup(c *api.Client, s *resource.Schema) resource.Provider {
	p := &groupProvider{newProvider(c, s, groups.complete(native.Type{
		Create: native.Op{Name: "CreateSecurityGroup"},
		Delete: native.Op{Name: "DeleteSecurityGroup"},
		Writes: []native.Write{ingress.write(), egress.write()},
		Normalize: func(params value.Map) value.Map {
			return egress.canonicalList(ingress.canonicalList(params))
		},
		FromAPI: func(group value.Map) value.Map {
			for _, d := range []direction{ingress, egress} {
				if rules := d.rulesIn(group); len(rules) > 0 {
					group = group.With(d.param(), value.ListOf(rules...))
				}
			}
			return group
		},
	}))}
	p.Refused = p.unlessDone
	return p
}

// Create implements resource.Provider. EC2 needs a name, and CloudFormation does not.
func (p *groupProvider) Create(ctx context.Context, c resource.Create) (resource.Created, error) {
	if wire.Empty(c.Params["GroupName"]) {
		c.Params = c.Params.With("GroupName", value.Of(generatedGroupName(c.Tags)))
	}
	return p.provider.Create(ctx, c)
}

// generatedGroupName has CloudFormation's form: stack, logical ID, and a suffix. The suffix comes from the one-time tag,
// so EC2 refuses a repeat of the same request, although it takes no token for a group.
func generatedGroupName(marks resource.Tags) string {
	const longestPart = 120 // a name has at most 255 characters
	stack, _, _ := strings.Cut(marks[resource.TagStack], "@")
	id := marks[resource.TagResource]
	sum := sha256.Sum256([]byte(marks[resource.TagNonce]))
	name := stack[:min(len(stack), longestPart)] + "-" + id[:min(len(id), longestPart)] + "-" + base32.StdEncoding.EncodeToString(sum[:])[:12]
	if rest, likeAnID := strings.CutPrefix(name, "sg-"); likeAnID { // EC2 refuses such a name
		return "sg_" + rest
	}
	return name
}

// Find implements resource.Finder. It also lists the groups with the template's name, which the user may mean.
func (p *groupProvider) Find(ctx context.Context, q resource.Query) ([]resource.Candidate, error) {
	found, err := p.provider.Find(ctx, q)
	name := q.Like.Text("GroupName")
	if q.Part != "" && !strings.HasPrefix(q.Part, "sg-") { // CloudFormation lists a group without a VpcId by its name
		name = q.Part
	}
	_, partial := errors.AsType[*resource.PartialSearch](err)
	searchFailed := err != nil && !partial
	inNewVpc := q.Like["VpcId"].HasUnknown()
	if name == "" || inNewVpc || searchFailed {
		return found, err
	}
	filters := []value.Value{filter("group-name", name)}
	if vpc := q.Like.Text("VpcId"); vpc != "" {
		filters = append(filters, filter("vpc-id", vpc))
	}
	sameName, listErr := p.list(ctx, filters...)
	if listErr != nil {
		return nil, listErr
	}
	for _, o := range sameName {
		if !slices.ContainsFunc(found, func(c resource.Candidate) bool { return c.Key.Equal(o.Key) }) {
			c := resource.Candidate{Observation: *o, ByName: true}
			c.ByNonce, c.ByTags = session.Match(q, o.Owner)
			found = append(found, c)
		}
	}
	return found, err
}

// Sync implements resource.Provider. The first own outbound rules take the place of the default ones.
func (p *groupProvider) Sync(c resource.Change) ([]resource.Call, error) {
	if len(c.Restore) > 0 {
		calls, err := p.provider.Sync(c)
		return slices.Insert(calls, 0, restoreDefaults(p.Client, c.Key["Id"], c.Restore)), err
	}
	defaults := unwantedDefaults(c)
	if len(defaults) == 0 || c.Spare {
		return p.provider.Sync(c)
	}
	if c.Owed && hasRoomForOwnRules(c) {
		return p.syncThenRevoke(c, defaults)
	}
	var rest []value.Value
	for _, rule := range c.Observed.Params[egress.param()].Items() {
		if egress.find(defaults, rule.Fields()) == nil {
			rest = append(rest, rule)
		}
	}
	c.Observed = new(*c.Observed)
	c.Observed.Params = c.Observed.Params.With(egress.param(), value.ListOf(rest...))
	calls, err := p.provider.Sync(c)
	if err != nil {
		return nil, err
	}
	firstRule := slices.IndexFunc(calls, func(call resource.Call) bool { return slices.Contains(call.Params, egress.param()) })
	if firstRule < 0 {
		firstRule = len(calls)
	}
	return slices.Insert(calls, firstRule, revokeForInlineRules(p.Client, c.Key["Id"], defaults)), nil
}

// hasRoomForOwnRules reports whether a group can have its wanted outbound rules beside those that it has.
func hasRoomForOwnRules(c resource.Change) bool {
	present := objects(c.Observed.Params[egress.param()])
	added := lists.Filter(objects(c.Desired[egress.param()]), func(rule value.Map) bool { return egress.find(present, rule) == nil })
	return len(present)+len(added) <= usualRuleQuota
}

// syncThenRevoke returns the calls of a change, followed by the revoke of the default rules. One whose traffic the
// template allows too stays, and only gets its description.
func (p *groupProvider) syncThenRevoke(c resource.Change, defaults []value.Map) ([]resource.Call, error) {
	wanted := objects(c.Desired[egress.param()])
	defaults = lists.Filter(defaults, func(rule value.Map) bool { return egress.find(wanted, rule) == nil })
	calls, err := p.provider.Sync(c)
	if err != nil || len(defaults) == 0 {
		return calls, err
	}
	return append(calls, revokeForInlineRules(p.Client, c.Key["Id"], defaults)), nil
}

// unwantedDefaults returns the default rules that a change revokes. One that the template names exactly, or did so before, is its own.
func unwantedDefaults(c resource.Change) []value.Map {
	name := egress.param()
	mayRevoke := c.Owed || slices.Contains(c.Write, name)
	if !mayRevoke || wire.Empty(c.Desired[name]) {
		return nil
	}
	own := slices.DeleteFunc(slices.Concat(objects(c.Desired[name]), objects(c.Recorded[name])), func(rule value.Map) bool {
		return !looksLikeDefault(rule)
	})
	return slices.DeleteFunc(defaultsAmong(objects(c.Observed.Params[name]), c.Owed), func(rule value.Map) bool { return egress.find(own, rule) != nil })
}

// unlessDone drops the refusal of a call whose rules are as it wanted them. The repeat of a call whose answer was lost is refused so.
// EC2 takes all rules of a call or none, so the refusal alone does not show that.
func (p *groupProvider) unlessDone(ctx context.Context, err error, _ int, params value.Map) error {
	adds := refusedWith(err, duplicateRule)
	d := ingress
	if strings.HasSuffix(session.Typed(err).Op, egress.word) {
		d = egress
	}
	revokes := refusedWith(err, missingRule) && session.Typed(err).Op == d.revoke().Name
	if !adds && !revokes {
		return err
	}
	group, readErr := p.Read(ctx, resource.Key{"Id": params.Text("GroupId")})
	if readErr != nil {
		return err
	}
	present := objects(group.Params[d.param()])
	for _, sent := range d.rulesIn(value.Map{d.permissions: params["IpPermissions"]}) {
		if isThere := d.find(present, sent.Fields()) != nil; isThere != adds {
			return err
		}
	}
	return nil
}

func refusedWith(err error, code string) bool { return session.Typed(err).Code == code }
