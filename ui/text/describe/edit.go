package describe

import (
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/ui/text/delta"
)

// This file splits one changed property into edits, and names the place of each. For example, one change of a task
// definition's ContainerDefinitions may have three edits:
//
//	ContainerDefinitions[web] env B     is added
//	ContainerDefinitions[web].Image     gets another tag
//	ContainerDefinitions[web]           moves from position 2 to 1
//
// Start at Change.edits. summary.go words the edits for a row, and diff.go for a diff.

// An edit is a part of a change that is shown as a whole: a scalar, a policy statement, a security group rule, or any
// value that is added or removed.
type edit struct {
	delta.Node
	steps []value.Step // from the resource's properties
}

// edits takes a change apart. Unless all is set, equal parts are left out and switched-off parts come first. The move of
// a list item is an edit of its own, and comes after the edits of values.
func (c Change) edits(all bool) []edit {
	old, new := c.sides()
	var out, moves []edit
	var add func(e edit)
	add = func(e edit) {
		if e.IsMoved() {
			moves = append(moves, edit{Node: delta.Node{Op: delta.Changed, Old: e.Old, New: e.New, Move: e.Move}, steps: e.steps})
			e.Move = delta.Move{}
		}
		onBothSides := e.Op != delta.Added && e.Op != delta.Gone
		switch {
		case e.Op == delta.Same && !all:
		case onBothSides && e.hasMembers():
			for _, member := range e.members() {
				add(member)
			}
		default:
			out = append(out, e)
		}
	}
	for _, n := range c.gaps.earlier().Between(old, new) {
		add(edit{Node: n, steps: c.steps})
	}
	if len(c.switchedOff) > 0 && !all {
		out = matchesFirst(out, c.switchesOff)
	}
	return append(out, moves...)
}

func (c Change) switchesOff(e edit) bool {
	return slices.ContainsFunc(c.switchedOff, func(s Switch) bool { return s.isEditedBy(e) })
}

// movedItem names the item of a move. It is "" if the edit's label has the item's name already.
func (g gaps) movedItem(e edit) string {
	switch {
	case e.last().Field != "":
		return ""
	case e.New.Kind() == value.Object || e.New.Kind() == value.List:
		return "an item"
	}
	return shorten(g.brief(e.New))
}

// HasRules reports whether the change is about statements of a policy or rules of a security group.
func (c Change) HasRules() bool {
	var has func(e edit) bool
	has = func(e edit) bool { return e.isStatement() || e.isRule() || slices.ContainsFunc(e.members(), has) }
	return slices.ContainsFunc(c.edits(false), has)
}

// hasMembers reports whether the edit can be taken apart. A statement or a rule is not.
func (e edit) hasMembers() bool { return len(e.Members()) > 0 && !e.isStatement() && !e.isRule() }

func (e edit) isStatement() bool { return delta.IsStatement(e.Value()) && e.keepsShape() }

func (e edit) isRule() bool {
	return e.Value().Get("IpProtocol").IsSet() && !e.Value().Sensitive() && e.keepsShape()
}

// keepsShape is false for a text that takes the place of an object, or the other way round.
func (e edit) keepsShape() bool { return len(e.Members()) > 0 }

// members returns the parts of an edit. The member that names an item is left out if it says nothing but that name.
func (e edit) members() []edit {
	var out []edit
	members := e.Members()
	var oldIndex, newIndex int
	for _, n := range members {
		step := value.Step{Name: n.Name, Field: n.Key, Bracketed: n.Item}
		unnamedItem := n.Item && n.Key == ""
		onlyNamesItem := !n.Item && n.Name == e.last().Field && len(members) > 1
		policyVersion := n.Name == "Version" && n.Op == e.Op && e.Value().Get("Statement").IsSet() // every policy has it
		switch {
		case unnamedItem && n.Op == delta.Gone:
			step.Name = strconv.Itoa(oldIndex)
		case unnamedItem:
			step.Name = strconv.Itoa(newIndex)
		case n.Op != delta.Changed && (onlyNamesItem || policyVersion):
			continue
		}
		if n.Op != delta.Added {
			oldIndex++
		}
		if n.Op != delta.Gone {
			newIndex++
		}
		out = append(out, edit{Node: n, steps: append(slices.Clip(e.steps), step)})
	}
	return out
}

func (e edit) last() value.Step {
	if len(e.steps) == 0 {
		return value.Step{}
	}
	return e.steps[len(e.steps)-1]
}

// single descends into an edit while it has only one member, so that {To: {Url: x}} takes one line, as To.Url.
func (e edit) single() edit {
	for e.hasMembers() && len(e.members()) == 1 {
		e = e.members()[0]
	}
	return e
}

// leaves returns the innermost parts of an edit.
func (e edit) leaves() []edit {
	if !e.hasMembers() {
		return []edit{e}
	}
	return slices.Concat(lists.Map(e.members(), edit.leaves)...)
}

// place returns the steps of the edit's path, without the position of a statement, a rule or a scalar list item. That
// position would mean nothing to the user.
func (e edit) place() []value.Step {
	steps := e.steps
	last := e.last()
	text, _ := e.Value().Str()
	_, err := strconv.Atoi(last.Name)
	namedByPositionOrValue := last.Field == "" && (err == nil || last.Name == text)
	plainItem := last.Bracketed && namedByPositionOrValue && !e.hasMembers()
	if plainItem || (last.Bracketed && e.isStatement()) {
		steps = steps[:len(steps)-1]
	}
	if n := len(steps); e.isStatement() && n > 1 && steps[n-1].Name == "Statement" {
		steps = steps[:n-1]
	}
	return steps
}

// segments spells steps as the template does, one text for each property: "ContainerDefinitions[web]", "Image".
// An environment variable is "env NAME" in each of its spellings, and the Value of a named pair is shown under the name alone.
func segments(steps []value.Step) []string {
	var out []string
	for i, step := range steps {
		n := len(out)
		switch {
		case n == 0:
			out = append(out, step.Name)
		case step.Field != "" && slices.Contains(variableLists, out[n-1]):
			out[n-1] = "env " + step.Name
		case n > 1 && out[n-2] == "Environment" && out[n-1] == "Variables":
			out = append(out[:n-2], "env "+step.Name)
		case step.Bracketed:
			out[n-1] += "[" + step.Name + "]"
		case strings.EqualFold(step.Name, "Value") && steps[i-1].Field != "": // the pair's name stands for it
		default:
			out = append(out, step.Name)
		}
	}
	return out
}

// variableLists are the names under which types keep a list of environment variables.
var variableLists = []string{"Environment", "EnvironmentVariables", "environment", "env"}

// joinSegments makes a path of segments.
func joinSegments(segments []string) string {
	return strings.ReplaceAll(strings.Join(segments, "."), ".env ", " env ")
}

// Path is a property's path as a diff shows it: "ContainerDefinitions[web] env DB_HOST".
func Path(path value.Path) string { return joinSegments(segments(path.Steps())) }
