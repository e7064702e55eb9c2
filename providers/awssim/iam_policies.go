package awssim

import (
	"cmp"
	_ "embed"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"
	"unicode"
)

//go:embed managed_policies.txt
var managedPolicyNames string

// managedPolicies lists AWS managed policies by path and name. It omits those of service-linked roles, which cannot be attached.
var managedPolicies = strings.Fields(managedPolicyNames)

var policyARN = pattern(`^arn:aws:iam::(aws|\d{12}):policy((?:/[\x21-\x2E\x30-\x7E]+)*/[\w+=,.@-]{1,128})$`)

func policyOperations() []operation {
	role := []string{"RoleName"}
	policy := []string{"PolicyArn", "PolicyName"}
	return []operation{
		{"PutRolePolicy", role, (*Server).putRolePolicy},
		{"GetRolePolicy", role, (*Server).getRolePolicy},
		{"DeleteRolePolicy", role, (*Server).deleteRolePolicy},
		{"ListRolePolicies", role, (*Server).listRolePolicies},
		{"AttachRolePolicy", role, (*Server).attachRolePolicy},
		{"DetachRolePolicy", role, (*Server).detachRolePolicy},
		{"ListAttachedRolePolicies", role, (*Server).listAttachedRolePolicies},
		{"CreatePolicy", policy, (*Server).createPolicy},
		{"GetPolicy", policy, on((*Server).existingPolicy, (*Server).getPolicy)},
		{"DeletePolicy", policy, on((*Server).existingPolicy, (*Server).deletePolicy)},
	}
}

func (s *Server) putRolePolicy(c *call) (any, *failure) {
	name := c.need("PolicyName", policyNameShape)
	document := c.need("PolicyDocument", documentShape)
	r, f := s.changeRole(c)
	if f != nil {
		return nil, f
	}
	if f := checkIdentityPolicy(document, false); f != nil {
		return nil, f
	}
	name = r.inlineName(name)
	size := policySize(document)
	for other, d := range r.Inline {
		if other != name {
			size += policySize(d)
		}
	}
	if size > maxInlineSize {
		return nil, fail("LimitExceeded", http.StatusConflict, "Maximum policy size of %d bytes exceeded for role %s", maxInlineSize, r.Name)
	}
	r.Inline[name] = document
	return nil, nil
}

// inlineName returns the spelling under which the role has an inline policy, or else name. IAM ignores its case.
func (r *Role) inlineName(name string) string {
	for spelling := range r.Inline {
		if strings.EqualFold(spelling, name) {
			return spelling
		}
	}
	return name
}

// policySize counts characters without white space, as IAM's quotas do.
func policySize(document string) int {
	n := 0
	for _, r := range document {
		if !unicode.IsSpace(r) {
			n++
		}
	}
	return n
}

func (s *Server) getRolePolicy(c *call) (any, *failure) {
	name := c.need("PolicyName", policyNameShape)
	r, f := s.role(c)
	if f != nil {
		return nil, f
	}
	name = r.inlineName(name)
	document, ok := r.Inline[name]
	if !ok {
		return nil, noInlinePolicy(name)
	}
	return struct{ RoleName, PolicyName, PolicyDocument string }{r.Name, name, percentEncode(document)}, nil
}

func noInlinePolicy(name string) *failure {
	return notFound("NoSuchEntity", "The role policy with name %s cannot be found.", name)
}

func (s *Server) deleteRolePolicy(c *call) (any, *failure) {
	name := c.need("PolicyName", policyNameShape)
	r, f := s.changeRole(c)
	if f != nil {
		return nil, f
	}
	name = r.inlineName(name)
	if _, ok := r.Inline[name]; !ok {
		return nil, noInlinePolicy(name)
	}
	delete(r.Inline, name)
	return nil, nil
}

func (s *Server) listRolePolicies(c *call) (any, *failure) {
	marker, limit := c.pageArgs()
	r, f := s.role(c)
	if f != nil {
		return nil, f
	}
	names, end, f := pageIAM(sortedKeys(r.Inline), itself, marker, limit)
	if f != nil {
		return nil, f
	}
	return struct {
		PolicyNames members[string]
		paging
	}{members[string]{names}, end}, nil
}

