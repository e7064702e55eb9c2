package cloudcontrol

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
	"reclaim/providers/aws/session"
)

// failure is the meaning of an error code, whether it comes at once or ends an accepted request.
type failure struct {
	kind resource.Kind
	// done says whether the call at which the handler failed changed anything.
	done resource.Tri
}

// failures are the codes of handlers.
var failures = map[string]failure{
	"AlreadyExists":                {kind: resource.AlreadyExists, done: resource.No},
	"NotFound":                     {kind: resource.NotFound, done: resource.No},
	"NotUpdatable":                 {kind: resource.NeedsReplacement, done: resource.No},
	"InvalidRequest":               {kind: resource.Rejected, done: resource.No},
	"ServiceLimitExceeded":         {kind: resource.Rejected, done: resource.No},
	"AccessDenied":                 {kind: resource.AccessDenied, done: resource.No},
	"UnauthorizedTaggingOperation": {kind: resource.AccessDenied, done: resource.No},
	"InvalidCredentials":           {kind: resource.AccessDenied, done: resource.No},
	"Throttling":                   {kind: resource.Throttled, done: resource.No},
	"ResourceConflict":             {kind: resource.Busy, done: resource.No},
	"NotStabilized":                {kind: resource.Uncertain, done: resource.Perhaps},
	"GeneralServiceException":      {kind: resource.Uncertain, done: resource.Perhaps},
	"ServiceInternalError":         {kind: resource.Uncertain, done: resource.Perhaps},
	"InternalFailure":              {kind: resource.Uncertain, done: resource.Perhaps},
	"ServiceTimeout":               {kind: resource.Uncertain, done: resource.Perhaps},
	"NetworkFailure":               {kind: resource.Uncertain, done: resource.Perhaps},
}

// Error codes of Cloud Control itself.
const (
	tokenConflict  = "ClientTokenConflictException"
	underWay       = "ConcurrentOperationException"
	unknownRequest = "RequestTokenNotFoundException"
)

// codes classifies immediate errors, both those of handlers and Cloud Control's own.
func codes() map[string]resource.Kind {
	all := map[string]resource.Kind{
		"ResourceNotFoundException":       resource.NotFound,
		"HandlerInternalFailureException": resource.Uncertain,
		"HandlerFailureException":         resource.Uncertain,
		underWay:                          resource.Busy,
		"ConcurrentModificationException": resource.Busy,
		tokenConflict:                     resource.Uncertain,
	}
	for code, f := range failures {
		all[strings.TrimSuffix(code, "Exception")+"Exception"] = f.kind
	}
	return all
}

// failed is the error of an accepted request that did not succeed.
func (p *provider) failed(operation string, s status) *resource.Error {
	event := s.event
	f, known := failures[event.Text("ErrorCode")]
	if !known {
		f = failure{kind: resource.Uncertain, done: resource.Perhaps}
	}
	if f.kind == resource.Uncertain && clientError().MatchString(event.Text("StatusMessage")) {
		f.kind = resource.Rejected
		f.done = resource.No
		if throttle().MatchString(event.Text("StatusMessage")) {
			f.kind = resource.Throttled
		}
	}
	var why error = words.NoReason.With()
	if message := event.Text("StatusMessage"); message != "" {
		why = errors.New(message)
	}
	if event.Text("OperationStatus") == "CANCEL_COMPLETE" {
		why = words.Cancelled.With(event.Text("RequestToken"))
	}
	explicitDeny := session.DeniesExplicitly(event.Text("StatusMessage"))
	hook, stoppedByHook := refusal(s.hooks)
	if stoppedByHook {
		why = hookError{hook}
		f = failure{kind: resource.Rejected, done: resource.No}
	} else if f.kind == resource.AccessDenied && !explicitDeny {
		why = words.DeniedByAction.With(strings.TrimSuffix(why.Error(), "."), strings.Join(p.permissions(operation), ", "))
	}
	return &resource.Error{
		Kind:      f.kind,
		Op:        operation,
		Code:      event.Text("ErrorCode"),
		RequestID: event.Text("RequestToken"),
		ServedAt:  s.reply.ServedAt,
		Executed:  f.done,
		Final:     stoppedByHook || session.Final(operation, event.Text("ErrorCode"), event.Text("StatusMessage")),
		Hint:      session.HintOf(p.session.Caller(), event.Text("ErrorCode"), event.Text("StatusMessage")),
		Conflict:  session.ConflictIn(event.Text("ErrorCode"), event.Text("StatusMessage")),
		Err:       why,

		ExplicitDeny: explicitDeny,
	}
}

// clientError matches how a handler quotes a service's 4xx answer. EC2's handlers give a reached quota no code of its own.
var clientError = lazy.Regexp(`Status Code: 4\d\d\b`)

// throttle matches a service's throttle that a handler has passed on under a general code.
var throttle = lazy.Regexp(`(?i)rate exceeded|too many requests`)

// unusableRole matches the refusal of a role or an instance profile that the service cannot use yet. Services check that before they
// create anything. The texts about profiles are those of EC2, Auto Scaling and Image Builder at which terraform-provider-aws tries again.
var unusableRole = lazy.Regexp(`(?i)(authorized to|unable to|required to|cannot|could not)( be)? assume|` +
	`role validation failed|invalid (IAM ?)?instance ?profile|has no associated IAM Roles|instance profile does not exist|` +
	`role is not authorized to access the Log Destination|` +
	`statement with one or more invalid principals|` + // KMS
	`does not have a trust relationship|does not have permission to publish with SNS`) // Cognito

