// Package exposure says how a change of a resource's params changes who can reach it, who may do what, and how its data is protected.
//
// Providers declare each type's [Rule]s, and the planner stores the [Change]s that they find in the plan's items. The rules cannot cover
// every way to open access, and no condition is evaluated. So an empty result never proves that nothing gets wider.
// A Change must never show a secret or its hash. Start with Rule and Compare in rule.go; each kind of rule has a file.
package exposure

import (
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
)

// Area is a section of the sheet.
type Area string

const (
	Network     Area = "network"     // who can connect
	Permissions Area = "permissions" // who may do what
	Public      Area = "public"      // settings that let everyone in
	Protection  Area = "protection"  // encryption, backups and protection from deletes
)

// Kind says which members of a Change are set.
type Kind string

const (
	Statement  Kind = "statement"  // Principals may do Actions on Resources, under Condition
	Attachment Kind = "attachment" // Subject gets the permissions of Resources, which are of the sort that Setting says
	Traffic    Kind = "traffic"    // Subject lets Ports pass, from or to Peer
	Setting    Kind = "setting"    // Subject's Setting goes from Old to New
)

// Effect is what a change does to access.
type Effect string

const (
	Wider    Effect = "wider"
	Narrower Effect = "narrower"
	Same     Effect = "same"    // another rule covers it, both before and after
	Unclear  Effect = "unclear" // it may be either: the value is secret, not known yet, or beyond comparison
)

// Change is one line of the sheet. Its texts name a resource of the stack as ${ID}, whether or not its value is known yet; see Named.
type Change struct {
	Area   Area       `json:"area"`
	Kind   Kind       `json:"kind"`
	Effect Effect     `json:"effect"`
	Path   value.Path `json:"path,omitempty"` // the property; empty if the whole resource is the rule
	// Subject is whose access changes: the role of a policy, the group of a rule.
	Subject string `json:"subject"`
	// Removed is set if a statement, attachment or traffic rule goes away. Removing one that denies makes access wider.
	Removed bool `json:"removed,omitempty"`
	Deny    bool `json:"deny,omitempty"`
	// Broad is set if it opens something to everyone, or allows all actions of a service.
	Broad bool `json:"broad,omitempty"`
	// Initial is set if the plan creates the subject, so that there was no access to compare with.
	Initial bool `json:"initial,omitempty"`
	// Restored is set if a rollback creates the resource again. Such access is never routine, because the release may
	// have revoked it on purpose. A saved plan derives the field from its item.
	Restored bool `json:"-"`
	// ExistingData lists those of an Initial statement's Resources that hold data and that the plan does not create.
	ExistingData []string `json:"existingData,omitempty"`
	// EffectAlone and BroadAlone are set on a removal that another resource's change makes up for. They apply if that is left out.
	EffectAlone Effect `json:"effectAlone,omitempty"`
	BroadAlone  bool   `json:"broadAlone,omitempty"`

	Principals []string `json:"principals,omitempty"` // empty if the statement is about the subject's own permissions
	Actions    []string `json:"actions,omitempty"`
	Resources  []string `json:"resources,omitempty"` // empty if the statement is about the subject itself
	Condition  string   `json:"condition,omitempty"` // see Conditions

	Outbound bool   `json:"outbound,omitempty"`
	Ports    string `json:"ports,omitempty"` // "tcp 443", "all traffic"
	Peer     string `json:"peer,omitempty"`  // a range of addresses, a group or a prefix list
	// Guards are the IDs of the resources behind the subject.
	Guards []string `json:"guards,omitempty"`

	Setting string `json:"setting,omitempty"` // "public access block"
	Old     string `json:"old,omitempty"`     // empty if the resource is new
	New     string `json:"new,omitempty"`

	Note string `json:"note,omitempty"` // the template's own description
}

// Opens reports whether the change deserves a reviewer's attention. Every new role is allowed something, so of a new subject only what
// is broad or reaches existing data does.
func (c Change) Opens() bool {
	mayWiden := c.Effect == Wider || c.Effect == Unclear
	routine := (c.Initial && len(c.ExistingData) == 0) || c.isWiring()
	isNotable := c.Broad || c.Restored || !routine
	return mayWiden && isNotable
}

