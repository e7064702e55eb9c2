package cloudcontrol

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/pace"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

var openSearch = api.Service{
	ID:       "OpenSearch",
	Host:     "es",
	Speaks:   api.RESTJSON,
	Codes:    map[string]resource.Kind{"ResourceNotFoundException": resource.NotFound},
	Messages: map[string]resource.Kind{"change/update is in progress": resource.Busy},
}

const updateDomainConfig = "UpdateDomainConfig"

// domainOptions are the params that UpdateDomainConfig takes under the same names and in the same shapes.
var domainOptions = []string{
	"AIMLOptions", "AccessPolicies", "AdvancedOptions", "AdvancedSecurityOptions", "ClusterConfig", "CognitoOptions",
	"DeploymentStrategyOptions", "DomainEndpointOptions", "EBSOptions", "EncryptionAtRestOptions", "IPAddressType",
	"IdentityCenterOptions", "LogPublishingOptions", "NodeToNodeEncryptionOptions", "OffPeakWindowOptions", "SnapshotOptions",
	"SoftwareUpdateOptions", "VPCOptions",
}

// domainUpdate sends only the edited options of an OpenSearch domain. The handler sends all options of the read, and the service rejects
// those that the domain's version or instance type does not support, even if they are switched off.
type domainUpdate struct{}

// takes sends all edited options by one route, because the service validates them together. For example, the number of
// zones in ClusterConfig must match the subnets in VPCOptions.
func (domainUpdate) takes(p *provider, c resource.Change, param string) bool {
	needsHandler := func(edited string) bool { return slices.Contains(domainOptions, edited) && !isDirectEdit(p, c, edited) }
	return slices.Contains(domainOptions, param) && !slices.ContainsFunc(c.Write, needsHandler)
}

// isDirectEdit leaves two kinds of edit to the handler. UpdateDomainConfig keeps what a request leaves out, so it cannot remove a value.
// And only the handler says that turning encryption or access control off, or changing the key, needs a new domain.
func isDirectEdit(p *provider, c resource.Change, param string) bool {
	desired := c.Desired[param]
	if removesValue(p.schema.Param(param), c.Recorded[param], desired) {
		return false
	}
	switch param {
	case "AdvancedSecurityOptions":
		return desired.Get("Enabled").IsTrue()
	case "EncryptionAtRestOptions":
		return desired.Get("Enabled").IsTrue() && !c.Observed.Params[param].Get("Enabled").IsTrue()
	}
	return wire.Set(desired)
}

// removesValue reports whether an edit removes a value, or a member of it. A document or a list is replaced as a whole.
func removesValue(f *resource.Field, recorded, desired value.Value) bool {
	if !wire.Set(desired) {
		return wire.Set(recorded)
	}
	if f == nil || f.Type == resource.TJSON {
		return false
	}
	for name, member := range recorded.Fields() {
		if removesValue(cmp.Or(f.Lookup(name), f.Elem), member, desired.Get(name)) {
			return true
		}
	}
	return false
}

func (domainUpdate) calls(p *provider, c resource.Change) ([]resource.Call, error) {
	if err := wire.Whole(updateDomainConfig, wire.Pick(c.Desired, c.Write)); err != nil {
		return nil, err
	}
	// The engine has added the values that were set outside the template, and the service rejects some of those too.
	options := &patch{p: p, c: withDeclared(c), model: value.OfMap(c.Desired)}
	options.dropExcluded()
	members := value.Map{}
	for _, param := range c.Write {
		f := p.schema.Param(param)
		option := carried(f, options.model.Get(param), false)
		if wire.Set(option) && !same(f, option, c.Observed.Params[param]) {
			members[param] = value.Of(typed(f, option))
		}
	}
	if len(members) == 0 {
		return nil, nil
	}
	if wire.Set(members["AccessPolicies"]) {
		policy, err := wire.Document(members["AccessPolicies"])
		if err != nil {
			return nil, err
		}
		members["AccessPolicies"] = value.Of(policy)
	}
	members = keepSecrets(members, c.Desired)
	run := func(ctx context.Context) error {
		return wire.Conceal(p.configureDomain(ctx, p.schema.Physical(c.Key), members), c.Desired)
	}
	params := members.Keys()
	return []resource.Call{{Name: updateDomainConfig, Detail: strings.Join(params, ", "), Params: params, Run: run}}, nil
}

