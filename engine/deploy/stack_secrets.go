package deploy

import (
	"context"
	"errors"
	"slices"
	"sync"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// An error about one resource can quote the secret of another. For example, a handler may quote a password from its
// function's environment. A run therefore masks errors with all of the stack's secrets before it shows or stores them
// (S32). Its summary keeps their traces, so that logs and reads can hide them later.

// stackSecrets collects the secrets that a run knows.
type stackSecrets struct {
	*value.Finder
	recallHashes      sync.Once // see maskSecrets
	resolveReferences sync.Once // see maskHandlerText
}

func (s *stackSecrets) add(values value.Map) { s.Learn(value.OfMap(values)) }

// maskSecrets masks the stack's secrets in a text from outside. The first call adds the stored hashes, because a run is
// not given every secret.
func (s *activeRun) maskSecrets(text string) string {
	if text == "" {
		return ""
	}
	s.stackSecrets.recallHashes.Do(func() {
		record.TeachSecrets(s.stackSecrets.Finder, s.atStart.Records(), optional.Value(s.atStart.Runs()))
		s.stackSecrets.add(s.lock.Basis.Parameters)
		s.stackSecrets.Learn(value.ListOf(liveValuesIn(s.plan)...))
	})
	return s.stackSecrets.Hide(text, resource.SecretName)
}

// mostTraces keeps a run's summary within the store's limit. Later runs store the remaining traces.
const mostTraces = 1000

// summarizeSecrets adds to a run's summary what later commands need to hide the stack's secrets, unless an earlier run has
// stored it: the traces of the secrets, and the handlers whose logs may have further ones (S49).
func (s *activeRun) summarizeSecrets(summary *record.Run) {
	runs := optional.Value(s.atStart.Runs())
	isStored := map[value.Trace]bool{}
	for i := range runs {
		for _, trace := range runs[i].Secrets {
			isStored[trace] = true
		}
	}
	traces := slices.DeleteFunc(s.stackSecrets.Traces(), func(t value.Trace) bool { return isStored[t] })
	summary.Secrets = traces[:min(len(traces), mostTraces)]

	storedHandlers := record.HandlersIn(runs)
	handlers := lists.Unique(slices.Concat(record.HandlersOf(s.atStart.Records()), record.HandlersOf(s.records.Records())))
	summary.Handlers = lists.Filter(handlers, func(token string) bool { return !slices.Contains(storedHandlers, token) })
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
