package diff

import "reclaim/engine/words"

// Fate says what a deploy does with a live value that the template does not ask for. It is empty if the value is simply
// overwritten, or if there is no such value.
type Fate string

const (
	fateAccepted    Fate = "accepted"
	fateKept        Fate = "kept"
	fateMayBeKept   Fate = "may-be-kept"
	fateLostWithOld Fate = "lost-with-old"
	fateEditedOver  Fate = "edited-over"
	fateStays       Fate = "stays"
	fateSticky      Fate = "sticky"
	fateCopied      Fate = "copied"
)

var fateSentences = map[Fate]words.Code{
	fateAccepted:    words.FieldAccepted,
	fateKept:        words.FieldKept,
	fateMayBeKept:   words.FieldMayBeKept,
	fateLostWithOld: words.FieldLostWithOld,
	fateEditedOver:  words.FieldOverwrites,
	fateStays:       words.FieldStays,
	fateSticky:      words.FieldSticky,
}

// reason returns the reason of a field with this fate.
func (f Fate) reason() reason {
	return reason{sentence: fateSentences[f].With(), fate: f}
}

// IsAccepted reports whether a user has accepted the field's live value.
func (f Field) IsAccepted() bool { return f.Fate == fateAccepted }

// IsKept reports whether the field has an outside change that the deploy leaves alone.
func (f Field) IsKept() bool { return f.Fate == fateKept }

// MayBeKept is like IsKept, but also true if the answer depends on a value that is not known yet.
func (f Field) MayBeKept() bool { return f.IsKept() || f.Fate == fateMayBeKept }

// IsLostWithOld reports whether an update would keep the field's outside change, but a replacement loses it.
func (f Field) IsLostWithOld() bool { return f.Fate == fateLostWithOld }

// OverwritesByEdit reports whether the template has edited a value that was also changed outside Reclaim.
func (f Field) OverwritesByEdit() bool { return f.Fate == fateEditedOver }

// CopiesDrift reports whether the template has been edited to the value that somebody had set outside Reclaim.
func (f Field) CopiesDrift() bool { return f.Fate == fateCopied }

// Stays reports whether the template no longer sets the field, and AWS cannot remove its value.
func (f Field) Stays() bool { return f.Fate == fateStays }

// IsSticky reports whether the deploy removes the field, although AWS is known to keep its value.
func (f Field) IsSticky() bool { return f.Fate == fateSticky }