// acceptPolicyARN requires the ARN of an existing policy.
func (s *Server) acceptPolicyARN(account, arn, missing string) *failure {
	m := policyARN().FindStringSubmatch(arn)
	switch {
	case m == nil:
		return reject("InvalidInput", "ARN %s is not valid.", arn)
	case m[1] == "aws" && slices.Contains(managedPolicies, m[2]):
		return nil
	case m[1] == account && s.findPolicy(arn) != nil:
		return nil
	case s.resource(&call{account: account, now: s.cfg.Now()}, "AWS::IAM::ManagedPolicy", arn) != nil: // made through Cloud Control
		return nil
	}
	return notFound("NoSuchEntity", missing, arn)
}

func (s *Server) acceptBoundary(account, arn string) *failure {
	return s.acceptPolicyARN(account, arn, "Scope ARN: %s does not exist or is not attachable.")
}

func (s *Server) findPolicy(arn string) *Policy {
	return find(s.state.Policies, func(p *Policy) bool { return p.ARN == arn })
}

func (s *Server) attachRolePolicy(c *call) (any, *failure) {
	arn := c.need("PolicyArn", arnShape)
	r, f := s.changeRole(c)
	if f != nil {
		return nil, f
	}
	if f := s.acceptPolicyARN(c.account, arn, "Policy %s does not exist or is not attachable."); f != nil {
		return nil, f
	}
	if slices.Contains(r.Attached, arn) {
		return nil, nil
	}
	if len(r.Attached) >= maxAttached {
		return nil, quota("PoliciesPerRole", maxAttached)
	}
	r.Attached = append(r.Attached, arn)
	return nil, nil
}

func (s *Server) detachRolePolicy(c *call) (any, *failure) {
	arn := c.need("PolicyArn", arnShape)
	r, f := s.changeRole(c)
	if f != nil {
		return nil, f
	}
	if !policyARN().MatchString(arn) {
		return nil, reject("InvalidInput", "ARN %s is not valid.", arn)
	}
	at := slices.Index(r.Attached, arn)
	if at < 0 {
		return nil, notFound("NoSuchEntity", "Policy %s was not found.", arn)
	}
	r.Attached = slices.Delete(r.Attached, at, at+1)
	return nil, nil
}

type attachedXML struct{ PolicyName, PolicyArn string }

func (s *Server) listAttachedRolePolicies(c *call) (any, *failure) {
	prefix := c.opt("PathPrefix", policyPathShape)
	marker, limit := c.pageArgs()
	r, f := s.role(c)
	if f != nil {
		return nil, f
	}
	arns := filter(r.Attached, func(arn string) bool {
		return prefix == nil || strings.HasPrefix(policyARN().FindStringSubmatch(arn)[2], *prefix)
	})
	arns, end, f := pageIAM(arns, itself, marker, limit)
	if f != nil {
		return nil, f
	}
	out := struct {
		AttachedPolicies members[attachedXML]
		paging
	}{paging: end}
	for _, arn := range arns {
		name := arn[strings.LastIndex(arn, "/")+1:]
		out.AttachedPolicies.Member = append(out.AttachedPolicies.Member, attachedXML{name, arn})
	}
	return out, nil
}

type policyXML struct {
	PolicyName                    string
	PolicyId                      string
	Arn                           string
	Path                          string
	DefaultVersionId              string
	AttachmentCount               int
	PermissionsBoundaryUsageCount int
	IsAttachable                  bool
	Description                   string `xml:",omitempty"`
	CreateDate                    string
	UpdateDate                    string
	Tags                          *members[tagXML]
}

type policyResult struct{ Policy policyXML }

// showPolicy is a policy without its description, which only GetPolicy gives.
func (s *Server) showPolicy(p *Policy) policyXML {
	x := policyXML{
		PolicyName:       p.Name,
		PolicyId:         p.ID,
		Arn:              p.ARN,
		Path:             p.Path,
		DefaultVersionId: "v1",
		IsAttachable:     true,
		CreateDate:       xmlTime(p.CreatedAt),
		UpdateDate:       xmlTime(p.CreatedAt),
	}
	x.AttachmentCount, x.PermissionsBoundaryUsageCount = s.policyUses(p.ARN, p.Account)
	if len(p.Tags) > 0 {
		x.Tags = tagsXML(p.Tags)
	}
	return x
}

