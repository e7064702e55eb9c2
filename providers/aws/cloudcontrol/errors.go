package cloudcontrol

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/session"
)

// failure is what a code says, whether it refuses a request at once or ends one that was taken.
type failure struct {
	kind resource.Kind
	// done says whether a request that was taken and then failed so has changed anything, where nothing else tells.
	done resource.Tri
	// young: something that was only just made, such as a role, explains it: the service comes to know of it in a minute.
	young bool
}

// failures are the codes of handlers.
var failures = map[string]failure{
	"AlreadyExists":                {kind: resource.AlreadyExists, done: resource.No},
	"NotFound":                     {kind: resource.NotFound, done: resource.No},
	"NotUpdatable":                 {kind: resource.NeedsReplacement, done: resource.No},
	"InvalidRequest":               {kind: resource.Rejected, done: resource.No, young: true},
	"ServiceLimitExceeded":         {kind: resource.Rejected, done: resource.No},
	"AccessDenied":                 {kind: resource.AccessDenied, done: resource.No, young: true},
	"UnauthorizedTaggingOperation": {kind: resource.AccessDenied, done: resource.No},
	"InvalidCredentials":           {kind: resource.AccessDenied, done: resource.No},
	"Throttling":                   {kind: resource.Throttled, done: resource.No},
	"ResourceConflict":             {kind: resource.Busy, done: resource.No},
	"NotStabilized":                {kind: resource.Uncertain, done: resource.Perhaps},
	"GeneralServiceException":      {kind: resource.Uncertain, done: resource.Perhaps, young: true},
	"ServiceInternalError":         {kind: resource.Uncertain, done: resource.Perhaps},
	"InternalFailure":              {kind: resource.Uncertain, done: resource.Perhaps},
	"ServiceTimeout":               {kind: resource.Uncertain, done: resource.Perhaps},
	"NetworkFailure":               {kind: resource.Uncertain, done: resource.Perhaps},
}

// Codes of refusals that no handler has.
const (
	tokenConflict = "ClientTokenConflictException"
	underWay      = "ConcurrentOperationException"
	unknownName   = "RequestTokenNotFoundException"
)

// codes are the same failures as the service answers them at once, and those of its own.
func codes() map[string]resource.Kind {
	all := map[string]resource.Kind{
		"ResourceNotFoundException": resource.NotFound, "HandlerInternalFailureException": resource.Uncertain, "HandlerFailureException": resource.Uncertain,
		underWay: resource.Busy, "ConcurrentModificationException": resource.Busy, tokenConflict: resource.Uncertain,
	}
	for code, f := range failures {
		all[strings.TrimSuffix(code, "Exception")+"Exception"] = f.kind
	}
	return all
}

// failed is the error of a request that the service took and that did not succeed.
func (p *provider) failed(operation string, s status) *resource.Error {
	e := s.event
	f, known := failures[e.Text("ErrorCode")]
	if f.kind == resource.NotFound && operation == "CreateResource" { // what is not there is something that the new object refers to
		f.kind = resource.NotReady
	}
	if !known {
		f = failure{kind: resource.Uncertain, done: resource.Perhaps}
	}
	var why error = words.NoReason.With()
	if said := e.Text("StatusMessage"); said != "" {
		why = errors.New(said)
	}
	if e.Text("OperationStatus") == "CANCEL_COMPLETE" {
		why = words.Cancelled.With(e.Text("RequestToken"))
	}
	if hook, refused := refusal(s.hooks); refused {
		why, f = hook, failure{kind: resource.Rejected, done: resource.No}
	} else if f.kind == resource.AccessDenied {
		why = words.DeniedByAction.With(strings.TrimSuffix(why.Error(), "."), strings.Join(p.permissions(operation), ", "))
	}
	return &resource.Error{Kind: f.kind, Op: operation, Code: e.Text("ErrorCode"), RequestID: e.Text("RequestToken"), ServedAt: s.reply.ServedAt,
		Executed: f.done, Young: f.young, Err: why}
}

// refusal is what an organisation's hook said before the handler ran. One that ran afterwards leaves what was made.
func refusal(hooks []value.Value) (words.Fact, bool) {
	for _, hook := range hooks {
		h := hook.Fields()
		failed := slices.Contains([]string{"HOOK_COMPLETE_FAILED", "HOOK_FAILED"}, h.Text("HookStatus"))
		if failed && h.Text("FailureMode") != "WARN" && h.Text("InvocationPoint") == "PRE_PROVISION" {
			return words.HookRefused.With(h.Text("HookTypeName"), cmp.Or(h.Text("HookStatusMessage"), words.NoReason.With().String())), true
		}
	}
	return words.Fact{}, false
}

// permissions are the actions that the type's handler calls in the caller's name.
func (p *provider) permissions(operation string) []string {
	handler, _, _ := strings.Cut(operation, "Resource")
	return p.facts.Handlers[strings.ToLower(handler)].Permissions
}

var named = regexp.MustCompile(`RequestToken ([-A-Za-z0-9+/=]+)`)

// other is the request that a refusal says is in the way, or was there first; "" where it names none.
func other(err error, code string) string {
	if codeOf(err) != code {
		return ""
	}
	if m := named.FindStringSubmatch(err.Error()); m != nil {
		return m[1]
	}
	return ""
}

func codeOf(err error) string {
	if e, ok := errors.AsType[*resource.Error](err); ok {
		return e.Code
	}
	return ""
}

// lacks reports whether a region, or an emulator, does not have the operation at all.
func lacks(err error) bool {
	return slices.Contains([]string{"UnsupportedActionException", "TypeNotFoundException", "UnknownOperationException", "NotImplemented", "InvalidAction"}, codeOf(err))
}

// uncertain is the error of a request of which nobody can say how it ended.
func uncertain(operation string, r session.Reply, why error) error {
	return &resource.Error{Kind: resource.Uncertain, Op: operation, RequestID: r.RequestID, ServedAt: r.ServedAt, Executed: resource.Perhaps, Err: why}
}
