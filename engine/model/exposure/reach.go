package exposure

import (
	"slices"
	"strings"

	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
)

// Reach says how far a change opens access, whether or not its subject is new. Reach only orders what is displayed. It
// is never stored, and no exit code depends on it, unlike on [Change.Opens].
type Reach int

// The reaches, from the narrowest to the widest.
const (
	Limited     Reach = iota // nothing that is listed below
	Powerful                 // the subject gets all actions of a service, or can raise its own permissions
	ToOutsiders              // another account gets access, or the users of an identity provider do
	ToAnyTenant              // every customer of an identity provider may get access, such as any repository on GitHub
	ToEveryone
)

// Reach returns the reach of a change in a stack that belongs to an account. If the account is "", no other account
// is recognized.
func (c Change) Reach(account string) Reach {
	isBroad := c.Broad && c.Opens()
	isOfIdentity := c.Kind == Attachment || (c.Kind == Statement && len(c.Principals) == 0)
	federation, isFederated := c.Federation()
	switch {
	case isBroad && !isOfIdentity:
		return ToEveryone
	case isFederated && federation.mayAdmitAnyTenant:
		return ToAnyTenant
	case isFederated, len(c.OtherAccounts(account)) > 0:
		return ToOutsiders
	case isBroad, len(c.Escalations()) > 0:
		return Powerful
	}
	return Limited
}

func (c Change) allowsMore() bool { return c.Kind == Statement && c.Effect == Wider && !c.Deny }

// An Outsider is another account, or a user or role of that account.
type Outsider struct {
	Principal string // as the statement has it
	Account   string
	Identity  string // "role/deploy", or "" for the whole account
}

// accountPrincipal matches an account ID, or the ARN of an identity. A secret or masked account does not match.
var accountPrincipal = lazy.Regexp(`^(?:arn:[^:]+:(?:iam|sts)::)?(\d{12})(?::root|:(.+))?$`)

// principalKeys are the condition keys that name the callers of a statement for every principal, in lower case.
var principalKeys = []string{"aws:principalaccount", "aws:principalarn", "kms:calleraccount"}

// OtherAccounts returns the principals outside an account that the change grants access to.
func (c Change) OtherAccounts(own string) (outsiders []Outsider) {
	if own == "" || !c.allowsMore() || c.onlyDeliversLogs(own) {
		return nil
	}
	for _, principal := range c.Principals {
		callers := []string{principal}
		if principal == "*" {
			callers = c.requiredValues(func(key string) bool { return slices.Contains(principalKeys, key) })
		}
		for _, caller := range callers {
			found := accountPrincipal().FindStringSubmatch(caller)
			if found != nil && found[1] != own {
				outsiders = append(outsiders, Outsider{Principal: principal, Account: found[1], Identity: found[2]})
			}
		}
	}
	return outsiders
}

// onlyDeliversLogs reports whether the change only lets its principals write an account's logs to a bucket. In older
// Regions, Elastic Load Balancing does that from an account of AWS, instead of as a service principal.
func (c Change) onlyDeliversLogs(account string) bool {
	isOtherAction := func(action string) bool { return action != "s3:PutObject" }
	isOtherPlace := func(resource string) bool { return !strings.Contains(resource, "/AWSLogs/"+account+"/") }
	onlyWrites := !slices.ContainsFunc(c.Actions, isOtherAction)
	return onlyWrites && len(c.Resources) > 0 && !slices.ContainsFunc(c.Resources, isOtherPlace)
}

// A Federation is a role's trust in OIDC or SAML providers.
type Federation struct {
	Providers []string // a host, a SAML provider's name, or the mention of a resource
	Subjects  []string // the patterns of which a token's subject must match one
	// AnySubject is set if the trust is known to accept every subject of an OIDC provider. A trust without a readable
	// condition is not, because a condition that a custom resource computes leaves no trace in a Change.
	AnySubject bool

	mayAdmitAnyTenant bool // no subject is required, or a pattern leaves the subject's owner open
}

// anyOwner matches a subject whose pattern begins with a wildcard, or does so after the prefix of GitHub or GitLab.
var anyOwner = lazy.Regexp(`^(repo:|project_path:)?\*`)

// identityPools issues tokens for the Cognito identity pools of all accounts.
const identityPools = "cognito-identity.amazonaws.com"

// providerHead is the part of a provider's ARN before its host or name.
var providerHead = lazy.Regexp(`^arn:.*:(oidc|saml)-provider/`)

// Federation returns the identity providers whose users the change lets assume a role. The action decides, because a
// provider that the stack creates has no ARN yet. A role for particular identity pools serves the app's own users, and
// is no federation in this sense.
func (c Change) Federation() (f Federation, ok bool) {
	allows := func(action string) bool {
		return slices.ContainsFunc(c.Actions, func(listed string) bool { return strings.EqualFold(listed, action) })
	}
	isOIDC := allows("sts:AssumeRoleWithWebIdentity")
	isFederated := isOIDC || allows("sts:AssumeRoleWithSAML") || slices.ContainsFunc(c.Principals, providerHead().MatchString)
	if !c.allowsMore() || !isFederated {
		return Federation{}, false
	}
	pools := c.requiredValues(func(key string) bool { return key == identityPools+":aud" })
	for _, principal := range c.Principals {
		isOwnPool := principal == identityPools && len(pools) > 0
		if !isOwnPool {
			f.Providers = append(f.Providers, providerHead().ReplaceAllString(principal, ""))
		}
	}
	f.Subjects = c.requiredValues(func(key string) bool { return strings.HasSuffix(key, ":sub") })
	f.AnySubject = isOIDC && c.Condition != "" && len(f.Subjects) == 0
	limitsOwner := len(f.Subjects) > 0 && !slices.ContainsFunc(f.Subjects, anyOwner().MatchString)
	f.mayAdmitAnyTenant = isOIDC && !limitsOwner
	return f, len(f.Providers) > 0
}

// requiredValues returns the values that the condition compares some keys with. isKey gets a key in lower case.
func (c Change) requiredValues(isKey func(string) bool) (required []string) {
	for _, condition := range c.Conditions() {
		operator, key := condition.operatorAndKey()
		if isKey(key) && !strings.Contains(operator, "not") {
			required = append(required, condition.Values...)
		}
	}
	return required
}

// escalatingActions let a caller give itself more permissions, or act as another identity. They are in lower case.
var escalatingActions = []string{
	"iam:attachgrouppolicy", "iam:attachrolepolicy", "iam:attachuserpolicy",
	"iam:putgrouppolicy", "iam:putrolepolicy", "iam:putuserpolicy",
	"iam:createpolicyversion", "iam:setdefaultpolicyversion",
	"iam:createaccesskey", "iam:createloginprofile", "iam:updateloginprofile",
	"iam:updateassumerolepolicy", "iam:addusertogroup", "iam:passrole",
}

// allIdentities matches a Resource that includes every role, user, group or policy.
var allIdentities = lazy.Regexp(`^(arn:[^:]+:iam::[^:]+:((role|user|group|policy)/)?)?\*$`)

// Escalations returns the change's actions with which its subject can raise its own permissions.
func (c Change) Escalations() []string {
	if !c.allowsMore() || len(c.Principals) > 0 || !slices.ContainsFunc(c.Resources, allIdentities().MatchString) {
		return nil
	}
	return lists.Filter(c.Actions, func(pattern string) bool {
		pattern = strings.ToLower(pattern)
		return slices.ContainsFunc(escalatingActions, func(action string) bool { return matches(pattern, action) })
	})
}
