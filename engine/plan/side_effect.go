package plan

import "reclaim/engine/words"

// SideEffect is a change that an item's calls make beside its own resource, or one that the item does not make.
type SideEffect struct {
	Kind SideEffectKind `json:"kind"`
	// Text says what is done or left, "revokes the default outbound rule of sg-1". For NotUndone, it is a sentence about what remains.
	Text string `json:"text"`
	// Lasting is set if a rollback would not undo it.
	Lasting bool `json:"lasting,omitempty"`
}

// SideEffectKind says whether a side effect happens, and how much it matters.
type SideEffectKind string

const (
	Sent          SideEffectKind = "sent"
	SentAsRoutine SideEffectKind = "routine"    // it is what the type is for, or changes an object that this deploy creates
	NotSent       SideEffectKind = "not-sent"   // the object that it would change is somebody else's
	NotUndone     SideEffectKind = "not-undone" // an earlier run has had it, and this rollback leaves it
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
