package tui

import (
	"slices"
	"strings"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// deployedTabs name the parts of a resource's detail, in the order of tabSections.
var deployedTabs = []string{"properties", "uses", "history"}

// labelsWidth is the most room that a detail gives to its column of labels.
const labelsWidth = 24

func (s *deployedScreen) tabSections(r *stackinfo.Resource, reveal bool) [][]describe.Topic {
	return [][]describe.Topic{
		describe.DeployedSettings(r, s.names(), reveal),
		describe.DeployedUses(r, s.names()),
		describe.DeployedHistory(s.histories[s.subject()][r.ID], s.clock),
	}
}

func (s *deployedScreen) detail(all *stackinfo.Deployed) (d widget.Detail) {
	node := current[resourceNode](&s.view)
	if n := len(all.Unreadable); n > 0 {
		d.Lead.Say(theme.Bad, words.Count(n, "record")+" cannot be read. Run: "+s.app.Line("state", "check"))
	}
	switch r := ownResource(node); {
	case len(all.Resources) == 0:
		d.Lead.Say(theme.Plain, "This stack has no resources yet. Press P to plan it.")
	case r != nil:
		d.Title = r.Name + "   " + s.tabBar()
		d.Lead = append(d.Lead, s.finding(r)...)
		d.Body = sectionText(s.tabSections(r, false)[s.tab], s.canvas.DetailWidth())
	default:
		d.Title = node.Path
		d.Body.Say(theme.Plain, kindsOf(node.Things))
	}
	return d
}

func (s *deployedScreen) tabBar() string {
	tabs := slices.Clone(deployedTabs)
	tabs[s.tab] = "[" + tabs[s.tab] + "]"
	return strings.Join(tabs, " ")
}

// finding says what is wrong with a resource, unless its changed values say so themselves.
func (s *deployedScreen) finding(r *stackinfo.Resource) (out widget.Text) {
	standing := describe.StandingOf(r)
	switch {
	case standing == describe.NotFinished:
		out.Say(theme.Warn, "Recorded status: "+describe.RecordStatus(r.Record)+". Press P to plan the remaining changes.")
	case standing != describe.AsDeployed && len(describe.DriftChanges(r.Drift.Fields)) == 0:
		out.Say(standingRoles[standing], s.names().In(r.Drift.Detail))
	}
	return out
}

// kindsOf counts resources by type: "4 subnets, 1 vpc".
func kindsOf(resources []*stackinfo.Resource) string {
	kinds := lists.GroupBy(resources, func(r *stackinfo.Resource) string { return r.Type })
	return strings.Join(lists.Map(kinds, func(same []*stackinfo.Resource) string { return describe.Nouns(len(same), same[0].Type) }), ", ")
}

// openResource shows all tabs on one page.
func (s *deployedScreen) openResource(r *stackinfo.Resource) {
	s.openPage(func(*page) widget.Detail {
		sections := slices.Concat(s.tabSections(r, true)...)
		return widget.Detail{Title: title(r.Name, r.Type, r.Physical), Lead: s.finding(r), Body: sectionText(sections, s.canvas.Width)}
	})
}

func sectionText(sections []describe.Topic, width int) (out widget.Text) {
	for _, section := range sections {
		var part widget.Text
		role := theme.Plain
		if section.Warns {
			role = theme.Warn
		}
		labels := section.LabelWidth(labelsWidth)
		for _, e := range section.Entries {
			part.Pair(dim(e.Label), labels, widget.T(role, e.Text))
		}
		part = append(part, diffText(section.Diff, width)...)
		out.Section(section.Title, part)
	}
	return out
}
