package assembly

import (
	"path"
	"slices"
	"strings"
)

// This file says which stacks a word on the command line means. The commands that run the app apply the rule to its
// assembly, and all others to the store.

// A Place has the words by which a stack can be selected.
type Place struct {
	Name  string // in AWS, such as Prod-Api
	Path  string // in the app, such as Prod/Api
	Stage string // such as Prod, or ""
}

// Place returns the stack's name, path and stage.
func (s *Stack) Place() Place { return Place{Name: s.Name, Path: s.Path, Stage: s.Stage()} }

// Meant returns the stacks that some words select, in the order of all. A word selects stacks by their name or path, or
// a pattern of either, and otherwise the stage of exactly that name. As in the CDK, a path's * stays within a stage, and **
// crosses stages. No words select every stack.
func Meant[T any](all []T, placeOf func(T) Place, words ...string) []T {
	isMeant := make([]bool, len(all))
	for _, word := range words {
		isMatch := func(stack T) bool { return placeOf(stack).matches(word) }
		meansStage := word != "" && !slices.ContainsFunc(all, isMatch)
		for i, stack := range all {
			isInStage := meansStage && placeOf(stack).Stage == word
			isMeant[i] = isMeant[i] || isInStage || isMatch(stack)
		}
	}
	var meant []T
	for i, stack := range all {
		if isMeant[i] || len(words) == 0 {
			meant = append(meant, stack)
		}
	}
	return meant
}

// IsPattern reports whether a word has a wildcard.
func IsPattern(word string) bool { return strings.ContainsAny(word, "*?[") }

func (p Place) matches(pattern string) bool {
	parts := strings.Split(pattern, "/")
	meansTopLevel := pattern == "*" // It fits every name, but in the CDK it selects no stack of a stage.
	return match(parts, strings.Split(p.Path, "/")) || (!meansTopLevel && match(parts, []string{p.Name}))
}

func match(pattern, parts []string) bool {
	switch {
	case len(pattern) == 0:
		return len(parts) == 0
	case pattern[0] == "**":
		// It stands for no part, or takes one and may take more.
		if match(pattern[1:], parts) {
			return true
		}
		return len(parts) > 0 && match(pattern, parts[1:])
	case len(parts) == 0:
		return false
	}
	ok, err := path.Match(pattern[0], parts[0])
	return err == nil && ok && match(pattern[1:], parts[1:])
}
