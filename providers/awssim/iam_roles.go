package awssim

import (
	"net/http"
	"slices"
	"strings"
)

// Shapes of IAM's model.
var (
	roleNameShape    = newShape(1, 64, `[\w+=,.@-]+`)
	policyNameShape  = newShape(1, 128, `[\w+=,.@-]+`)
	pathShape        = newShape(1, 512, `(/)|(/[\x21-\x7E]+/)`)
	pathPrefixShape  = newShape(1, 512, `/[\x21-\x7F]*`)
	policyPathShape  = newShape(1, 512, `((/[A-Za-z0-9.,+@=_-]+)*)/`)
	documentShape    = newShape(1, 131072, `[\x{09}\x{0A}\x{0D}\x{20}-\x{FF}]+`)
	descriptionShape = newShape(0, 1000, `[\x{09}\x{0A}\x{0D}\x{20}-\x{7E}\x{A1}-\x{FF}]*`)
	arnShape         = shape{min: 20, max: 2048}
	markerShape      = shape{min: 1, max: 320}
	tagKeyShape      = newShape(1, 128, `[\p{L}\p{Z}\p{N}_.:/=+\-@]+`)
	tagValueShape    = newShape(0, 256, `[\p{L}\p{Z}\p{N}_.:/=+\-@]*`)
)

// IAM's default quotas.
const (
	maxRoles         = 1000
	maxRoleTags      = 50
	maxAttached      = 10
	maxTrustSize     = 2048  // characters without white space
	maxInlineSize    = 10240 // over all inline policies of a role, likewise
	maxManagedSize   = 6144
	maxPolicies      = 1500
	defaultSession   = 3600 // seconds
	maxSession       = 43200
	serviceRolePath  = "/aws-service-role/"
	roleIDAlphabet   = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"
	uniqueIDRandoms  = 17
	defaultPageItems = 100
	maxPageItems     = 1000
)

func roleOperations() []operation {
	role := []string{"RoleName"}
	return []operation{
		{"CreateRole", role, (*Server).createRole},
		{"GetRole", role, on((*Server).role, (*Server).getRole)},
		{"UpdateRole", role, (*Server).updateRole},
		{"UpdateRoleDescription", role, (*Server).updateRoleDescription},
		{"UpdateAssumeRolePolicy", role, (*Server).updateAssumeRolePolicy},
		{"DeleteRole", role, on((*Server).changeRole, (*Server).deleteRole)},
		{"ListRoles", []string{"PathPrefix"}, (*Server).listRoles},
		{"TagRole", role, (*Server).tagRole},
		{"UntagRole", role, (*Server).untagRole},
		{"ListRoleTags", role, (*Server).listRoleTags},
		{"PutRolePermissionsBoundary", role, (*Server).putRoleBoundary},
		{"DeleteRolePermissionsBoundary", role, on((*Server).changeRole, (*Server).deleteRoleBoundary)},
	}
}

type roleXML struct {
	Path                     string
	RoleName                 string
	RoleId                   string
	Arn                      string
	CreateDate               string
	AssumeRolePolicyDocument string
	Description              *string
	MaxSessionDuration       int `xml:",omitempty"`
	MaxSigninSessionDuration int `xml:",omitempty"`
	PermissionsBoundary      *boundaryXML
	Tags                     *members[tagXML]
	RoleLastUsed             *struct{}
}

type boundaryXML struct{ PermissionsBoundaryType, PermissionsBoundaryArn string }

type roleResult struct{ Role roleXML }

// showListedRole is a role as ListRoles shows it: without boundary, tags and last use.
func (s *Server) showListedRole(r *Role) roleXML {
	x := s.showBriefRole(r)
	x.Description = r.Description
	x.MaxSessionDuration = r.MaxSession
	x.MaxSigninSessionDuration = r.MaxSignIn
	return x
}

// showBriefRole is a role as CreateRole shows it.
func (s *Server) showBriefRole(r *Role) roleXML {
	return roleXML{
		Path:                     r.Path,
		RoleName:                 r.Name,
		RoleId:                   r.ID,
		Arn:                      r.ARN,
		CreateDate:               xmlTime(r.CreatedAt),
		AssumeRolePolicyDocument: percentEncode(s.trustAsRead(r)),
	}
}

