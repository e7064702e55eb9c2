package cloudcontrol

import (
	"crypto/sha256"
	"encoding/hex"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/providers/aws/wire"
)

// requestName describes a name that a create must carry, although the object is addressed by an ARN.
type requestName struct {
	param    string
	longest  int
	reserved string // a first word that the service refuses
	isLower  bool
}

// requestNames has the types whose handlers may rely on CloudFormation's stack and logical ID to make up a name. Cloud
// Control passes neither.
var requestNames = map[string]requestName{
	"AWS::ECS::Service":                         {param: "ServiceName", longest: 255, reserved: "internal"},
	"AWS::ElasticLoadBalancingV2::LoadBalancer": {param: "Name", longest: 32, reserved: "internal"},
	"AWS::ElasticLoadBalancingV2::TargetGroup":  {param: "Name", longest: 32, reserved: "internal"},
	"AWS::VpcLattice::Service":                  {param: "Name", longest: 40, reserved: "svc", isLower: true},
	"AWS::VpcLattice::TargetGroup":              {param: "Name", longest: 128, reserved: "tg", isLower: true},
}

// withName returns the params of a create, with a name if the type needs one. The name is only in the request, so the
// records of unnamed objects plan no change.
func (p *provider) withName(c resource.Create) value.Map {
	rule, needsName := requestNames[p.schema.Type]
	if !needsName || c.Unnamed || wire.Set(c.Params[rule.param]) {
		return c.Params
	}
	return c.Params.With(rule.param, value.Of(rule.nameOf(c.Tags)))
}

var notInName = lazy.Regexp(`[^A-Za-z0-9]+`)

// nameOf joins the stack, the logical ID and a suffix. The suffix comes from the one-time tag, so a repeated request
// has the same name, and a replacement has another.
func (r requestName) nameOf(marks resource.Tags) string {
	sum := sha256.Sum256([]byte(marks[resource.TagNonce]))
	suffix := hex.EncodeToString(sum[:4])
	stack, _, _ := strings.Cut(marks[resource.TagStack], "@")
	room := r.longest - len(suffix) - len("--")
	stack = namePart(stack, room/2)
	if strings.HasPrefix(strings.ToLower(stack)+"-", r.reserved+"-") {
		stack = namePart("r-"+stack, room/2)
	}
	id := namePart(lastSegment(marks[resource.TagResource]), room-len(stack))
	name := namePart(stack+"-"+id+"-"+suffix, r.longest)
	if r.isLower {
		return strings.ToLower(name)
	}
	return name
}

// namePart returns at most limit characters of a text, with only letters, digits and single inner hyphens.
func namePart(text string, limit int) string {
	text = strings.Trim(notInName().ReplaceAllString(text, "-"), "-")
	return strings.TrimSuffix(text[:min(len(text), limit)], "-")
}