// createFailed is the error of an accepted create that did not succeed. A handler makes several calls and undoes none,
// so its failure alone does not show that nothing was made (S10).
func (p *provider) createFailed(s status) *resource.Error {
	e := p.failed("CreateResource", s)
	_, stoppedByHook := refusal(s.hooks)
	if stoppedByHook || e.Kind == resource.AlreadyExists || e.Executed != resource.No {
		return e
	}
	if e.Kind == resource.NotFound { // the missing object is a dependency
		e.Kind = resource.NotReady
	}
	if p.rejectedOnlyCall(s) {
		return e
	}
	e.Executed = resource.Perhaps
	taggedLater := p.schema.Taggable() && !p.facts.Tags.OnCreate
	switch {
	case taggedLater && !p.schema.KeyByParams(): // no search would find what it left
	case unusableRole().MatchString(s.event.Text("StatusMessage")), p.wasTurnedAway(s, e):
		e.Refusal = resource.RefusedUpFront
	default:
		e.Refusal = resource.RefusedMidway
	}
	return e
}

// rationedCreates lists the types whose create call has a limit of its own, far below that of the handler's other calls.
var rationedCreates = []string{"AWS::ApiGateway::Deployment", "AWS::ApiGateway::Resource", "AWS::ApiGateway::RestApi"}

// wasTurnedAway reports whether a create has met such a limit, and so has failed at its first call.
func (p *provider) wasTurnedAway(s status, e *resource.Error) bool {
	isLimit := e.Kind == resource.Throttled || e.Kind == resource.Busy
	return isLimit && s.event.Text("Identifier") == "" && slices.Contains(rationedCreates, p.schema.Type)
}

// createdByOneCall lists the types whose create handler only overwrites a setting of the account, with a single call.
var createdByOneCall = []string{"AWS::ApiGateway::Account"}

// createdByOneChange lists types for which no search can settle a rejected create, and which need no search. Each
// handler makes one change, and either reads nothing afterwards or cannot make a second object. A handler's permissions
// do not prove that, so this list cannot be derived from the registry.
var createdByOneChange = []string{
	"AWS::ApplicationAutoScaling::ScalingPolicy",
	"AWS::IAM::ServiceLinkedRole",
	"AWS::Lambda::LayerVersion",
}

// rejectedOnlyCall reports whether the service has rejected the only change that a create makes. Such a create has left
// nothing, so it is safe to repeat (S10).
func (p *provider) rejectedOnlyCall(s status) bool {
	switch {
	case s.event.Text("OperationStatus") != "FAILED":
		return false
	case slices.Contains(createdByOneCall, p.schema.Type):
		return p.failed("CreateResource", s).Executed == resource.No
	case slices.Contains(createdByOneChange, p.schema.Type):
		// A denial, a throttle or a status such as 404 may come from a read after the change.
		isRejected := p.failed("CreateResource", s).Kind == resource.Rejected
		return isRejected && s.event.Text("Identifier") == "" && !quotesOtherStatusThan400(s.event.Text("StatusMessage"))
	}
	return false
}

// quotedStatus matches an HTTP status in the error messages of the SDKs for Java and Go.
var quotedStatus = lazy.Regexp(`(?i)status ?code: (\d+)`)

func quotesOtherStatusThan400(message string) bool {
	quotes := quotedStatus().FindAllStringSubmatch(message, -1)
	return slices.ContainsFunc(quotes, func(quote []string) bool { return quote[1] != "400" })
}

// updateFailed is the error of an accepted update that did not succeed. A handler makes several calls and undoes none, so some of the
// values may have been written (S86). Only a hook, and the check of what can be updated, come before its first call.
func (p *provider) updateFailed(s status) *resource.Error {
	e := p.failed("UpdateResource", s)
	_, stoppedByHook := refusal(s.hooks)
	if !stoppedByHook && e.Kind != resource.NeedsReplacement {
		e.Executed = resource.Perhaps
		e.Refusal = resource.RefusedMidway
	}
	return e
}

// hookError is the reason of a hook that has stopped a request.
type hookError struct{ error }

func (e hookError) Unwrap() error { return e.error }

// refusal finds a hook that stopped the request before the handler ran. A later hook leaves the object behind.
func refusal(hooks []value.Value) (words.Message, bool) {
	for _, hook := range hooks {
		h := hook.Fields()
		failed := slices.Contains([]string{"HOOK_COMPLETE_FAILED", "HOOK_FAILED"}, h.Text("HookStatus"))
		if failed && h.Text("FailureMode") != "WARN" && h.Text("InvocationPoint") == "PRE_PROVISION" {
			return words.HookRefused.With(h.Text("HookTypeName"), cmp.Or(h.Text("HookStatusMessage"), words.NoReason.With().String())), true
		}
	}
	return words.Message{}, false
}

// permissions are the actions that the type's handler calls in the caller's name.
func (p *provider) permissions(operation string) []string {
	handler, _, _ := strings.Cut(operation, "Resource")
	return p.facts.Handlers[strings.ToLower(handler)].Permissions
}

var tokenInMessage = lazy.Regexp(`RequestToken ([-A-Za-z0-9+/=]+)`)

// conflictingRequest returns the conflicting request that an error names, or "".
func conflictingRequest(err error, code string) string {
	if session.Typed(err).Code != code {
		return ""
	}
	if m := tokenInMessage().FindStringSubmatch(err.Error()); m != nil {
		return m[1]
	}
	return ""
}

// uncertain is the error of a request with an unknown outcome.
func uncertain(operation string, r session.Reply, why error) error {
	return &resource.Error{
		Kind:      resource.Uncertain,
		Op:        operation,
		RequestID: r.RequestID,
		ServedAt:  r.ServedAt,
		Executed:  resource.Perhaps,
		Err:       why,
	}
}
