// Package custom speaks CloudFormation's custom resource protocol, and does the work of three of the CDK's handlers itself.
//
// A request goes to a function or a topic. The handler puts its answer into an S3 bucket, where it outlives a killed run.
// A request is never retried here, because a handler may not be safe to run twice.
//
// Start with request.go and answer.go. cdk.go and autodelete.go stand in for the CDK's handlers, and signals.go has wait conditions.
package custom

import (
	"context"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
	"reclaim/providers/aws/s3"
	"reclaim/providers/aws/session"
)

// Type is the custom type that has no name of its own.
const Type = "AWS::CloudFormation::CustomResource"

var typeName = lazy.Regexp(`^Custom::[A-Za-z0-9_@-]{1,60}$`)

// Schema returns the schema of a custom type.
func Schema(typ string) (*resource.Schema, bool) {
	badName := strings.HasPrefix(typ, "Custom::") && !typeName().MatchString(typ)
	if !resource.IsCustom(typ) || badName {
		return nil, false
	}
	s := &resource.Schema{
		Type:        typ,
		Doc:         "A resource that a function or an SNS topic manages. It takes any further property.",
		Identity:    resource.Assigned,
		Space:       resource.PerRegion,
		Key:         []string{resource.PhysicalID},
		Ref:         resource.CustomRef,
		Create:      string(resource.CreateRequest),
		Delete:      string(resource.DeleteRequest),
		Serial:      perTarget,
		Check:       check,
		DataBearing: true,
		Data:        words.CustomData.With().String(),
		Params: []resource.Field{
			{
				Name:     resource.ServiceToken,
				Type:     resource.TString,
				Mode:     resource.Immutable,
				Required: true,
				Doc:      "The ARN of a Lambda function or an SNS topic in the stack's region.",
			},
			{
				Name:    resource.ServiceTimeout,
				Type:    resource.TInt,
				Mode:    resource.Mutable,
				Min:     new(int64(1)),
				Max:     new(int64(3600)),
				Default: value.Of(3600),
				Doc:     "How many seconds the handler has to respond.",
			},
		},
		Outputs:   []resource.Output{{Name: resource.CustomRef, Doc: "The physical ID that the handler returned."}},
		Deadlines: resource.Deadlines{Call: 30 * time.Second, Settle: time.Hour, Delete: time.Hour},
	}
	if typ == resource.WaitCondition || typ == resource.WaitHandle {
		signalSchema(s)
	}
	return s, true
}

// check refuses a ServiceToken that names no handler, and warns of secret references, which are passed on unresolved.
func check(params value.Map) (out []resource.Problem) {
	if token, known := params[resource.ServiceToken].Str(); known {
		if _, err := parseToken(token); err != nil {
			out = append(out, resource.Problem{
				Param: resource.ServiceToken,
				Text:  err.Error(),
				Hint:  "Use Fn::GetAtt with the function's Arn",
			})
		}
	}
	for _, name := range params.Keys() {
		if params[name].HasReference() {
			out = append(out, resource.Problem{
				Param:   name,
				Warning: true,
				Text:    "the handler gets the reference in " + name + ", not the secret",
				Hint:    "Pass the secret's name and let the handler read it",
			})
		}
	}
	return out
}

// Client is what the custom types of one session share.
type Client struct {
	session *session.Session
	s3      *s3.Client

	// turn guards the maps, also during calls. A sync.Mutex would stop a simulated clock.
	turn   chan struct{}
	ready  map[string]bool // buckets that are set up
	probed map[string]bool // buckets that have accepted a test upload
}

// Open returns a client. It calls nothing.
func Open(s *session.Session) *Client {
	return &Client{
		session: s,
		s3:      s3.Open(s),
		turn:    make(chan struct{}, 1),
		ready:   map[string]bool{},
		probed:  map[string]bool{},
	}
}

func (c *Client) lock() (unlock func()) {
	c.turn <- struct{}{}
	return func() { <-c.turn }
}

// Provider returns the provider of a custom type.
func (c *Client) Provider(s *resource.Schema) resource.Provider {
	return &provider{Client: c, schema: s}
}

type provider struct {
	*Client
	schema *resource.Schema
}

var (
	_ resource.Handler  = (*provider)(nil)
	_ resource.Foreseer = (*provider)(nil)
)

func (p *provider) Schema() *resource.Schema { return p.schema }

// Expand implements resource.Expander: handlers get strings, so 14 and "14" are the same property.
func (p *provider) Expand(_ context.Context, params value.Map) (value.Map, error) {
	return stringify(value.OfMap(params)).Fields(), nil
}

// stringify turns every number and boolean into text, as CloudFormation does for a handler.
func stringify(v value.Value) value.Value {
	return v.Rewrite(func(v value.Value) value.Value {
		if v.Kind() == value.Number || v.Kind() == value.Bool {
			return value.Of(v.Reveal())
		}
		return v
	})
}

func rejected(err error) error {
	return &resource.Error{Kind: resource.Rejected, Executed: resource.No, Err: err}
}

// errUnreadable refuses the calls of resource.Provider, which all build on a read.
var errUnreadable = rejected(words.CustomUnreadable.With())

func (*provider) Read(context.Context, resource.Key) (*resource.Observation, error) {
	return nil, errUnreadable
}

func (*provider) Create(context.Context, resource.Create) (resource.Created, error) {
	return resource.Created{}, errUnreadable
}

func (*provider) Sync(resource.Change) ([]resource.Call, error) { return nil, errUnreadable }

func (*provider) Unmake(resource.Delete, *resource.Observation) ([]resource.Call, error) {
	return nil, errUnreadable
}

func (*provider) Delete(context.Context, resource.Delete) error { return errUnreadable }
