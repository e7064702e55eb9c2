package plan

import "reclaim/engine/words"

// SideEffect is a change outside an item's own resource that the item's calls make, skip or do not undo.
type SideEffect struct {
	Kind SideEffectKind `json:"kind"`
	// Text describes the effect, as in "revokes the default outbound rule of sg-1". For NotUndone, it is a sentence about
	// what remains.
	Text string `json:"text"`
	// Lasting is set if a rollback would not undo it.
	Lasting bool `json:"lasting,omitempty"`
	// DefaultRule is set if it revokes or restores a security group's default outbound rule.
	DefaultRule bool `json:"defaultRule,omitempty"`
}

// SideEffectKind says whether a side effect happens, and how much it matters.
type SideEffectKind string

const (
	Sent          SideEffectKind = "sent"
	SentAsRoutine SideEffectKind = "routine"    // the effect is the type's purpose, or changes an object that this deploy creates
	NotSent       SideEffectKind = "not-sent"   // skipped, because the stack does not own the affected object
	NotUndone     SideEffectKind = "not-undone" // an earlier run caused the effect, and this rollback does not undo it
)

// Happens reports whether the item's calls make the change.
func (e SideEffect) Happens() bool { return e.Kind == Sent || e.Kind == SentAsRoutine }

// Message returns what a plan says about the effect.
func (e SideEffect) Message() words.Message {
	switch {
	case e.Kind == NotSent:
		return words.SideEffectNotSent.With(e.Text)
	case e.Kind == NotUndone:
		return words.SideEffectNotUndone.With(e.Text)
	case e.Lasting:
		return words.SideEffectLasting.With(e.Text)
	}
	return words.SideEffect.With(e.Text)
}
