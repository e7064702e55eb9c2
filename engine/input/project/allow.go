package project

import (
	"cmp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
)

// Allow has the standing approvals under allow:.
type Allow struct {
	Revisions                    *bool // nil if the key is not set
	Deletes, Replaces, Unguarded []Pattern
	Redeploys                    []string // the runs of rolled-back releases
}

func (a Allow) isZero() bool {
	return a.Revisions == nil && len(a.Deletes)+len(a.Replaces)+len(a.Unguarded)+len(a.Redeploys) == 0
}

// Pattern is one entry of a list under allow:.
type Pattern struct {
	Text string
	At   template.Problem // its position
}

// Allowed returns the standing approvals of a stack: those at the top of the file, and its own. Its own setting
// for revisions wins.
func (f File) Allowed(stack string) Allow {
	own := f.Entry(stack).allow
	return Allow{
		Revisions: cmp.Or(own.Revisions, f.allow.Revisions),
		Deletes:   slices.Concat(f.allow.Deletes, own.Deletes),
		Replaces:  slices.Concat(f.allow.Replaces, own.Replaces),
		Unguarded: slices.Concat(f.allow.Unguarded, own.Unguarded),
		Redeploys: slices.Concat(f.allow.Redeploys, own.Redeploys),
	}
}

func (r *reader) allow(n *yaml.Node, where string) Allow {
	var allow Allow
	r.members(n, where, []string{"revisions", "delete", "replace", "unguarded", "redeploy", "data-loss"}, func(name string, key, v *yaml.Node) {
		switch in := where + "." + name; name {
		case "revisions":
			allow.Revisions = new(r.boolean(v, in))
		case "delete":
			allow.Deletes = r.patterns(v, in)
		case "replace":
			allow.Replaces = r.patterns(v, in)
		case "unguarded":
			allow.Unguarded = r.patterns(v, in)
		case "redeploy":
			allow.Redeploys = r.runs(v, in)
		case "data-loss":
			r.fail(key, where, "Pass --allow-data-loss NAME to the one deploy that needs it", "a loss of data cannot be approved in advance")
		}
	})
	return allow
}

// patterns reads one pattern or a list of them.
func (r *reader) patterns(n *yaml.Node, where string) []Pattern {
	nodes := []*yaml.Node{n}
	if n.Kind == yaml.SequenceNode {
		nodes = n.Content
	}
	var patterns []Pattern
	for _, node := range nodes {
		if node.Kind != yaml.ScalarNode || node.Tag == "!!null" || strings.TrimSpace(node.Value) == "" {
			r.fail(node, where, "Write a type or a path, such as AWS::Lambda::Permission or Api/*", "expected a pattern, found %s", describe(node))
			continue
		}
		patterns = append(patterns, Pattern{node.Value, r.place(node, where)})
	}
	return patterns
}

// runs reads one run's ID or a list of them. It takes no pattern, which would approve the next rollback's release too.
func (r *reader) runs(n *yaml.Node, where string) (ids []string) {
	nodes := []*yaml.Node{n}
	if n.Kind == yaml.SequenceNode {
		nodes = n.Content
	}
	for _, node := range nodes {
		if node.Kind != yaml.ScalarNode || !record.IsRunID(node.Value) {
			r.fail(node, where, "Write the run that the held deploy has printed, such as e-5c6b32bd", "expected a run, found %s", describe(node))
			continue
		}
		ids = append(ids, node.Value)
	}
	return ids
}

func (r *reader) boolean(n *yaml.Node, where string) bool {
	if n.Tag != "!!bool" {
		r.fail(n, where, "Write true or false", "found %s", describe(n))
	}
	return strings.EqualFold(n.Value, "true")
}

const allOrNothingKey = "all-or-nothing"