// WidensOwnAccess reports whether the change may let its subject do more, as opposed to letting others use the subject.
func (c Change) WidensOwnAccess() bool {
	mayWiden := c.Effect == Wider || (c.Effect == Unclear && !c.Removed)
	return c.Area == Permissions && len(c.Principals) == 0 && mayWiden
}

// IsPolicyOf reports whether the change is a statement in the resource policy of the resource with this logical ID.
func (c Change) IsPolicyOf(id string) bool {
	return c.Kind == Statement && c.Subject == Mention(id) && len(c.Principals) > 0
}

// ownSourceTest and ownSourceARN match a condition that only the template's own resource fulfils: the source's ARN is
// that resource's, or lies below it.
var (
	ownSourceTest = lazy.Regexp(`^((ArnEquals|ArnLike|StringEquals|StringLike) (?i:aws):)?SourceArn$`)
	ownSourceARN  = lazy.Regexp(`^(arn:([^: ]*:){4})?` + mentionForm + `([/:]\S*)?$`)
)

func (c Condition) requiresOwnSource() bool {
	return ownSourceTest().MatchString(c.Test) && len(c.Values) == 1 && ownSourceARN().MatchString(c.Values[0])
}

// isWiring reports whether the change only lets a service call on behalf of the template's own resource, as an API calls its function.
// Who may reach that resource is judged where that is set.
func (c Change) isWiring() bool {
	isNoService := func(principal string) bool { return !strings.HasSuffix(principal, ".amazonaws.com") }
	forServices := len(c.Principals) > 0 && !slices.ContainsFunc(c.Principals, isNoService)
	grants := c.Kind == Statement && !c.Deny && !c.Removed
	return grants && forServices && slices.ContainsFunc(c.Conditions(), Condition.requiresOwnSource)
}

// key is equal for two changes about the same access, wherever the template declares it, and whether it comes or goes.
func (c Change) key() string {
	return fmt.Sprintf("%s %q %t %q %q %q %q %t %q %q %q %q", c.Kind, c.Subject, c.Deny, c.Principals, c.Actions, c.Resources, c.Condition,
		c.Outbound, c.Ports, c.Peer, c.Setting, c.New)
}

// SameAs reports whether both changes say the same.
func (c Change) SameAs(o Change) bool { return c.Removed == o.Removed && c.key() == o.key() }

// SettleMoves finds what one resource gives up and another declares, as when a policy is renamed. That leaves access the same.
func SettleMoves(changes []*Change) {
	for _, alike := range lists.GroupBy(changes, (*Change).key) {
		moves := slices.ContainsFunc(alike, goes) && slices.ContainsFunc(alike, comes)
		if !moves || alike[0].mayDiffer() {
			continue
		}
		for _, c := range alike {
			if c.Removed && c.Effect != Same {
				c.EffectAlone = c.Effect
				c.BroadAlone = c.Broad
			}
			c.Effect = Same
			c.Broad = false
		}
	}
}

// SettlePart corrects the removals in a part of a plan for the changes that are left out of it.
func SettlePart(part, leftOut []*Change) {
	stillDeclared := map[string]bool{}
	for _, c := range lists.Filter(leftOut, goes) {
		stillDeclared[c.key()] = !c.mayDiffer()
	}
	for _, alike := range lists.GroupBy(part, (*Change).key) {
		for _, c := range lists.Filter(alike, goes) {
			switch {
			case stillDeclared[c.key()]:
				c.Effect = Same
				c.Broad = false
				c.EffectAlone = ""
				c.BroadAlone = false
			case c.EffectAlone != "" && !slices.ContainsFunc(alike, comes):
				c.Effect = c.EffectAlone
				c.Broad = c.BroadAlone
			}
		}
	}
}

func goes(c *Change) bool  { return c.Removed }
func comes(c *Change) bool { return !c.Removed }

// mayDiffer reports whether a change with the same key can be about other access, because all secrets read alike.
func (c Change) mayDiffer() bool { return strings.Contains(c.key(), secret) }

// URLSignIn is the Setting of a change to the authentication of a function's URL. Plans store this text.
const URLSignIn = "sign-in for the URL"
