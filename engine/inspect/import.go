package inspect

import (
	"errors"
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// ImportOutlook says whether an import would take a stack, as far as reads without a store can tell.
type ImportOutlook struct {
	Obstacles []Remark `json:"obstacles"`
	Needs     []Remark `json:"needs,omitempty"` // what the user must give it
}

func (in *Inspection) importOutlook(found *Findings) *ImportOutlook {
	o := &ImportOutlook{Obstacles: []Remark{}}
	refuse := func(code words.Code, args ...any) { o.Obstacles = append(o.Obstacles, remark(code, args...)) }
	allRead := true
	for _, s := range in.stacks {
		if s.Deleted() {
			continue
		}
		if refusal, ok := errors.AsType[words.Message](s.Check()); ok {
			o.Obstacles = append(o.Obstacles, Remark{Code: refusal.Code, Text: refusal.String()})
		}
		allRead = allRead && s.Resources != nil && len(s.Template) > 0
		if s.unbound != nil && len(s.Template) > 0 {
			refuse(words.InspectImportUnbound, s.Name)
		}
		for _, r := range s.declared() {
			attributes := func(attr string) bool { return attr != resource.CustomRef }
			if r.Schema != nil && resource.IsCustom(r.Type) && slices.ContainsFunc(s.graph.UsedAttributes(r.ID), attributes) {
				o.Needs = append(o.Needs, remark(words.InspectImportAttr, s.Path+r.ID))
			}
		}
	}
	for _, r := range found.Resources { // Other drift stops no import, because deploys keep it.
		switch {
		case r.State == Gone:
			refuse(words.ImportNotFound, r.ID, r.Type, r.Physical)
		case r.notFound:
			allRead = false
		}
	}
	if !allRead {
		refuse(words.InspectImportUnsure)
	}
	if t := optional.Value(template.Parse(remoteFolder, in.top().Template)); t != nil {
		for _, p := range t.Parameters() {
			if p.NoEcho {
				o.Needs = append(o.Needs, remark(words.ImportNoEcho, p.Name, p.Name))
			}
		}
	}
	o.Obstacles = slices.Compact(o.Obstacles)
	return o
}
