package ci

import (
	"cmp"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/input/template"
	"reclaim/engine/model/access"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// A planner may read only the functions and parameters of its own app, so this file collects their names. For the stack
// shop, a function without a name is covered by shop-*, which also covers the function that a pull request adds.

// addGeneratedNames adds the names that Reclaim would generate in some stacks. Every stack gets them for every type in
// use, so that a stack's first function needs no new permission if another stack has one.
func (ci *CI) addGeneratedNames(u *access.Usage, stacks []string) {
	for _, typ := range u.Types {
		named, isPrivate := ci.Types.PrivateName(typ)
		if !isPrivate {
			continue
		}
		for _, stack := range stacks {
			u.AddName(named.Type, generatedNames(stack, named.Name))
		}
	}
}

// addDeclaredNames adds the names that a template gives.
func (ci *CI) addDeclaredNames(u *access.Usage, g *template.Graph) {
	for _, r := range g.Resources {
		named, isPrivate := ci.Types.PrivateName(r.Type)
		if !isPrivate {
			continue
		}
		name := nameIn(r.Sketch(nil), named)
		refersToOther := r.Type != named.Type && name == "*" // Such as a version, whose function has its own entry.
		if name != "" && !refersToOther {
			u.AddName(named.Type, name)
		}
	}
}

// addRecordedNames adds the names of existing objects, which an import, a move or an earlier template may have given them.
func (ci *CI) addRecordedNames(u *access.Usage, records []record.Record) {
	for i := range records {
		r := &records[i]
		named, isPrivate := ci.Types.PrivateName(r.Type)
		if !isPrivate {
			continue
		}
		name := cmp.Or(nameIn(r.Params, named), decide.PinnedName(r, named))
		if name != "" {
			u.AddName(named.Type, name)
		}
	}
}

// nameIn returns the pattern of the name in some params, or "". A version may give its function's name as the end of an ARN.
func nameIn(params value.Map, named *resource.Schema) string {
	name := template.Pattern(params[named.Name.Param])
	return name[strings.LastIndex(name, ":")+1:]
}

// generatedNames returns a pattern for every name that a rule generates in a stack.
func generatedNames(stack string, rule *resource.NameRule) string {
	head, _ := decide.NameParts(stack, "", rule)
	return strings.TrimRight(head, "-") + "-*"
}
