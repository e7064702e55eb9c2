package record

import "reclaim/engine/model/value"

// Contents says what a publication, such as a function's version or an API's deployment, copied when it was created. No read
// returns all of that, and a publication never changes, so only the record can tell what its callers get (S89). A Contents
// is never changed in place.
type Contents struct {
	Parts []Part `json:"parts"`
	// Definition is a digest of the parts as the template declared them, with logical IDs in place of the resources' values.
	// It is "" if that template is unknown.
	Definition string `json:"definition,omitempty"`
	// Follows is set if any difference from the template causes a new publication. Otherwise only a new edit may.
	Follows bool `json:"follows,omitempty"`
	// Uses has the physical IDs of the resources that a pinned publication refers to.
	Uses []string `json:"uses,omitempty"`
	// Drift has the kept outside changes that the publication has copied.
	Drift []CopiedDrift `json:"drift,omitempty"`
	// Borrowed is set if somebody else has published the publication. Reclaim never deletes it.
	Borrowed bool `json:"borrowed,omitempty"`
}

// A Part is a resource that a publication has copied, such as a function, a method or an authorizer.
type Part struct {
	// ID is the logical ID at that time. Messages use it, but a move may have changed it since.
	ID string `json:"id"`
	// Stack is the name of the part's stack, if that is not the publication's.
	Stack string `json:"stack,omitempty"`
	// Digest is a digest of the copied params. It is "" if they are in doubt, and then matches nothing.
	Digest  string `json:"digest,omitempty"`
	IsRoute bool   `json:"route,omitempty"`
}

// CopiedDrift is one value of a part that was changed outside Reclaim before the publication copied it.
type CopiedDrift struct {
	ID     string     `json:"id"`
	Path   value.Path `json:"path"`
	Digest string     `json:"digest"` // a keyed hash, because the value may be a secret
}

// IsBorrowed reports whether the record is of a publication that somebody else has published.
func (r *Record) IsBorrowed() bool { return r.Contents != nil && r.Contents.Borrowed }

// Follows reports whether the record is of a publication that is published again whenever it differs from its template.
func (r *Record) Follows() bool { return r.Contents != nil && r.Contents.Follows }