// keepSecrets marks the members of a request as sensitive whose params have a secret, so that a trace does not show them.
func keepSecrets(members, params value.Map) value.Map {
	for name, member := range members {
		if params[name].HasSensitive() {
			members = members.With(name, member.AsSensitive())
		}
	}
	return members
}

func domainPath(name string) string { return "/2021-01-01/opensearch/domain/" + url.PathEscape(name) }

// configureDomain sends the options, and waits as the handler would.
func (p *provider) configureDomain(ctx context.Context, name string, members value.Map) error {
	client := api.Open(p.session, openSearch)
	request := api.Request{Operation: updateDomainConfig, Method: http.MethodPost, Path: domainPath(name) + "/config", Members: members}
	answer, reply, err := client.Call(ctx, request)
	if err != nil {
		return err
	}
	hooks := resource.RequestHooksOf(ctx)
	change := answer["DomainConfig"].Get("ChangeProgressDetails").Get("ChangeId").Reveal()
	if change != "" {
		hooks.Accepted(change)
	}
	if resource.WaitOptionsOf(ctx).Enough != nil {
		hooks.LeftRunning()
		return nil
	}
	ctx, cancel := context.WithTimeout(resource.AfterAccepted(ctx), crash.Scale(p.schema.Deadlines.Settle))
	defer cancel()
	for n := 0; pace.AwaitPoll(ctx, n) == nil; n++ {
		status, err := domainChangeStatus(ctx, client, name, change)
		if err == nil && status.State != resource.RequestRunning {
			return status.Err
		}
		if err != nil && (session.Gone(err) || endsPolling(ctx, err)) { // Other errors say nothing about the change.
			return unanswered(err)
		}
	}
	return uncertain(updateDomainConfig, reply, words.DomainStillChanging.With())
}

// domainChangeStatus returns the status of a change. A domain reports only its latest change, so the outcome of an
// older change is unknown.
func domainChangeStatus(ctx context.Context, client *api.Client, name, change string) (resource.Request, error) {
	answer, reply, err := client.Call(ctx, api.Request{Operation: "DescribeDomain", Method: http.MethodGet, Path: domainPath(name)})
	if err != nil {
		return resource.Request{}, err
	}
	domain := answer["DomainStatus"]
	progress := domain.Get("ChangeProgressDetails").Fields()
	status := progress.Text("ConfigChangeStatus")
	hasFailed := slices.Contains([]string{"ValidationFailed", "PendingUserInput", "Cancelled"}, status)
	isLatest := progress.Text("ChangeId") == change
	if hasFailed && isLatest {
		return resource.Request{State: resource.RequestFailed, Err: &resource.Error{
			Kind:      resource.Rejected,
			Op:        updateDomainConfig,
			Code:      status,
			RequestID: reply.RequestID,
			ServedAt:  reply.ServedAt,
			Executed:  resource.Perhaps,
			Refusal:   resource.RefusedMidway,
			Final:     true,
			Err:       words.DomainChangeFailed.With(change, status, name),
		}}, nil
	}
	isRunning := slices.Contains([]string{"Pending", "Initializing", "Validating", "ApplyingChanges"}, status)
	switch {
	case isRunning || domain.Get("Processing").IsTrue():
		return resource.Request{State: resource.RequestRunning}, nil
	case isLatest:
		return resource.Request{State: resource.RequestDone}, nil
	}
	return resource.Request{State: resource.RequestUnknown}, nil
}
