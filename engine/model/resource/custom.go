package resource

import (
	"context"
	"strings"
	"time"

	"reclaim/engine/model/value"
)

// Property and attribute names of CloudFormation's custom resource protocol.
const (
	ServiceToken   = "ServiceToken"
	ServiceTimeout = "ServiceTimeout"
	PhysicalID     = "PhysicalResourceId"
	// CustomRef is the output that Ref returns. The "!" avoids a clash with a handler's own attributes.
	CustomRef = "!Ref"
)

// Like custom resources, wait conditions cannot be read. Reclaim treats them as custom resources without a handler.
const (
	WaitCondition = "AWS::CloudFormation::WaitCondition"
	WaitHandle    = "AWS::CloudFormation::WaitConditionHandle"
)

// IsCustom reports whether a type name is that of a custom resource.
func IsCustom(typ string) bool {
	return strings.HasPrefix(typ, "Custom::") || typ == "AWS::CloudFormation::CustomResource" || typ == WaitCondition || typ == WaitHandle
}

// HandledByReclaim reports whether Reclaim does a custom resource's work instead of invoking its handler. The parsed
// template has no ServiceToken for such a resource.
func HandledByReclaim(properties value.Map) bool { return !properties[ServiceToken].IsSet() }

// RequestType says what a handler is asked to do.
type RequestType string

// The request types of the protocol.
const (
	CreateRequest RequestType = "Create"
	UpdateRequest RequestType = "Update"
	DeleteRequest RequestType = "Delete"
)

// CustomRequest is one request to the handler of a custom resource.
type CustomRequest struct {
	Type                   RequestType
	ID, StackID, LogicalID string
	Physical               string // empty in a Create
	Properties, Old        value.Map
	ResponseURL            string
}

// CustomAnswer is a handler's response. A response that violates the protocol is reported as a Failure.
type CustomAnswer struct {
	RequestID, Physical string
	Failure             string    // the reason; empty on success
	Data                value.Map // sensitive if the handler said NoEcho
	Warning             string
	DefaultID           bool // the response says that Physical is the name of the handler's log stream
}

// Mailbox is the S3 location to which a handler uploads its response to one request.
type Mailbox struct {
	Bucket, URL string
	Life        time.Duration // how long the URL works
}

// HandlerCrash is the error with which a handler's invocation has failed, according to its log.
type HandlerCrash struct {
	LogGroup string
	Lines    []string // empty if the log shows no crash
}

// Target is an object that a custom resource works on, and whose data its Delete may destroy.
type Target struct {
	Type    string
	Name    string // the physical ID, or "" if the properties do not contain it
	Region  string // "" for the stack's Region
	Creates bool   // the handler creates it if it is missing
}

// String is the form in which records store a target.
func (t Target) String() string { return t.Region + ":" + t.Name }

// Foreseer is a Handler that can predict what the template's handler would do under CloudFormation, even for a resource
// that is HandledByReclaim.
type Foreseer interface {
	// LostByDelete describes the data that the handler's Delete may destroy, or returns "". staying returns the params of
	// the resource that a property refers to, or nil if that resource does not survive the update.
	LostByDelete(properties value.Map, staying func(property string) value.Map) string
}

// Configurer is a Handler that knows which params the template's own handler sets on its Target.
type Configurer interface {
	Handler
	// TargetParams returns those params as a template would declare them on the target itself, or nil.
	TargetParams(properties value.Map) value.Map
}

// Handler is the provider of a custom resource type. A custom resource cannot be read, so the engine uses these methods
// instead of Provider's (S47).
type Handler interface {
	// Loss describes the data that a request may destroy, or returns "". It changes nothing.
	Loss(ctx context.Context, r CustomRequest) (string, error)
	// MayDeleteContent reports whether a Delete may destroy what other resources hold, such as the files of a bucket.
	MayDeleteContent(properties value.Map) bool
	// Target returns the object that the handler works on, if its type is known to have one.
	Target(properties value.Map) (target Target, known bool)
	// Exists reports whether a target exists. It is called for targets with Creates set.
	Exists(ctx context.Context, target Target) (bool, error)
	// IgnoresDelete reports whether the handler is known to do nothing for a Delete with this ID and these properties.
	IgnoresDelete(physical string, properties value.Map) bool
	// IsDefaultID reports whether a physical ID has the form of a log stream's name, which the response modules
	// return for a handler that sets no ID.
	IsDefaultID(physical string) bool
	// IDProperty names the property whose value is the physical ID of a resource that is HandledByReclaim, or is "".
	IDProperty() string
	// Attributes predicts the attributes that Run returns, as far as the properties determine them.
	Attributes(properties value.Map) value.Map
	// Run carries out the request of a resource that is HandledByReclaim. It is safe to repeat.
	Run(ctx context.Context, r CustomRequest) (*CustomAnswer, error)

	// Mailbox prepares the location for a request's response. An empty bucket selects the default bucket.
	Mailbox(ctx context.Context, bucket, requestID string, timeout time.Duration) (Mailbox, error)
	// Send delivers a request once, and returns the service's ID of the delivery.
	Send(ctx context.Context, r CustomRequest) (string, error)
	// Answer returns the handler's response, or nil if none has arrived.
	Answer(ctx context.Context, bucket, requestID string) (*CustomAnswer, error)
	DeleteAnswer(ctx context.Context, bucket, requestID string) error
	// Log returns the function's log group, and the last lines of the invocations that mention one of the IDs.
	Log(ctx context.Context, token, bucket string, since time.Time, ids ...string) (group string, lines []string, err error)
	// Crash searches the same invocations as Log for an unhandled error or a timeout.
	Crash(ctx context.Context, token, bucket string, since time.Time, id string) (HandlerCrash, error)

	// PutSecrets stores encrypted bytes in the account, and returns their location (S49).
	PutSecrets(ctx context.Context, name string, encrypted []byte) (string, error)
	GetSecrets(ctx context.Context, location string) ([]byte, error)
	DeleteSecrets(ctx context.Context, location string) error
}
