package template

import (
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
)

// A checkout gives template.yaml a new time without changing it, so only its content tells whether a build is old. The
// texts always differ, because sam build drops comments, writes !Ref X as Ref: X and 1.10 as 1.1, and rewrites paths.
// This file therefore compares trees, apart from those differences.

// Differing returns the paths of the template and of those nested templates that say something else than their copies
// in built, the output of sam build.
func (d *Draft) Differing(built *Draft) (files []string) {
	c := draftComparison{source: d, built: built, rebuilt: built.rebuiltPaths()}
	if !c.same(d.root, built.root) {
		files = append(files, d.Path)
	}
	for _, id := range lists.SortedKeys(built.nested) {
		inner := d.nested[id]
		location := nestedLocationOf(d, id)
		switch {
		case !fileutil.IsInside(filepath.Dir(built.Path), built.nested[id].Path): // It is read where it is.
		case inner != nil:
			files = append(files, inner.Differing(built.nested[id])...)
		case location != "" && !slices.Contains(d.Files(), location): // Its syntax is broken.
			files = append(files, location)
		}
	}
	return files
}

func nestedLocationOf(d *Draft, id string) string {
	resource := d.root.get("Resources").get(id)
	if resource.get("Type") == nil {
		return ""
	}
	return d.localPath(nestedLocation(resource))
}

// rebuiltPaths returns the places of the properties that name something which sam build has written.
func (d *Draft) rebuiltPaths() map[value.Path]bool {
	paths := map[value.Path]bool{}
	for _, r := range d.resources() {
		for _, location := range []*node{codeLocation(r), nestedLocation(r)} {
			if fileutil.IsInside(filepath.Dir(d.Path), d.localPath(location)) {
				paths[location.plainPath()] = true
			}
		}
	}
	return paths
}

type draftComparison struct {
	source, built *Draft
	rebuilt       map[value.Path]bool
}

func (c draftComparison) same(source, built *node) bool {
	source = withoutShortForm(source)
	built = withoutShortForm(built)
	switch {
	case source.op != built.op:
		return false
	case source.op == opList:
		return slices.EqualFunc(source.items, built.items, c.same)
	case source.op == opObject:
		return slices.EqualFunc(c.ownMembers(source), c.ownMembers(built), func(s, b *node) bool { return s.key == b.key && c.same(s, b) })
	}
	path := c.source.localPath(source)
	isSameFile := path != "" && path == c.built.localPath(built)
	return isSameFile || isSameScalar(source, built)
}

func withoutShortForm(n *node) *node {
	if n.tag == "" {
		return n
	}
	return n.longForm()
}

// ownMembers returns the members of an object that sam build has not added or replaced, sorted by key.
func (c draftComparison) ownMembers(n *node) []*node {
	own := lists.Filter(n.items, func(m *node) bool {
		isSection := m.key == "Metadata" || m.key == "Properties"
		isEmptySection := isSection && m.isObject() && len(c.ownMembers(m)) == 0
		isPath := m.op == opLiteral && (isCodeProperty(m.key) || m.key == "Location" || m.key == "TemplateURL")
		isRebuilt := isPath && c.rebuilt[m.plainPath()]
		return m.key != samResourceID && !isEmptySection && !isRebuilt
	})
	slices.SortFunc(own, func(a, b *node) int { return strings.Compare(a.key, b.key) })
	return own
}

func isSameScalar(source, built *node) bool {
	if source.scalar() == built.scalar() {
		return true
	}
	if built.kind != value.Number {
		return source.kind == value.Null && built.kind == value.Null
	}
	was, isNumber := numberInYAML(source.text)
	is, _ := numberInYAML(built.text)
	return isNumber && was == is
}

// numberInYAML reads a number as the SAM CLI does, for which 010 is eight.
func numberInYAML(text string) (number string, ok bool) {
	if whole, err := strconv.ParseInt(text, 0, 64); err == nil {
		return strconv.FormatInt(whole, 10), true
	}
	fraction, err := strconv.ParseFloat(text, 64)
	return strconv.FormatFloat(fraction, 'f', -1, 64), err == nil
}
