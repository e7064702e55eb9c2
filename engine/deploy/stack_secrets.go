package deploy

import (
	"context"
	"errors"
	"sync"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// An error about one resource can quote the secret of another. For example, a handler may quote a password from its
// function's environment. A run therefore masks errors with all of the stack's secrets before it shows or stores them
// (S32).

// shortestSecret keeps a NoEcho value such as "1" from garbling the errors of resources that do not use it.
const shortestSecret = 4

// stackSecrets collects the secrets that a run knows.
type stackSecrets struct {
	texts sync.Map // each secret that the run has had in plain text

	mu       sync.Mutex
	hashed   []value.Value   // the recorded and planned values that have secrets
	searched map[string]bool // the texts in which hashes were searched, since each retry repeats its error

	resolveReferences sync.Once
}

func (s *stackSecrets) add(values value.Map) {
	if !value.OfMap(values).HasSensitive() {
		return
	}
	for _, secret := range value.OfMap(values).RevealSecrets() {
		s.texts.Store(secret, true)
	}
}

// maskSecrets masks the stack's secrets in a text from outside.
func (s *activeRun) maskSecrets(text string) string {
	if text == "" {
		return ""
	}
	s.recognizeSecrets(text)
	var secrets []string
	for secret := range s.stackSecrets.texts.Range {
		secrets = append(secrets, secret.(string))
	}
	secrets = lists.Filter(secrets, func(secret string) bool { return len(secret) >= shortestSecret })
	return value.Of(secrets).AsSensitive().Mask(text, "(sensitive)")
}

// recognizeSecrets finds the secrets in a text by their recorded hashes, because a run is not given every secret.
func (s *activeRun) recognizeSecrets(text string) {
	known := &s.stackSecrets
	known.mu.Lock()
	defer known.mu.Unlock()
	if known.searched == nil {
		known.searched = map[string]bool{}
		all := []value.Value{value.OfMap(s.lock.Basis.Parameters)}
		for _, r := range s.atStart.Records() {
			all = append(all, value.OfMap(r.Params), value.OfMap(r.Pending), value.OfMap(r.Output))
		}
		all = append(all, liveValuesIn(s.plan)...)
		known.hashed = lists.Filter(all, value.Value.HasHash)
	}
	if known.searched[text] {
		return
	}
	known.searched[text] = true
	for _, secret := range s.env.Sealer.Recognize(value.ListOf(known.hashed...), text) {
		known.texts.Store(secret, true)
	}
}

// liveValuesIn returns the values that a plan has read. A kept token is among them as a hash, and the run does not read
// its unchanged resource again. p may be nil.
func liveValuesIn(p *plan.Plan) (values []value.Value) {
	if p == nil {
		return nil
	}
	for i := range p.Items {
		values = append(values, lists.Map(p.Items[i].Fields, func(f diff.Field) value.Value { return f.Observed })...)
	}
	return values
}

// maskedError applies a mask to an error's text, and keeps its kind and code. err may be nil.
func maskedError(err error, mask func(string) string) error {
	if err == nil || resource.Interrupted(err) {
		return err
	}
	cause := err
	typed, isTyped := errors.AsType[*resource.Error](err)
	if isTyped {
		cause = typed.Err
	}
	if cause == nil {
		return err
	}
	text := mask(cause.Error())
	switch {
	case text == cause.Error():
		return err
	case !isTyped:
		return errors.New(text)
	}
	masked := *typed
	masked.Err = errors.New(text)
	return &masked
}

// maskHandlerText masks the stack's secrets in a handler's reason or log. The first call reads the secrets that the
// stack refers to, because an earlier run may have put one into the handler's environment.
func (c *customStep) maskHandlerText(ctx context.Context, text string) string {
	if text == "" {
		return ""
	}
	c.stackSecrets.resolveReferences.Do(func() {
		for _, r := range c.atStart.Records() {
			optional.Value(c.withSecrets(ctx, r.Params))
		}
	})
	return c.maskSecrets(c.secrets.Mask(text))
}

// warnOfLog shows the messages about a handler's log.
func (c *customStep) warnOfLog(ctx context.Context, messages ...words.Message) {
	for _, message := range messages {
		message.Args = lists.Map(message.Args, func(arg string) string { return c.maskHandlerText(ctx, arg) })
		c.warn(message)
	}
}
