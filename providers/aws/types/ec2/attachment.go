package ec2

import (
	"context"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

func init() { define("AWS::EC2::VPCGatewayAttachment", attachmentSchema, openAttachment) }

// gatewayKind is one of the two kinds of gateway that are attached to a VPC. A VPC has at most one of each.
type gatewayKind struct {
	attachmentType           string // the part of the key that names the kind
	param                    string
	attach, detach, describe string
	set, attachments         string // the lists in the response of describe
}

var (
	internetKind = gatewayKind{attachmentType: "IGW", param: "InternetGatewayId", attach: "AttachInternetGateway",
		detach: "DetachInternetGateway", describe: "DescribeInternetGateways", set: "internetGatewaySet", attachments: "attachmentSet"}
	vpnKind = gatewayKind{attachmentType: "VGW", param: "VpnGatewayId", attach: "AttachVpnGateway",
		detach: "DetachVpnGateway", describe: "DescribeVpnGateways", set: "vpnGatewaySet", attachments: "attachments"}
)

func attachmentSchema(s *resource.Schema) {
	s.Doc = "Connects an internet gateway or a VPN gateway to a VPC."
	s.Ends = []string{"VpcId", internetKind.param, vpnKind.param}
	s.Identity = resource.Named
	s.Natural = []string{"VpcId", internetKind.param}
	s.Locators = []string{internetKind.param, vpnKind.param}
	s.Reconnects = []string{internetKind.param, vpnKind.param}
	s.Carries = carriesPublicAddress
	s.Param(internetKind.param).Mode = resource.Mutable
	s.Param(vpnKind.param).Mode = resource.Mutable
	s.Operations = func(params value.Map) (creates, deletes string) {
		kind := kindOf(params)
		return kind.attach, kind.detach
	}
	s.Replaces = func(have, want value.Map) []value.Path {
		if kindOf(have) == kindOf(want) {
			return nil
		}
		return []value.Path{value.Path(kindOf(want).param)} // The kind is a part of the key.
	}
}

func kindOf(params value.Map) gatewayKind {
	if wire.Empty(params[vpnKind.param]) {
		return internetKind
	}
	return vpnKind
}

func (k gatewayKind) table(c *api.Client) native.Type {
	return native.Type{
		Create: native.Op{Name: k.attach, Pick: func(_, sent value.Map) value.Map { return sent }},
		Read:   k.read(),
		Delete: native.Op{Name: k.detach},
		Writes: []native.Write{{Op: native.Op{Name: k.attach, Fill: k.awaitDetached(c)}, Others: []native.Op{{Name: k.detach}},
			Params: []string{k.param}, Steps: k.swapSteps}},
		Validate: k.checkSwap,
		Address:  func(_ context.Context, key value.Map) (value.Map, error) { return key.Without("AttachmentType"), nil },
		FromAPI: func(attachment value.Map) value.Map {
			return native.Join(attachment, value.Map{
				"AttachmentType": value.Of(k.attachmentType),
				"Ref":            value.Of(k.attachmentType + "|" + attachment.Text("VpcId")),
			})
		},
		// It finds another gateway of the kind too, since that has the same key and leaves no room for ours.
		Lookup: func(_ context.Context, q resource.Query) (resource.Key, error) {
			if q.Key["VpcId"] == "" {
				return nil, &resource.PartialSearch{}
			}
			return resource.Key{"AttachmentType": k.attachmentType, "VpcId": q.Key["VpcId"]}, nil
		},
		ExistsCodes: []string{alreadyAssociated},
		Ready: func(attachment value.Map) (bool, string) {
			state := attachment.Text("State")
			return state == "attached" || state == "available", "the gateway is " + state
		},
		BeforeDelete: func(_ context.Context, _ *resource.Observation, attachment value.Map) (bool, error) {
			return attachment.Text("State") == "detaching", nil
		},
	}
}

func (k gatewayKind) read() native.Op {
	return native.Op{Name: k.describe, Items: k.set, Pick: k.pick,
		Members: func(m value.Map) value.Map { return filtered(filter("attachment.vpc-id", m.Text("VpcId"))) }}
}

// swapSteps puts another gateway in the place of the attached one, as CloudFormation's update does. The VPC has none in between.
func (k gatewayKind) swapSteps(c resource.Change, _ []string) []native.Step {
	return []native.Step{
		{Op: native.Op{Name: k.detach}, Detail: k.param, Members: value.Map{k.param: c.Observed.Params[k.param]}},
		{Detail: k.param, Members: value.Map{k.param: c.Desired[k.param]}},
	}
}

// checkSwap refuses a detach after which nothing would be attached, and that of a gateway which somebody else has put in the place of ours.
func (k gatewayKind) checkSwap(c resource.Change) error {
	attached := c.Observed.Params.Text(k.param)
	ours := attached == c.Acknowledged.Text(k.param) || attached == c.Recorded.Text(k.param)
	takenOver := len(c.Acknowledged) == 0
	switch {
	case !slices.Contains(c.Write, k.param):
		return nil
	case wire.Empty(c.Desired[k.param]):
		return native.Rejected(k.detach, "the attachment specifies no gateway; set "+k.param+", or remove the resource")
	case !ours && !takenOver:
		return native.Rejected(k.detach, "the VPC has the gateway "+attached+", which this stack did not attach; detach it, or name it in the template")
	}
	return nil
}

// awaitDetached returns a Fill that delays an attach until the last gateway has left, which takes a VPN gateway minutes.
func (k gatewayKind) awaitDetached(c *api.Client) func(context.Context, value.Map) (value.Map, error) {
	return func(ctx context.Context, params value.Map) (value.Map, error) {
		last, err := describe(ctx, c, k.read(), wire.Pick(params, []string{"VpcId"}))
		switch {
		case err != nil && !session.Gone(err):
			return nil, session.NotSent(resource.Cooldown, k.attach, "the VPC's gateways could not be read: "+err.Error())
		case last.Text("State") == "detaching":
			return nil, session.NotSent(resource.Cooldown, k.attach, "the gateway "+last.Text(k.param)+" is still being detached")
		}
		return params, nil
	}
}

func (k gatewayKind) pick(answer, at value.Map) value.Map {
	toVpc := func(attachment value.Map) bool {
		return attachment.Text("vpcId") == at.Text("VpcId") && attachment.Text("state") != "detached"
	}
	for _, gateway := range objects(answer[k.set]) {
		if found := native.First(gateway[k.attachments], toVpc); found != nil {
			return capitalized(found).With(k.param, gateway[native.Lower(k.param)])
		}
	}
	return nil
}

// attachmentProvider has a table for each kind of gateway. The embedded one is that of an internet gateway.
type attachmentProvider struct {
	*provider
	vpn *provider
}

func openAttachment(c *api.Client, s *resource.Schema) resource.Provider {
	return attachmentProvider{newProvider(c, s, internetKind.table(c)), newProvider(c, s, vpnKind.table(c))}
}

func (p attachmentProvider) atKey(key resource.Key) *provider {
	if key["AttachmentType"] == vpnKind.attachmentType {
		return p.vpn
	}
	return p.provider
}

func (p attachmentProvider) forParams(params value.Map) *provider {
	if kindOf(params) == internetKind {
		return p.provider
	}
	return p.vpn
}

// Read implements resource.Provider.
func (p attachmentProvider) Read(ctx context.Context, key resource.Key) (*resource.Observation, error) {
	return p.atKey(key).Read(ctx, key)
}

// Create implements resource.Provider.
func (p attachmentProvider) Create(ctx context.Context, c resource.Create) (resource.Created, error) {
	return p.forParams(c.Params).Create(ctx, c)
}

// Sync implements resource.Provider.
func (p attachmentProvider) Sync(c resource.Change) ([]resource.Call, error) {
	return p.atKey(c.Key).Sync(c)
}

// Find implements resource.Finder.
func (p attachmentProvider) Find(ctx context.Context, q resource.Query) ([]resource.Candidate, error) {
	if q.Key[internetKind.param] == "" && len(q.Like) == 0 { // nothing says which kind is sought
		return nil, &resource.PartialSearch{}
	}
	return p.forParams(q.Like).Find(ctx, q)
}

// Delete implements resource.Provider. It names the recorded gateway, so it cannot detach one that somebody else has put in its place.
func (p attachmentProvider) Delete(ctx context.Context, d resource.Delete) error {
	return p.atKey(d.Key).deleteNaming(ctx, d, internetKind.param, vpnKind.param)
}
