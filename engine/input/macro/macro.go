// Package macro expands SAM and other macros through a CloudFormation change set that never runs.
//
// A change set needs a stack. This package writes down that stack's name first, so it can delete the stack after a kill (S53).
// It must never execute a change set, or delete a stack that it did not name itself. Start with Expander.Expand.
package macro

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"path"
	"strings"
	"time"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// Service is the ability of a Cloud to run macros.
type Service interface {
	// Transform creates an empty stack with a change set. It returns the processed template and the stack's ID.
	Transform(ctx context.Context, stack string, body []byte, parameters, tags map[string]string) (processed []byte, id string, err error)
	// Discard deletes such a stack, and reports whether it existed. It refuses one whose change set was executed.
	Discard(ctx context.Context, stack string) (bool, error)
}

// Expander expands the templates of one plan.
type Expander struct {
	Service func() Service // called only when needed: most plans have no macros
	Scope   resource.Scope
	Dir     string // for the cache, and the names of temporary stacks
	Sealer  value.Sealer
	Owner   func() record.Owner
	Alive   func(record.Owner) resource.Tri
	Now     func() time.Time
	Notify  func(words.Message)
	// Tags are the stack's tags. The temporary stack gets them too, because an organization's policy may require them.
	Tags map[string]string
	// Consent is called before anything is written to AWS. An error stops the expansion.
	Consent func(macros string) error

	// Results has the encrypted expansions so far. A plan keeps them, so that its deploy runs what was reviewed.
	Results map[string][]byte
	Frozen  bool // Results come from a saved plan, and nothing else may be used
}

const (
	timeout  = 10 * time.Minute
	attempts = 3
)

// A macro may copy the name and ID of the temporary stack. Results have these marks in their place.
const (
	nameMark = "{{reclaim:stack-name}}"
	uuidMark = "{{reclaim:stack-uuid}}"
)

// Expand returns the expanded template: from Results, the cache or CloudFormation.
func (e *Expander) Expand(ctx context.Context, x template.Expansion) ([]byte, error) {
	key := e.keyOf(x)
	sealed := e.Results[key.id]
	if sealed == nil && e.Frozen {
		return nil, words.MacroNotPlanned.With().AsRefusal()
	}
	if sealed == nil && x.Repeatable {
		sealed = e.cached(key.id)
	}
	text, ok := key.open(sealed)
	if !ok {
		var err error
		text, err = e.request(ctx, x)
		if err != nil {
			return nil, hideSecrets(err, x.Parameters)
		}
		sealed = key.seal(text)
		if x.Repeatable {
			e.cache(key.id, sealed)
		}
	}
	e.Results[key.id] = sealed
	return []byte(strings.NewReplacer(nameMark, x.Stack, uuidMark, path.Base(x.StackID)).Replace(string(text))), nil
}

// request retries when CloudFormation's early validation fails the change set, which it does at random.
func (e *Expander) request(ctx context.Context, x template.Expansion) ([]byte, error) {
	if err := e.Consent(strings.Join(x.Macros, ", ")); err != nil {
		return nil, err
	}
	for attempt := 1; ; attempt++ {
		text, err := e.transform(ctx, x)
		if !resource.Is(err, resource.Busy) || attempt == attempts {
			return text, err
		}
	}
}

// transform expands a template once, in a temporary stack that it deletes again.
func (e *Expander) transform(ctx context.Context, x template.Expansion) ([]byte, error) {
	stack := stackPrefix + strings.ToLower(rand.Text())
	if err := e.remember(stack); err != nil {
		return nil, err
	}
	e.Notify(words.MacroExpanding.With(strings.Join(x.Macros, ", "), stack))
	limited, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	text, id, err := e.Service().Transform(limited, stack, x.Body, reveal(x.Parameters), e.Tags)
	refusal, refused := errors.AsType[*resource.Error](err)
	if id == "" && refused && refusal.Executed == resource.No {
		e.forget(stack)
		return nil, err
	}
	e.discard(context.WithoutCancel(ctx), stack, false)
	if err != nil {
		return nil, err
	}
	text = bytes.ReplaceAll(text, []byte(stack), []byte(nameMark))
	return bytes.ReplaceAll(text, []byte(path.Base(id)), []byte(uuidMark)), nil
}

func reveal(parameters value.Map) map[string]string {
	out := map[string]string{}
	for name, v := range parameters {
		out[name] = v.Reveal()
	}
	return out
}

// hideSecrets removes NoEcho values from an error: a failing macro may quote its input. Such an error loses its cause, which has them.
func hideSecrets(err error, parameters value.Map) error {
	if masked := value.OfMap(parameters).Mask(err.Error(), "(sensitive)"); masked != err.Error() {
		return errors.New(masked)
	}
	return err
}