// showRole is a role as GetRole shows it.
func (s *Server) showRole(r *Role) roleXML {
	x := s.showListedRole(r)
	x.RoleLastUsed = &struct{}{}
	if r.Boundary != "" {
		x.PermissionsBoundary = &boundaryXML{"PermissionsBoundaryPolicy", r.Boundary}
	}
	if len(r.Tags) > 0 {
		x.Tags = tagsXML(r.Tags)
	}
	return x
}

func (s *Server) createRole(c *call) (any, *failure) {
	r := &Role{Birth: c.born(), Account: c.account, Path: "/", Inline: map[string]string{}, Attached: []string{}}
	r.Name = c.need("RoleName", roleNameShape)
	put(&r.Path, c.opt("Path", pathShape))
	trust := c.need("AssumeRolePolicyDocument", documentShape)
	r.Description = c.opt("Description", descriptionShape)
	r.MaxSession = c.integer("MaxSessionDuration", defaultSession, defaultSession, maxSession)
	r.MaxSignIn = c.signInDuration()
	boundary := c.opt("PermissionsBoundary", arnShape)
	tags := c.tagList("Tags")
	if f := c.violations(); f != nil {
		return nil, f
	}
	if strings.HasPrefix(r.Path, serviceRolePath) && !c.stranger {
		return nil, reject("InvalidInput", "The path %s is reserved for service-linked roles.", serviceRolePath)
	}
	if s.roleTaken(c.account, r.Name) {
		return nil, fail("EntityAlreadyExists", http.StatusConflict, "Role with name %s already exists.", r.Name)
	}
	var f *failure
	r.Tags, f = c.mergeTags(nil, tags, maxRoleTags)
	if f != nil {
		return nil, f
	}
	r.Trust, f = s.acceptTrust(c.account, trust)
	if f != nil {
		return nil, f
	}
	if boundary != nil {
		if f := s.acceptBoundary(c.account, *boundary); f != nil {
			return nil, f
		}
		r.Boundary = *boundary
	}
	inAccount := filter(s.state.Roles, func(o *Role) bool { return o.Account == c.account })
	if len(inAccount) >= maxRoles {
		return nil, quota("RolesPerAccount", maxRoles)
	}
	r.ID = "AROA" + randomID(roleIDAlphabet, uniqueIDRandoms)
	r.ARN = "arn:aws:iam::" + c.account + ":role" + r.Path + r.Name
	s.state.Roles = append(s.state.Roles, r)
	x := s.showRole(r)
	// Only a read has these.
	x.Description = nil
	x.MaxSessionDuration = 0
	x.RoleLastUsed = nil
	return roleResult{x}, nil
}

func quota(name string, limit int) *failure {
	return fail("LimitExceeded", http.StatusConflict, "Cannot exceed quota for %s: %d", name, limit)
}

// roleTaken reports whether the account has a role of that name, regardless of case and path.
func (s *Server) roleTaken(account, name string) bool {
	taken := slices.ContainsFunc(s.state.Roles, func(r *Role) bool {
		return r.Account == account && strings.EqualFold(r.Name, name)
	})
	madeByCloudControl := s.resource(&call{account: account, now: s.cfg.Now()}, "AWS::IAM::Role", name) != nil
	return taken || madeByCloudControl
}

// role finds a role by its exact spelling.
func (s *Server) role(c *call) (*Role, *failure) {
	name := c.need("RoleName", roleNameShape)
	if f := c.violations(); f != nil {
		return nil, f
	}
	r := s.findRole(c.account, name)
	if r == nil || !c.finds(r.Birth) {
		return nil, notFound("NoSuchEntity", "The role with name %s cannot be found.", name)
	}
	return r, nil
}

// changeRole finds a role even if reads cannot see it yet. Callers cannot change a service-linked role.
func (s *Server) changeRole(c *call) (*Role, *failure) {
	r, f := s.role(c)
	if f != nil {
		return nil, f
	}
	if strings.HasPrefix(r.Path, serviceRolePath) && !c.stranger {
		return nil, reject("UnmodifiableEntity",
			"Cannot perform the operation on the protected role '%s' - this role is only modifiable by AWS", r.Name)
	}
	return r, nil
}

func (s *Server) findRole(account, name string) *Role {
	return find(s.state.Roles, func(r *Role) bool { return r.Account == account && r.Name == name })
}

func (s *Server) getRole(c *call, r *Role) (any, *failure) {
	return roleResult{s.showRole(r)}, nil
}

