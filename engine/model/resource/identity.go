package resource

import "time"

// Identity tells one object from another that later has the same key (S20). Empty when the type has none.
type Identity struct {
	UniqueID  string    `json:"uniqueId,omitempty"` // RoleId, ApiId
	CreatedAt time.Time `json:"createdAt,omitzero"` // only if the service reports it exactly
}

// IsZero reports whether nothing is known.
func (i Identity) IsZero() bool { return i.UniqueID == "" && i.CreatedAt.IsZero() }

// Same compares what both have. known is false when they have nothing in common to compare.
func (i Identity) Same(o Identity) (same, known bool) {
	if i.UniqueID != "" && o.UniqueID != "" {
		return i.UniqueID == o.UniqueID, true
	}
	if !i.CreatedAt.IsZero() && !o.CreatedAt.IsZero() {
		return i.CreatedAt.Equal(o.CreatedAt), true
	}
	return false, false
}

// Matches reports whether both are known to be one object.
func (i Identity) Matches(o Identity) bool {
	same, known := i.Same(o)
	return known && same
}

// Differs reports whether they are known to be two objects. Without anything to compare, it is false like Matches.
func (i Identity) Differs(o Identity) bool {
	same, known := i.Same(o)
	return known && !same
}
