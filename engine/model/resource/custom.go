package resource

import (
	"context"
	"strings"
	"time"

	"reclaim/engine/model/value"
)

// Names that the custom resource protocol fixes.
const (
	ServiceToken   = "ServiceToken"
	ServiceTimeout = "ServiceTimeout"
	PhysicalID     = "PhysicalResourceId"
	// CustomRef is the output that Ref gives. Its name keeps it apart from a handler's own attributes.
	CustomRef = "!Ref"
)

// Wait conditions cannot be read either, so they count as custom resources that Reclaim handles itself.
const (
	WaitCondition = "AWS::CloudFormation::WaitCondition"
	WaitHandle    = "AWS::CloudFormation::WaitConditionHandle"
)

// IsCustom reports whether a type name is that of a custom resource.
func IsCustom(typ string) bool {
	return strings.HasPrefix(typ, "Custom::") || typ == "AWS::CloudFormation::CustomResource" || typ == WaitCondition || typ == WaitHandle
}

// HandledByReclaim reports whether Reclaim does a custom resource's work itself. The template then leaves its ServiceToken out.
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

// CustomAnswer is what a handler answered. An answer that breaks the protocol is a failure.
type CustomAnswer struct {
	RequestID, Physical string
	Failure             string    // the reason; empty on success
	Data                value.Map // sensitive if the handler said NoEcho
	Warning             string
	DefaultID           bool // the response says that Physical is the name of the handler's log stream
}

// Mailbox is where the answer to one request arrives.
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
	Name    string // its physical ID; "" if the properties do not tell
	Region  string // "" for the stack's
	Creates bool   // the handler creates it if it is missing
}

// String is the form in which records store a target.
func (t Target) String() string { return t.Region + ":" + t.Name }

// Foreseer is a Handler that knows what the template's own handler does, even where Reclaim would do that work in another way.
type Foreseer interface {
	// LostByDelete says what data that handler's Delete may destroy; "" for none. staying gives the params with which the resource that a
	// property refers to outlasts the update, or nil.
	LostByDelete(properties value.Map, staying func(property string) value.Map) string
}

// Configurer is a Handler that knows which params the template's own handler sets on its Target.
type Configurer interface {
	Handler
	// TargetParams returns those params as a template would declare them on the target itself, or nil.
	TargetParams(properties value.Map) value.Map
}

// Handler is the ability of a custom type's provider. Nothing can read a custom resource, so the engine uses these calls instead of
// Provider's (S47).
type Handler interface {
	// Loss says what data a request may destroy; "" for none. It only reads.
	Loss(ctx context.Context, r CustomRequest) (string, error)
	// MayDeleteContent reports whether a Delete may destroy what other resources hold, such as the files of a bucket.
	MayDeleteContent(properties value.Map) bool
	// Target returns the object that the handler works on, if its type is known to have one.
	Target(properties value.Map) (target Target, known bool)
	// Exists reads a target that the handler Creates.
	Exists(ctx context.Context, target Target) (bool, error)
	// IgnoresDelete reports whether the handler is known to do nothing for a Delete with this ID and these properties.
	IgnoresDelete(physical string, properties value.Map) bool
	// IsDefaultID reports whether a physical ID has the form of a log stream's name, which the response modules
	// return for a handler that sets no ID.
	IsDefaultID(physical string) bool
	// IDProperty names the property whose value is the physical ID of a resource that is HandledByReclaim, or is "".
	IDProperty() string
	// Attributes returns what Run answers with, as far as that follows from the properties of a resource that is HandledByReclaim.
	Attributes(properties value.Map) value.Map
	// Run carries out the request of a resource that is HandledByReclaim. It is safe to repeat.
	Run(ctx context.Context, r CustomRequest) (*CustomAnswer, error)

	// Mailbox prepares for an answer. An empty bucket means the default one.
	Mailbox(ctx context.Context, bucket, requestID string, timeout time.Duration) (Mailbox, error)
	// Send delivers a request once, and returns the service's ID of the delivery.
	Send(ctx context.Context, r CustomRequest) (string, error)
	// Answer returns nil while there is none.
	Answer(ctx context.Context, bucket, requestID string) (*CustomAnswer, error)
	DeleteAnswer(ctx context.Context, bucket, requestID string) error
	// Log returns the function's log group, and the last lines of the runs that mention one of the IDs.
	Log(ctx context.Context, token, bucket string, since time.Time, ids ...string) (group string, lines []string, err error)
	// Crash searches the same runs as Log for an unhandled error or a timeout.
	Crash(ctx context.Context, token, bucket string, since time.Time, id string) (HandlerCrash, error)

	// PutSecrets keeps encrypted bytes in the account, and returns where they are (S49).
	PutSecrets(ctx context.Context, name string, encrypted []byte) (string, error)
	GetSecrets(ctx context.Context, location string) ([]byte, error)
	DeleteSecrets(ctx context.Context, location string) error
}
