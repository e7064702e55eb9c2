package describe

import (
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/delta"
)

// This file finds concerns: updates that --yes approves, but that a reviewer must not overlook. Their rows are listed
// under NEEDS ATTENTION, with a warning for the edit:
//
//	a table loses a secondary index         drops index byDay
//	an RDS instance's EngineVersion         major version 15.4 → 16.1
//	a WAF rule goes from Block to Count     rule geo stops blocking
//
// A mention is what a row says of one edit; see mention.go.

// concernOf returns the mentions for a change with a concern, and otherwise nil. A concern only affects how a plan is
// shown.
func concernOf(it *plan.Item, c Change) mentions {
	if it.Intended() != action.Update {
		return nil
	}
	if lowered := loweredOneWay(it, c); lowered != nil {
		return lowered
	}
	service, _, _ := strings.Cut(strings.TrimPrefix(it.Type, "AWS::"), "::")
	switch service {
	case "DynamoDB":
		return droppedIndexes(c)
	case "DocDB", "ElastiCache", "Elasticsearch", "MemoryDB", "Neptune", "OpenSearchService", "RDS":
		return majorUpgrade(c, service, it.Desired.Text("Engine"))
	case "NetworkFirewall", "Route53Resolver", "WAF", "WAFRegional", "WAFv2":
		return endedBlocking(c)
	}
	return nil
}

// needsAttention reports whether an item has a concern, switches something off, or has a side effect that no rollback
// undoes or that changes a default rule.
func needsAttention(it *plan.Item, changes []Change) bool {
	hasConcern := slices.ContainsFunc(changes, func(c Change) bool { return len(concernOf(it, c)) > 0 })
	isNotable := func(e plan.SideEffect) bool { return e.Kind == plan.Sent && (e.Lasting || e.DefaultRule) }
	return hasConcern || consequenceOf(it, changes) != "" || slices.ContainsFunc(it.SideEffects, isNotable)
}

// withOtherEdits appends to some warnings the edits that those warnings do not cover. It returns nil without warnings.
func (c Change) withOtherEdits(warnings mentions, isCovered func(edit) bool) mentions {
	if len(warnings) == 0 {
		return nil
	}
	others := lists.Filter(c.edits(false), func(e edit) bool { return e.IsEdit() && !isCovered(e) })
	return append(warnings, lists.Map(others, c.mentionOf)...)
}

// droppedIndexes names the indexes that a change removes from a table. Queries of such an index fail at once.
func droppedIndexes(c Change) mentions {
	old, new := c.sides()
	if !c.isIndexEdit() || new.Kind() == value.Unknown {
		return nil
	}
	var dropped mentions
	for _, index := range old.AsList() {
		name := index.Fields().Text("IndexName")
		stays := slices.ContainsFunc(new.AsList(), func(other value.Value) bool { return other.Fields().Text("IndexName") == name })
		if name != "" && !stays {
			dropped = append(dropped, warning("drops index "+name))
		}
	}
	return c.withOtherEdits(dropped, func(e edit) bool {
		isWholeIndex := len(e.steps) == 1 || e.Old.Get("IndexName").IsSet()
		return e.Op == delta.Gone && isWholeIndex
	})
}

// loweredOneWay says which value to keep, if a change lowers a size or a version that AWS normally only raises.
func loweredOneWay(it *plan.Item, c Change) mentions {
	for _, m := range it.LoweredOneWayValues() {
		if path, current := value.Path(m.Args[0]), m.Args[1]; path.Overlaps(c.Field.Path) {
			return append(slices.Clone(c.mentions), warning("AWS may refuse: keep "+current))
		}
	}
	return nil
}

// majorUpgrade describes a change of a database's major version, which interrupts the database and cannot be undone.
func majorUpgrade(c Change, service, engine string) mentions {
	if c.Field.Path != "EngineVersion" && c.Field.Path != "ElasticsearchVersion" {
		return nil
	}
	old, new := c.sides()
	from, knowsOld := old.Str()
	to, knowsNew := new.Str()
	if !knowsOld || !knowsNew {
		return nil
	}
	a := strings.Split(from, ".")
	b := strings.Split(to, ".")
	// The major version has two parts in MySQL 8.4, PostgreSQL 9.6, MariaDB 10.11 and Neptune 1.3, but only one part in
	// PostgreSQL 16, Oracle 19 and Redis 7.
	majorParts := 1
	if service == "Neptune" || engine == "mariadb" || (service == "RDS" && len(a[0]) == 1) {
		majorParts = min(2, len(a), len(b))
	}
	if slices.Equal(a[:majorParts], b[:majorParts]) {
		return nil
	}
	return mentions{warning("major version " + from + " → " + to)}
}

// These patterns match a value of a firewall, written as PATH=TEXT.
var (
	// blockingAction matches an action that stops traffic. The override None lets the rules of a group do so.
	blockingAction = lazy.Regexp(`Action(ToUse|s\[\d+]|s|\.Type)?[.=](Block|BLOCK|DROP|REJECT|aws:drop\w*)=?$` +
		`|OverrideAction[.=]None=?$`)
	// exemption matches an entry that keeps one rule of a rule group from blocking.
	exemption = lazy.Regexp(`ExcludedRules|ActionToUse[.=](Allow|Count)=?$`)
)

// endedBlocking names the rules of a firewall that stop blocking, because they get another action or are removed.
func endedBlocking(c Change) mentions {
	ended := lists.Filter(c.edits(false), endsBlocking)
	rules := lists.Map(ended, func(e edit) mention { return warning(ruleOf(e) + " stops blocking") })
	return c.withOtherEdits(rules, endsBlocking)
}

func endsBlocking(e edit) bool {
	path := pathOf(e.steps)
	losesBlock := hasMatch(path, e.Old, blockingAction().MatchString) && !hasMatch(path, e.New, blockingAction().MatchString)
	isNewRule := e.Op == delta.Added && !strings.Contains(string(path), ".Statement.")
	getsExemption := !isNewRule && hasMatch(path, e.New, exemption().MatchString)
	return !e.IsMoved() && (losesBlock || getsExemption)
}

// hasMatch reports whether a value at a path, or a part of that value, matches when it is written as PATH=TEXT.
func hasMatch(path value.Path, v value.Value, matches func(string) bool) (found bool) {
	v.Walk(path, func(at value.Path, part value.Value) bool {
		text, _ := part.Str()
		found = found || (IsSet(part) && matches(string(at)+"="+text))
		return !found
	})
	return found
}

// ruleOf names the innermost firewall rule that an edit lies in.
func ruleOf(e edit) string {
	for _, step := range slices.Backward(e.single().steps) {
		if step.Field != "" {
			return "rule " + step.Name
		}
	}
	if strings.Contains(string(pathOf(e.steps)), "DefaultAction") {
		return "default action"
	}
	return "a rule"
}