func (s *Server) policyUses(arn, account string) (attached, boundary int) {
	for _, r := range s.state.Roles {
		if r.Account != account {
			continue
		}
		if slices.Contains(r.Attached, arn) {
			attached++
		}
		if r.Boundary == arn {
			boundary++
		}
	}
	return attached, boundary
}

func (s *Server) createPolicy(c *call) (any, *failure) {
	p := &Policy{Birth: c.born(), Account: c.account, Path: "/"}
	p.Name = c.need("PolicyName", policyNameShape)
	put(&p.Path, c.opt("Path", policyPathShape))
	p.Document = c.need("PolicyDocument", documentShape)
	put(&p.Description, c.opt("Description", shape{max: 1000}))
	tags := c.tagList("Tags")
	if f := c.violations(); f != nil {
		return nil, f
	}
	var f *failure
	p.Tags, f = c.mergeTags(nil, tags, maxRoleTags)
	if f != nil {
		return nil, f
	}
	mine := filter(s.state.Policies, func(o *Policy) bool { return o.Account == c.account })
	p.ARN = "arn:aws:iam::" + c.account + ":policy" + p.Path + p.Name
	nameTaken := slices.ContainsFunc(mine, func(o *Policy) bool { return strings.EqualFold(o.Name, p.Name) })
	madeByCloudControl := s.resource(c, "AWS::IAM::ManagedPolicy", p.ARN) != nil
	if nameTaken || madeByCloudControl {
		return nil, fail("EntityAlreadyExists", http.StatusConflict, "A policy called %s already exists. Duplicate names are not allowed.", p.Name)
	}
	if f := checkIdentityPolicy(p.Document, true); f != nil {
		return nil, f
	}
	if policySize(p.Document) > maxManagedSize {
		return nil, quota("PolicySize", maxManagedSize)
	}
	if len(mine) >= maxPolicies {
		return nil, quota("PoliciesPerAccount", maxPolicies)
	}
	p.ID = "ANPA" + randomID(roleIDAlphabet, uniqueIDRandoms)
	s.state.Policies = append(s.state.Policies, p)
	return policyResult{s.showPolicy(p)}, nil
}

func (s *Server) getPolicy(c *call, arn string) (any, *failure) {
	p := s.findPolicy(arn)
	if p == nil {
		p = builtIn(c.account, arn)
	}
	if !c.sees(p.Birth) {
		return nil, notFound("NoSuchEntity", "Policy %s was not found.", arn)
	}
	x := s.showPolicy(p)
	x.Description = p.Description
	return policyResult{x}, nil
}

// builtIn describes an AWS managed policy; its uses are counted in the caller's account.
func builtIn(account, arn string) *Policy {
	path := policyARN().FindStringSubmatch(arn)[2]
	slash := strings.LastIndex(path, "/")
	return &Policy{
		Account: account,
		Name:    path[slash+1:],
		Path:    path[:slash+1],
		ARN:     arn,
		ID:      fmt.Sprintf("ANPA%017X", slices.Index(managedPolicies, path)+1),
		Birth:   Birth{CreatedAt: time.Date(2015, 2, 6, 18, 39, 46, 0, time.UTC)},
	}
}

func (s *Server) deletePolicy(c *call, arn string) (any, *failure) {
	p := s.findPolicy(arn)
	if p == nil {
		return nil, fail("AccessDenied", http.StatusForbidden, "An AWS managed policy cannot be deleted.")
	}
	if attached, boundary := s.policyUses(arn, c.account); attached+boundary > 0 {
		return nil, fail("DeleteConflict", http.StatusConflict, "Cannot delete a policy attached to entities.")
	}
	s.state.Policies = without(s.state.Policies, p)
	return nil, nil
}

// existingPolicy returns the ARN that a call names.
func (s *Server) existingPolicy(c *call) (string, *failure) {
	arn := c.need("PolicyArn", arnShape)
	return arn, cmp.Or(c.violations(), s.acceptPolicyARN(c.account, arn, "Policy %s was not found."))
}
