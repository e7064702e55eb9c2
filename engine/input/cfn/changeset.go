package cfn

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/words"
)

// ChangeSet is what an update would do.
type ChangeSet struct {
	Status, Reason string
	Changes        []Change

	ID, Stack            string
	Obsolete             bool              // the stack has been updated since
	Spent                bool              // its execution has begun, whatever became of it
	RevertsDrift         bool              // it is drift-aware
	Available, Executing bool              // it can be executed; it is being executed
	Parameters, Resolved map[string]string // as of a Stack
}

// Change is what an update would do to one resource.
type Change struct {
	ID, Action, Replacement string
	Physical                string   // of the object, if there is one
	PolicyAction            string   // what becomes of the object: "Retain", "ReplaceAndDelete", …
	Scope                   []string // the attributes that change
	Details                 []Detail
	Nested                  *ChangeSet // of a nested stack
}

// Detail is one cause of a Change.
type Detail struct {
	Attribute, Name string // "Properties", "ImageId"
	Source, Cause   string // "ResourceAttribute", "Network.Outputs.VpcId"
	Dynamic         bool   // known only during the update
	Recreation      string // "Never", "Conditionally" or "Always"
}

// attribute counts the property Tags as the attribute, because CloudFormation reports tags as either.
func (d Detail) attribute() string {
	if d.Attribute == "Properties" && d.Name == tags {
		return tags
	}
	return d.Attribute
}

// Pending reports whether CloudFormation is still working the changes out.
func (c ChangeSet) Pending() bool {
	return c.Status == "CREATE_PENDING" || c.Status == "CREATE_IN_PROGRESS"
}

// Usable reports whether the change set says what an update would do. CloudFormation calls one without changes failed.
func (c ChangeSet) Usable() bool { return c.Status == "CREATE_COMPLETE" || ChangesNothing(c.Reason) }

// ChangesNothing reports whether a change set failed only because it had nothing to do.
func ChangesNothing(reason string) bool {
	return strings.Contains(reason, "didn't contain changes") || strings.Contains(reason, "No updates are to be performed")
}

// Check refuses a change set unless it shows that it changes only DeletionPolicy and UpdateReplacePolicy.
// Any update also reads SSM parameters again, so a newer "latest AMI" would replace an instance.
func (c ChangeSet) Check() error {
	if c.Status != "CREATE_COMPLETE" {
		return words.LetGoChangeSetFailed.With(cmp.Or(c.Reason, c.Status))
	}
	if others := c.BeyondPolicies(); len(others) > 0 {
		return words.LetGoWouldChange.With(strings.Join(others, ", "))
	}
	return nil
}

// CheckFor is Check for a change set of the template that GetTemplate has shown. It says so if a lost character may be the cause.
func (c ChangeSet) CheckFor(s *Stack) error {
	mayBeMangled := func(change Change) bool {
		what := c.beyond(change, onlyPolicies) // a property, or an attribute such as Metadata
		return what != "" && s.questionMarks(change.ID, "Properties", what)+s.questionMarks(change.ID, what) > 0
	}
	if slices.ContainsFunc(c.Changes, mayBeMangled) {
		return words.LetGoMangled.With(strings.Join(c.BeyondPolicies(), ", "))
	}
	return c.Check()
}

// BeyondPolicies names what a change set does besides changing the two policies.
func (c ChangeSet) BeyondPolicies() []string { return c.otherChanges("", onlyPolicies) }

// Beyond names what a change set does besides adding some resources, and changing tags and policies.
func (c ChangeSet) Beyond(added []string) []string {
	c.Changes = slices.DeleteFunc(slices.Clone(c.Changes), func(change Change) bool {
		return change.Action == "Add" && slices.Contains(added, change.ID)
	})
	return c.otherChanges("", append([]string{tags}, onlyPolicies...))
}

const tags = "Tags"

var onlyPolicies = []string{deletionPolicy, updateReplacePolicy}

// otherChanges names the changes that go beyond some attributes.
func (c ChangeSet) otherChanges(path string, allowed []string) (out []string) {
	for _, change := range c.Changes {
		if what := c.beyond(change, allowed); what != "" {
			out = append(out, path+change.ID+" ("+what+")")
		}
		if change.Nested != nil {
			out = append(out, change.Nested.otherChanges(path+change.ID+"/", allowed)...)
		}
	}
	return out
}

// beyond names what else a change does, or may do.
func (c ChangeSet) beyond(change Change, allowed []string) string {
	// An attribute counts as harmless once a detail has explained it. What remains of the scope is unexplained.
	harmless := slices.Clone(allowed)
	for _, d := range change.Details {
		if !slices.Contains(allowed, d.attribute()) && !c.follows(change, d) {
			return cmp.Or(d.Name, d.Attribute, change.Action)
		}
		harmless = append(harmless, d.Attribute)
	}
	if change.Action != "Modify" || change.Replacement == "True" || len(change.Scope)+len(change.Details) == 0 {
		return cmp.Or(change.Action, "unknown")
	}
	return strings.Join(slices.DeleteFunc(slices.Clone(change.Scope), func(s string) bool { return slices.Contains(harmless, s) }), ", ")
}

// follows reports whether a detail only says that something may change if another change of this set does more than it shows.
// CloudFormation says so of every nested stack, and of every Fn::GetAtt of a resource whose policy changes. Those changes are checked too.
func (c ChangeSet) follows(change Change, d Detail) bool {
	cause, _, _ := strings.Cut(d.Cause, ".")
	switch d.Source {
	case "Automatic":
		return d.Dynamic && change.Nested != nil
	case "ResourceAttribute", "ResourceReference":
		return d.Dynamic && slices.ContainsFunc(c.Changes, func(other Change) bool { return other.ID == cause })
	}
	return false
}
