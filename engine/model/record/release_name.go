package record

import "strings"

// This file names a release as people know it, by its commit's subject. The screens, the pages and a hold share these names.

// Title returns the commit's subject, with "+ edits" if the work tree had changes. It is "" if the subject is not known.
func (g Git) Title() string {
	if g.Dirty && g.Subject != "" {
		return g.Subject + " + edits"
	}
	return g.Subject
}

// ReleaseName puts a title before what identifies its release: "Cache the prices" (2fbead32). It is "" without a title.
func ReleaseName(title string, identifiers ...string) string {
	if title == "" {
		return ""
	}
	name := `"` + title + `"`
	if len(identifiers) == 0 {
		return name
	}
	return name + " (" + strings.Join(identifiers, ", ") + ")"
}

// Name returns the ReleaseName of the commit.
func (g Git) Name() string { return ReleaseName(g.Title(), g.Short()) }
