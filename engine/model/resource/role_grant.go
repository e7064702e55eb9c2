package resource

import "reclaim/engine/model/value"

// RoleGrant says that an object decrypts some of its values with a grant to one particular role. A new role with the
// same name and ARN does not have that grant.
type RoleGrant struct {
	RoleType string     // "" if the object has no such grant
	Role     string     // the param that has the role's ARN
	Decrypts value.Path // the map of encrypted values
}
