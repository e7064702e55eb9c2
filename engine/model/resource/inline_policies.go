package resource

import "reclaim/engine/model/value"

// InlinePolicies describes a type that writes inline policies of a role, so that an update can keep a grant until the
// role's users no longer need it (S98).
type InlinePolicies struct {
	Param string // has the documents
	Roles string // the param that names the roles, or "" if the type is the role
	// TooLarge is the code of the error for documents that exceed the role's quota.
	TooLarge string
	// Join returns the value of Param that has the desired statements, and the live ones that an update would drop. It
	// equals the live value if the update adds nothing. ok is false if the update drops no grant, or if its revokes must
	// not wait. written has the values that Reclaim may have sent.
	Join func(written []value.Value, live, desired value.Map) (joint value.Value, ok bool)
	// IsJoint reports whether a document has exactly the grants of two others.
	IsJoint func(document, old, new value.Value) bool
	// EditsLimits reports whether an update changes who has the role's grants, or how far they reach. Old grants under
	// the new limits could allow more than either template does.
	EditsLimits func(deployed, desired value.Map) bool
}
