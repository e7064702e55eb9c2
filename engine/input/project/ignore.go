package project

import (
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/input/template"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// Ignores are the paths under ignore: that apply to one stack.
type Ignores []Ignore

// Ignore is one path of one entry under ignore: or omit:.
type Ignore struct {
	// Target is a logical ID, a type, or a construct path, which covers all resources below it.
	Target string     `json:"target"`
	Path   value.Path `json:"path"`

	everyStack       bool // it stands at the top of the file, so most stacks may lack its target
	targetAt, pathAt template.Problem
}

// Ignores returns what applies to a stack: the entries at the top of the file, and its own.
func (f File) Ignores(stack string) Ignores { return slices.Concat(f.ignores, f.Entry(stack).ignores) }

// For returns the paths to leave alone in one resource. construct is "" outside a CDK app.
func (all Ignores) For(id, construct string, schema *resource.Schema) []resource.Managed {
	var managed []resource.Managed
	for _, ignore := range all {
		isOfRoutes := schema.Routes != nil && schema.Routes.Name == ignore.Path.Top()
		hasPath := schema.Param(ignore.Path.Top()) != nil || schema.Witness.Covers(ignore.Path) || isOfRoutes
		if hasPath && ignore.selects(id, construct, schema.Type) {
			managed = append(managed, resource.Managed{Path: ignore.Path, By: words.ManagedByOthers.With().String()})
		}
	}
	return managed
}

func (i Ignore) selects(id, construct, typ string) bool {
	return i.Target == id || i.Target == typ || strings.HasPrefix(construct+"/", i.Target+"/")
}

// Check refuses a path that none of its resources has. It warns of a target that the template lacks, which is no error because
// a condition may leave it out.
func (all Ignores) Check(g *template.Graph) (warnings []words.Message, err error) {
	return checkEntries(all, g, ignored, misfit)
}

// ignored is the effect of the key ignore; see checkEntries.
const ignored = "ignored"

// A pathCheck says why a type cannot have a path under some key, and what to write instead. Both are "" if it can.
type pathCheck func(schema *resource.Schema, path value.Path) (text, hint string)

// checkEntries checks the entries of one key against a template. effect is what the key does to a path, such as "ignored".
func checkEntries(all []Ignore, g *template.Graph, effect string, check pathCheck) (warnings []words.Message, err error) {
	var problems template.Problems
	for _, ignore := range all {
		selected := slices.DeleteFunc(slices.Clone(g.Resources), func(r *template.Resource) bool {
			return !ignore.selects(r.ID, r.Construct(), r.Type)
		})
		if len(selected) > 0 {
			problems = append(problems, ignore.checkPath(selected, check)...)
		} else if warning := ignore.unmatched(g, effect); warning != "" {
			warnings = append(warnings, words.EntryUnmatched.With(warning))
		}
	}
	if len(problems) > 0 {
		return nil, problems
	}
	return slices.CompactFunc(warnings, words.Message.Equal), nil
}

// unmatched warns that a target selects nothing. An entry for every stack gets a warning only if it looks like a typing error
// or a pattern.
func (i Ignore) unmatched(g *template.Graph, effect string) string {
	if strings.Contains(i.Target, "*") {
		p := i.targetAt
		p.Text = fmt.Sprintf("%q matches nothing, because * is not a wildcard here, so nothing is %s for it", i.Target, effect)
		p.Hint = "Write a logical ID, a construct path or a type"
		if effect == ignored {
			p.Hint += ". To keep all outside changes, write drift: keep"
		}
		return p.String()
	}
	var targets []string
	for _, r := range g.Resources {
		targets = append(targets, r.ID, r.Type)
		for construct := r.Construct(); strings.Contains(construct, "/"); {
			targets = append(targets, construct)
			construct, _, _ = strings.CutLast(construct, "/")
		}
	}
	slices.Sort(targets)
	near := template.Nearest(i.Target, slices.Compact(targets))
	if near == "" && i.everyStack {
		return ""
	}
	p := i.targetAt
	p.Text = fmt.Sprintf("the stack has no resource, type or construct %q, so nothing is %s for it", i.Target, effect)
	if near != "" {
		p.Hint = words.HintDidYouMean.With(near).String()
	}
	return p.String()
}

// checkPath returns no problem if the path fits one of the resources.
func (i Ignore) checkPath(selected []*template.Resource, check pathCheck) template.Problems {
	var first template.Problems
	for _, r := range selected {
		p := i.pathAt
		p.Text, p.Hint = check(r.Schema, i.Path)
		if p.Text == "" {
			return nil
		}
		if first == nil || r.Schema.Param(i.Path.Top()) != nil {
			first = template.Problems{p}
		}
	}
	return first
}

// The steps of a value.Path: a name, or in brackets an index, a quoted name, or an item's key and its value.
const (
	plainName  = `[^.\[\]=" ]+`
	quotedName = `"(?:[^"\\]|\\.)*"`
	bracketed  = `\[(?:[0-9]+|` + quotedName + `|(` + plainName + `)=(?:` + plainName + `|` + quotedName + `))\]`
)

var (
	pathShape = lazy.Regexp(`^` + plainName + `(?:\.` + plainName + `|` + bracketed + `)*$`)
	pathStep  = lazy.Regexp(`\.?(` + plainName + `)|` + bracketed)
)

// misfit is the pathCheck of ignore:. It accepts every path that the type has.
func misfit(schema *resource.Schema, path value.Path) (text, hint string) {
	if resource.IsCustom(schema.Type) {
		return "a custom resource is never read, so there is nothing to ignore", "Remove the entry"
	}
	if string(path) == schema.Witness.Name { // It may be an output, which stands for its sources.
		return "", ""
	}
	field := &resource.Field{Type: resource.TObject, Fields: slices.Concat(schema.Params, schema.Routes.Fields())}
	reached := ""
	for _, match := range pathStep().FindAllStringSubmatch(string(path), -1) {
		step := match[0]
		name := match[1]
		itemKey := match[2]
		switch {
		case field == nil || field.Type == resource.TAny:
			return "", ""
		case field.Type == resource.TObject && field.Lookup(name) == nil:
			return fmt.Sprintf("%s has no property %s", schema.Type, reached+step), similarField(field, name)
		case field.Type == resource.TObject:
			field = field.Lookup(name)
		case field.Type == resource.TMap && itemKey == "":
			field = field.Elem
		case field.Type == resource.TList && field.ItemKey != "" && itemKey != field.ItemKey:
			return "the items of " + reached + " are identified by their " + field.ItemKey, fmt.Sprintf("Write %s[%s=NAME]", reached, field.ItemKey)
		case field.Type == resource.TList && name == "" && itemKey == field.ItemKey:
			field = field.Elem
		default:
			return reached + " has no part " + step + " that is compared separately", "Write " + reached
		}
		reached += step
	}
	return "", ""
}

func similarField(object *resource.Field, name string) string {
	var names []string
	for _, f := range object.Fields {
		names = append(names, f.Name)
	}
	if near := template.Nearest(name, names); near != "" {
		return words.HintDidYouMean.With(near).String()
	}
	return words.HintItHas.With(words.Some(names, 10)).String()
}

// ignores reads a map from targets to a path or a list of paths.
func (r *reader) ignores(n *yaml.Node, where string, everyStack bool) Ignores {
	const hint = "Write paths as a plan shows them, such as DesiredCount or Tags[Key=team]"
	var all Ignores
	r.members(n, where, nil, func(target string, key, v *yaml.Node) {
		if strings.Trim(target, "/") == "" {
			r.fail(key, where, "Write a logical ID, a construct path or a type", "%q does not identify a resource", target)
			return
		}
		in := where + "." + target
		paths := []*yaml.Node{v}
		if v.Kind == yaml.SequenceNode && len(v.Content) > 0 {
			paths = v.Content
		}
		for _, path := range paths {
			if path.Kind != yaml.ScalarNode || path.Tag == "!!null" || !pathShape().MatchString(path.Value) {
				r.fail(path, in, hint, "expected the path of a property, found %s", describe(path))
				continue
			}
			all = append(all, Ignore{Target: strings.Trim(target, "/"), Path: value.Path(path.Value), everyStack: everyStack,
				targetAt: r.place(key, where), pathAt: r.place(path, in)})
		}
	})
	return all
}
