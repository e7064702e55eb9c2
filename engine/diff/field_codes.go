package diff

import "reclaim/engine/words"

// Saved plans store these facts about a field only as its message code.

// IsAccepted reports whether a user has accepted the field's live value.
func (f Field) IsAccepted() bool { return f.Code == words.FieldAccepted }

// IsKept reports whether the field has an outside change that the deploy leaves alone.
func (f Field) IsKept() bool { return f.Code == words.FieldKept }

// MayBeKept is like IsKept, but also true if the answer depends on a value that is not known yet.
func (f Field) MayBeKept() bool { return f.IsKept() || f.Code == words.FieldMayBeKept }

// IsLostWithOld reports whether an update would keep the field's outside change, but a replacement loses it.
func (f Field) IsLostWithOld() bool { return f.Code == words.FieldLostWithOld }

// OverwritesByEdit reports whether the template has edited a value that was also changed outside Reclaim.
func (f Field) OverwritesByEdit() bool { return f.Code == words.FieldOverwrites }

// Stays reports whether the template no longer sets the field, and AWS cannot remove its value.
func (f Field) Stays() bool { return f.Code == words.FieldStays }
