package cloudcontrol

import (
	"context"
	"errors"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/pace"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/registry"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

type provider struct {
	schema  *resource.Schema
	facts   *registry.Type
	session *session.Session
	client  *api.Client
}

var (
	_ resource.Finder    = (*provider)(nil)
	_ resource.Requester = (*provider)(nil)
	_ resource.Bodied    = (*provider)(nil)
)

// quotas stay below Cloud Control's unpublished limits: about 25 reads a second per account, and far fewer changes.
// Waiting for a throttle is not enough here, since a handler that is throttled fails a request that was accepted.
var quotas = session.ReadAndChangeQuotas(pace.Ceiling{PerSecond: 20, Burst: 20}, pace.Ceiling{PerSecond: 5, Burst: 10})

// restAPIQuotas keep the handlers of API Gateway near that service's own limit, which is 10 calls a second in bursts of
// 40. A change takes several calls, and a poll takes none.
func restAPIQuotas(operation string) session.Quota {
	switch operation {
	case "CreateResource", "UpdateResource", "DeleteResource":
		return session.Quota{Name: "API Gateway changes", Ceiling: pace.Ceiling{PerSecond: 1.5, Burst: 5}}
	case "GetResource", "ListResources":
		return session.Quota{Name: "API Gateway reads", Ceiling: pace.Ceiling{PerSecond: 8, Burst: 20}}
	}
	return quotas(operation)
}

func quotasOf(typ string) session.Quotas {
	if strings.HasPrefix(typ, "AWS::ApiGateway::") {
		return restAPIQuotas
	}
	return quotas
}

// Provider returns the provider for a schema.
func Provider(s *session.Session, schema *resource.Schema) resource.Provider {
	facts, ok := registry.Lookup(schema.Type)
	if !ok {
		panic("cloudcontrol: the registry has no " + schema.Type)
	}
	service := api.Service{
		ID:     "CloudControl",
		Host:   "cloudcontrolapi",
		Speaks: api.JSON("1.0", "CloudApiService"),
		Codes:  codes(),
		Quotas: quotasOf(schema.Type),
	}
	p := &provider{schema: schema, facts: facts, session: s, client: api.Open(s, service)}
	if schema.Normalize != nil {
		return normalizing{p}
	}
	return p
}

// Schema implements resource.Provider.
func (p *provider) Schema() *resource.Schema { return p.schema }

// Read implements resource.Provider.
func (p *provider) Read(ctx context.Context, key resource.Key) (*resource.Observation, error) {
	identifier, err := identifierOf(p.schema, key)
	if err != nil {
		return nil, &resource.Error{Kind: resource.Rejected, Op: "GetResource", Executed: resource.No, Err: err}
	}
	o, err := p.get(ctx, identifier)
	if p.isSecretWithheld(err) {
		return p.readAttachmentFromOutside(ctx, identifier)
	}
	if err == nil && p.schema.Type == repositoryType && resource.NeedOf(ctx).Obstacles {
		o.Obstacles = p.imagesInTheWay(ctx, o)
	}
	if err == nil && p.schema.Type == globalTableType && resource.NeedOf(ctx).IndexStatus {
		return p.withIndexStatus(ctx, o)
	}
	return o, err
}

func (p *provider) get(ctx context.Context, identifier string) (*resource.Observation, error) {
	switch p.schema.Type {
	case proxyTargetGroupType:
		return p.readProxyTargetGroup(ctx, identifier)
	case secretType:
		return p.readSecret(ctx, identifier)
	}
	answer, reply, err := p.call(ctx, "GetResource", value.Map{"Identifier": value.Of(identifier)})
	if err != nil {
		return nil, err
	}
	found := answer["ResourceDescription"].Fields()
	if found.Text("Identifier") == "" {
		return nil, session.Invalid("GetResource", "the response has no resource")
	}
	return observe(p.schema, found.Text("Identifier"), []byte(found.Text("Properties")), reply.ServedAt)
}

// Create implements resource.Provider. With a reused token, the service reports on the earlier create, which may have ended long ago.
func (p *provider) Create(ctx context.Context, c resource.Create) (resource.Created, error) {
	if err := wire.Whole("CreateResource", c.Params); err != nil {
		return resource.Created{}, err
	}
	if c.RecordOnly {
		return p.withoutCall(c), nil
	}
	created, err := p.create(ctx, c)
	err = wire.ExplainApplicationCode(err, c.Params["Content"])
	err = wire.Conceal(err, c.Params)
	if e, ok := errors.AsType[*resource.Error](err); ok && len(created.Key) > 0 {
		created.Incomplete = e.Err.Error()
	}
	return created, err
}

// create sends a create and follows it to its end, or as far as the caller wants to wait.
func (p *provider) create(ctx context.Context, c resource.Create) (resource.Created, error) {
	body, err := p.Body(c)
	if err != nil {
		return resource.Created{}, &resource.Error{
			Kind:     resource.Rejected,
			Op:       "CreateResource",
			Executed: resource.No,
			Err:      err,
		}
	}
	s, otherBody, err := p.send(ctx, body, c.Token)
	if err != nil {
		return resource.Created{}, err
	}
	if request := s.event.Text("RequestToken"); request != "" && c.Accepted != nil {
		c.Accepted(request)
	}
	replayed := s.over()
	ctx = resource.AfterAccepted(ctx)
	var early resource.Created
	s, err = p.await(ctx, "CreateResource", s, p.schema.Deadlines.Settle, func(s status) (ok bool) {
		early, ok = p.early(ctx, c, s)
		return ok
	})
	if err != nil || !s.over() {
		return early, err
	}
	created, err := p.createResult(ctx, c, s, replayed)
	if otherBody && err == nil {
		created.Unsent = p.mutable(c.Params)
	}
	return created, err
}

// send sends a create once. If its token was used with another body, it returns that request and sets otherBody.
func (p *provider) send(ctx context.Context, body []byte, token string) (s status, otherBody bool, err error) {
	s, err = p.submit(ctx, "CreateResource", token, value.Map{"DesiredState": value.Of(string(body))})
	if first := conflictingRequest(err, tokenConflict); first != "" && token != "" {
		s, err = p.poll(ctx, first)
		if err != nil {
			return status{}, true, unanswered(err)
		}
		return s, true, nil
	}
	return s, false, err
}

// mutable names the params that a first request may have set to something else.
func (p *provider) mutable(params value.Map) []string {
	var names []string
	for _, f := range p.schema.Params {
		if wire.Set(params[f.Name]) && (f.Mode == resource.Mutable || f.Mode == resource.MaybeMutable) {
			names = append(names, f.Name)
		}
	}
	return names
}

// createResult returns the result of a finished create.
func (p *provider) createResult(ctx context.Context, c resource.Create, s status, replayed bool) (resource.Created, error) {
	key, ok := p.keyOf(s, c.Params)
	if s.event.Text("OperationStatus") != "SUCCESS" {
		return p.findLeftover(ctx, c, key, p.createFailed(s))
	}
	if !ok {
		return resource.Created{}, uncertain("CreateResource", s.reply, words.NoIdentifier.With())
	}
	created := resource.Created{
		Key:      key,
		Identity: identityOf(p.schema, key, c.Params),
		Output:   keyOutputs(p.schema, key, s.event.Text("Identifier")),
		ServedAt: s.reply.ServedAt,
	}
	// A replayed success that is older than the type's delay may be about an object that is gone by now.
	age := s.reply.ServedAt.Sub(wire.Time(s.event["EventTime"]))
	if !replayed || age <= crash.Scale(p.schema.Window) {
		return created, nil
	}
	if _, err := p.Read(ctx, key); session.Gone(err) { // the service reports success even after the object was deleted
		return resource.Created{}, &resource.Error{
			Kind:      resource.Rejected,
			Op:        "CreateResource",
			RequestID: s.event.Text("RequestToken"),
			ServedAt:  s.reply.ServedAt,
			Executed:  resource.No,
			Err:       words.GoneSince.With(),
		}
	}
	return created, nil
}

// findLeftover checks whether a failed create left an object, and whose it is. If the service named no key, it tries the template's.
func (p *provider) findLeftover(ctx context.Context, c resource.Create, key resource.Key, failed *resource.Error) (resource.Created, error) {
	if len(key) == 0 {
		key = c.Key
	}
	if failed.Kind == resource.AlreadyExists || len(key) == 0 {
		return resource.Created{}, failed
	}
	o, err := p.Read(ctx, key)
	if session.Gone(err) && p.schema.KeyByParams() { // a second create would meet the first one's name
		if failed.Refusal != "" {
			failed.Executed = resource.No
		}
		return resource.Created{}, failed
	}
	failed.Executed = resource.Perhaps
	if err != nil {
		return resource.Created{}, failed
	}
	nonce := o.Owner[resource.TagNonce]
	ours := nonce != "" && nonce == c.Tags[resource.TagNonce]
	unmarked := nonce == "" && len(o.Owner.Foreign()) == 0
	// An ID that the service generated at random for this request cannot belong to someone else's object. That does not
	// apply to the ID of an object that was found by its name.
	drawnForUs := unmarked && !o.Identity.IsZero() && !p.schema.KeyByParams()
	if !ours && !drawnForUs {
		return resource.Created{}, failed
	}
	failed.Executed = resource.Yes
	identifier, _ := identifierOf(p.schema, o.Key)
	// The output of the read may repeat a secret, and an acknowledgement is stored as it is.
	return resource.Created{
		Key:      o.Key,
		Identity: o.Identity,
		Output:   keyOutputs(p.schema, o.Key, identifier),
		ServedAt: o.ServedAt,
	}, failed
}