// updateRole resets an omitted session duration and keeps an omitted description, as IAM's reference says.
func (s *Server) updateRole(c *call) (any, *failure) {
	description := c.opt("Description", descriptionShape)
	session := c.integer("MaxSessionDuration", defaultSession, defaultSession, maxSession)
	signIn := c.signInDuration()
	resetsSignIn := c.str("ResetMaxSigninSessionDuration") == "true"
	if resetsSignIn && signIn != 0 {
		return nil, reject("InvalidInput", "MaxSigninSessionDuration cannot be both set and reset.")
	}
	r, f := s.changeRole(c)
	if f != nil {
		return nil, f
	}
	if description != nil {
		r.Description = description
	}
	r.MaxSession = session
	if resetsSignIn || signIn != 0 {
		r.MaxSignIn = signIn
	}
	return struct{}{}, nil
}

// signInDuration returns a request's MaxSigninSessionDuration, or 0.
func (c *call) signInDuration() int {
	const ninetyDays = 90 * 24 * 3600
	return c.integer("MaxSigninSessionDuration", 0, defaultSession, ninetyDays)
}

func (s *Server) updateRoleDescription(c *call) (any, *failure) {
	description := c.need("Description", descriptionShape)
	r, f := s.changeRole(c)
	if f != nil {
		return nil, f
	}
	r.Description = &description
	return roleResult{s.showListedRole(r)}, nil
}

func (s *Server) updateAssumeRolePolicy(c *call) (any, *failure) {
	document := c.need("PolicyDocument", documentShape)
	r, f := s.changeRole(c)
	if f != nil {
		return nil, f
	}
	trust, f := s.acceptTrust(c.account, document)
	if f != nil {
		return nil, f
	}
	r.Trust = trust
	return nil, nil
}

func (s *Server) deleteRole(c *call, r *Role) (any, *failure) {
	blocked := ""
	switch {
	case len(s.profilesOf(c, r.Name)) > 0:
		blocked = "must remove roles from instance profile first."
	case len(r.Attached) > 0:
		blocked = "must detach all policies first."
	case len(r.Inline) > 0:
		blocked = "must delete policies first."
	}
	if blocked != "" {
		return nil, fail("DeleteConflict", http.StatusConflict, "Cannot delete entity, %s", blocked)
	}
	s.state.Roles = without(s.state.Roles, r)
	return nil, nil
}

// pageArgs reads Marker and MaxItems.
func (c *call) pageArgs() (marker string, limit int) {
	put(&marker, c.opt("Marker", markerShape))
	return marker, c.integer("MaxItems", defaultPageItems, 1, maxPageItems)
}

// paging is the end of every list's result.
type paging struct {
	IsTruncated bool
	Marker      string `xml:",omitempty"`
}

func pageIAM[T any](items []T, key func(T) string, marker string, limit int) ([]T, paging, *failure) {
	out, next, ok := page(items, key, marker, limit)
	if !ok {
		return nil, paging{}, reject("ValidationError", "Invalid Marker.")
	}
	return out, paging{IsTruncated: next != "", Marker: next}, nil
}

func (s *Server) listRoles(c *call) (any, *failure) {
	prefix := c.opt("PathPrefix", pathPrefixShape)
	marker, limit := c.pageArgs()
	if f := c.violations(); f != nil {
		return nil, f
	}
	roles := filter(s.state.Roles, func(r *Role) bool {
		return r.Account == c.account && c.sees(r.Birth) && strings.HasPrefix(r.Path, orEmpty(prefix))
	})
	roles, end, f := pageIAM(roles, func(r *Role) string { return r.Name }, marker, limit)
	if f != nil {
		return nil, f
	}
	out := struct {
		Roles members[roleXML]
		paging
	}{paging: end}
	for _, r := range roles {
		out.Roles.Member = append(out.Roles.Member, s.showListedRole(r))
	}
	return out, nil
}

func (s *Server) putRoleBoundary(c *call) (any, *failure) {
	boundary := c.need("PermissionsBoundary", arnShape)
	r, f := s.changeRole(c)
	if f != nil {
		return nil, f
	}
	if f := s.acceptBoundary(c.account, boundary); f != nil {
		return nil, f
	}
	r.Boundary = boundary
	return nil, nil
}

// deleteRoleBoundary returns NoSuchEntity for a role without a boundary.
func (s *Server) deleteRoleBoundary(c *call, r *Role) (any, *failure) {
	if r.Boundary == "" {
		return nil, notFound("NoSuchEntity", "Role %s has no permissions boundary.", r.Name)
	}
	r.Boundary = ""
	return nil, nil
}
