package describe

import (
	"slices"
	"strings"

	"reclaim/engine/support/lists"
)

// This file arranges CDK construct paths as a tree. A fold is a node with children. The paths Fn, Fn/Role,
// Fn/Role/Policy and Logs/Group become:
//
//	Fn              a fold
//	  Fn            the construct's own resource comes first
//	  Role          a fold
//	    Role
//	    Policy
//	Logs/Group      a single resource gets no fold

// Construct is a node in a tree of paths: one thing, or a fold of several whose paths begin alike.
type Construct[T any] struct {
	Path   string // from the root
	Label  string // from its fold
	Things []T    // all within it
	Parts  []Construct[T]
}

// Constructs arranges things by their paths, which have "/" between the levels. It keeps their order, and makes no fold of a single part.
func Constructs[T any](things []T, pathOf func(T) string) []Construct[T] {
	return constructsUnder("", things, pathOf)
}

// constructsUnder returns the parts of the fold at a path, or the top level for "".
func constructsUnder[T any](fold string, things []T, pathOf func(T) string) (out []Construct[T]) {
	within := func(path string) string { return strings.TrimPrefix(strings.TrimPrefix(path, fold), "/") }
	firstStep := func(thing T) string {
		step, _, _ := strings.Cut(within(pathOf(thing)), "/")
		return step
	}
	for _, alike := range lists.GroupBy(things, firstStep) {
		step := firstStep(alike[0])
		path := pathOf(alike[0])
		switch {
		case step == "":
			out = slices.Insert(out, 0, leaves(fold, lastStep(fold), alike)...) // the construct's own resource
		case !slices.ContainsFunc(alike, func(thing T) bool { return pathOf(thing) != path }): // All have the same path.
			out = append(out, leaves(path, within(path), alike)...)
		default:
			node := Construct[T]{Path: strings.TrimPrefix(fold+"/"+step, "/"), Things: alike}
			node.Parts = constructsUnder(node.Path, alike, pathOf)
			if len(node.Parts) == 1 {
				node = node.Parts[0]
			}
			node.Label = within(node.Path)
			out = append(out, node)
		}
	}
	return out
}

// leaves makes a node of each thing at one path. Several versions of a resource share theirs.
func leaves[T any](path, label string, things []T) []Construct[T] {
	return lists.Map(things, func(thing T) Construct[T] { return Construct[T]{Path: path, Label: label, Things: []T{thing}} })
}

// lastStep is the end of a construct's path.
func lastStep(path string) string { return path[strings.LastIndex(path, "/")+1:] }
