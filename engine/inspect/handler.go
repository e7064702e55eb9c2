package inspect

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// defaultServiceTimeout is how long CloudFormation waits for a handler's answer.
const defaultServiceTimeout = time.Hour

// functionChecker is a resource.Handler that can tell whether a service token's function is known not to exist.
type functionChecker interface {
	Gone(ctx context.Context, token string) bool
}

// checkHandler says how long a custom resource will hang, and what its handler has logged.
func (c *checker) checkHandler(ctx context.Context, r *Resource, cause Cause) {
	r.State = Unchecked
	own := c.stack.events.of(cause.logicalID)
	sent := eventParams(c.env, r.Type, own.last(func(e cfn.Event) bool { return e.Properties != "" }).Properties)
	params := sent
	if declared := c.declaration(cause.logicalID); declared != nil && !sent[resource.ServiceToken].IsSet() {
		params = declared.Sketch(c.attributes)
	}
	timeout := defaultServiceTimeout
	if seconds, err := strconv.Atoi(params[resource.ServiceTimeout].Reveal()); err == nil {
		timeout = time.Duration(seconds) * time.Second
	}
	r.say(words.InspectWaitsUntil, words.Stamp(cause.At.Add(timeout)))
	token, known := params[resource.ServiceToken].Str()
	p, _ := c.env.Cloud.Provider(r.Type)
	handler, ok := p.(resource.Handler)
	if !known || !ok {
		return
	}
	if function, ok := p.(functionChecker); ok && function.Gone(ctx, token) {
		r.say(words.InspectHandlerGone, token)
	} else {
		r.say(words.InspectHandler, token)
	}
	if value.OfMap(sent).HasSecret() || c.handlersMayGetSecrets() {
		r.say(words.InspectLogSecret)
		return
	}
	group, lines, err := handler.Log(ctx, token, "", cause.At, c.markOfRuns(token))
	if err != nil {
		r.Remarks = append(r.Remarks, notRead(cmp.Or(group, "the log"), err))
	} else if group != "" {
		r.say(words.InspectLog, group)
	}
	r.Log = lines
}

// handlersMayGetSecrets reports whether a handler's log may have a secret of this stack (S49).
func (c *checker) handlersMayGetSecrets() bool {
	return c.stack.graph == nil || slices.ContainsFunc(c.stack.declared(), func(r *template.Resource) bool {
		if !resource.IsCustom(r.Type) {
			return false
		}
		params := value.OfMap(r.Sketch(c.attributes))
		return params.HasSecret() || (params.HasUnknown() && c.stack.mayHaveSecrets())
	})
}

// markOfRuns returns a text that the stack's runs of a handler have in their log. A function of another stack, or one that is passed on
// to other stacks, may have logged their secrets. Else every run counts, since a handler that crashes at its start logs no request.
func (c *checker) markOfRuns(token string) string {
	isOwn := slices.ContainsFunc(slices.Collect(maps.Values(c.stack.Resources)), func(r cfn.Resource) bool {
		return r.Physical != "" && strings.HasSuffix(token, ":"+r.Physical)
	})
	isShared := len(c.stack.nested()) > 0 || slices.Contains(slices.Collect(maps.Values(c.stack.Outputs)), token)
	if isOwn && !isShared {
		return ""
	}
	return c.stack.ID
}
