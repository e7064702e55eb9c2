package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/exposure"
	"reclaim/engine/plan"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file puts one change of access (an exposure.Change) into words, for a plan's rows and for its access sheet.
// accessCells returns the two halves, and accessSummary joins them:
//
//	                           what              reach
//	a security group rule    + in tcp 5432       from EVERYONE (0.0.0.0/0)
//	a policy statement       + dynamodb:Query    on Orders
//
// Start at AccessRow.

// everyone stands out, since it is what a reviewer looks for.
const everyone = "EVERYONE"

// listedInRow is how many actions, resources or principals a row names before it counts them.
const listedInRow = 3

// AccessRow says in a few words what an item opens, the broadest first: "+ in tcp 22 from EVERYONE". It is "" unless the item
// opens access. account is that of the item's stack, or "". nameOf gives the name of a logical ID.
func AccessRow(it *plan.Item, account string, nameOf func(id string) string) string {
	opened := lists.Filter(it.Access, func(c exposure.Change) bool { return standsOut(c, account) })
	return grantMentions(opened, account, nameOf).merged().String()
}

// accessRow is AccessRow for the entry's first resource.
func (e *Entry) accessRow() string { return AccessRow(e.Item(), e.Stack.Account(), e.Stack.Names.Of) }

// removedRule describes a deleted resource that is a single firewall rule: "in tcp 443 from 10.0.0.0/16, of Web". It is
// "" for any other item, and for a rule whose removal opens access, because AccessRow describes that rule.
func removedRule(it *plan.Item, nameOf func(id string) string) string {
	for _, c := range it.Access {
		isWholeResource := c.Kind == exposure.Traffic && c.Path == ""
		if isWholeResource && c.Removed && !c.Opens() {
			ports, peer := accessCells(c)
			return exposure.Named(ports+" "+peer+", of "+c.Subject, nameOf)
		}
	}
	return ""
}

// OpeningCount is "2 open access", or "" if no row does. It includes the rows under other headings that also open
// access, such as the delete of a policy with a Deny.
func (r *Review) OpeningCount() string {
	opens := func(e *Entry) bool { return letsIn(e.Item(), e.Stack.Account()) }
	count := 0
	for _, s := range r.Sections {
		if s.Class == OpensAccess {
			count += s.Count
			continue
		}
		count += len(lists.Filter(s.Entries, func(row *Entry) bool { return slices.ContainsFunc(row.Resources(), opens) }))
	}
	if count == 0 {
		return ""
	}
	return words.Plural(count, "opens", "open") + " access"
}

// arnHead is the start of an ARN that has a type and a name, up to the type. The sheet has the whole ARN.
var arnHead = lazy.Regexp(` arn:aws[a-z-]*:[a-z0-9-]+:[a-z0-9-]+:\d{12}:([a-zA-Z]+[/:])`)

// accessSummary returns a change of access as one phrase for a row.
func accessSummary(c exposure.Change) string {
	c.Resources = withoutParts(lists.Or(c.ExistingData, c.Resources))
	what, reach := accessCells(c)
	if c.Kind == exposure.Statement {
		what = denial(c) + actionsByKind(c.Actions)
	}
	startsWithout := c.Kind == exposure.Setting && c.Old == "" && c.New == "none"
	if startsWithout && c.Setting == exposure.URLSignIn {
		return publicURL
	}
	if startsWithout {
		return "without " + c.Setting
	}
	if c.Kind == exposure.Setting || c.Deny {
		return words.Join(" ", what, reach)
	}
	return words.Join(" ", "+", what, reach)
}

// accessCells says what a change is about, and how far that reaches.
func accessCells(c exposure.Change) (what, reach string) {
	switch c.Kind {
	case exposure.Statement:
		return denial(c) + actionsInBrief(c.Actions), statementReach(c)
	case exposure.Attachment:
		return c.Setting, strings.Join(lists.Map(c.Resources, policyName), ", ")
	case exposure.Traffic:
		if c.Outbound {
			return denial(c) + "out " + c.Ports, "to " + peer(c.Peer, "anywhere")
		}
		return denial(c) + "in " + c.Ports, "from " + peer(c.Peer, everyone)
	}
	return c.Setting + ":", words.Join(" → ", c.Old, c.New)
}

func denial(c exposure.Change) string {
	switch {
	case !c.Deny:
		return ""
	case c.Removed:
		return "no longer denies "
	}
	return "denies "
}

// actionsInBrief counts many actions by service. A wildcard for a whole service is always named.
func actionsInBrief(actions []string) string {
	if len(actions) <= listedInRow {
		return strings.Join(actions, ", ")
	}
	var parts []string
	for _, same := range lists.GroupBy(actions, serviceOf) {
		service := serviceOf(same[0])
		switch {
		case slices.Contains(same, service+":*"):
			parts = append(parts, service+":*")
		case len(same) == 1:
			parts = append(parts, same[0])
		default:
			parts = append(parts, fmt.Sprintf("%s: %d actions", service, len(same)))
		}
	}
	return strings.Join(parts, ", ")
}

func serviceOf(action string) string {
	service, _, _ := strings.Cut(action, ":")
	return service
}

func statementReach(c exposure.Change) string {
	var parts []string
	if len(c.Principals) > 0 {
		parts = append(parts, "for "+someOf(c.Principals, everyone))
	}
	if len(c.Resources) > 0 {
		parts = append(parts, "on "+someOf(c.Resources, "EVERYTHING"))
	}
	if c.Condition != "" {
		parts = append(parts, cmp.Or(urlConditions[c.Condition], "under a condition"))
	}
	return strings.Join(parts, " ")
}

const publicURL = "public URL without sign-in"

// urlConditions has the meaning of the two conditions that limit a function's permission to its URL. Calls through
// the URL may still need a sign-in, so only the first condition proves that the URL is public.
var urlConditions = map[string]string{
	"FunctionUrlAuthType = NONE":   "through a " + publicURL,
	"InvokedViaFunctionUrl = true": "through its URL",
}

// someOf lists a few patterns, or says all if one of them matches everything.
func someOf(patterns []string, all string) string {
	if slices.Contains(patterns, "*") {
		return all
	}
	return words.Some(patterns, listedInRow)
}

// peer says all for the range of all addresses.
func peer(text, all string) string {
	if exposure.Everywhere(text) {
		return all + " (" + text + ")"
	}
	return cmp.Or(text, "nobody")
}

// endOfARN matches what follows an ARN's last slash. A slash in a reference, such as ${Data/Policy}, does not count.
var endOfARN = lazy.Regexp(`(\$\{[^}]*\}|[^/])*$`)

// policyName is the name in a policy's ARN, or the reference that stands for the ARN.
func policyName(arn string) string { return endOfARN().FindString(arn) }
