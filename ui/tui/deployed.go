package tui

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
	"reclaim/ui/tui/theme"
	"reclaim/ui/tui/widget"
)

// This file is the screen of a stack's deployed resources. After d has read AWS, it groups them by their "standing":
//
//	 CHANGED BY SOMEONE 2
//	>≠ CatalogFirewall   + in tcp 22 from EVERYONE (0.0.0.0/0)
//	 AS DEPLOYED 69
//	 = Api               xeq9q0adf6                              ▸ +13
//
// Api is a "fold": one row for the 13 resources of a CDK construct. deployed_detail.go draws the pane below the list.

// deployedScreen shows a stack's resources from the store. It needs no template, and no credentials until d reads AWS.
type deployedScreen struct {
	view
	deployed  *stackinfo.Deployed // nil until the store was read
	histories map[string][]stackinfo.HistoryEntry
	tab       int // an index into deployedTabs
	flat      bool
	drifted   bool
}

// A resourceNode is a resource, or a fold of several.
type resourceNode = describe.Construct[*stackinfo.Resource]

// openDeployed shows the store's rows at once. With check, it goes on to read AWS.
func (m *model) openDeployed(id record.StackID, check bool) {
	s := &deployedScreen{view: m.newView(id)}
	m.open(s)
	read := func(ctx context.Context) (*stackinfo.Deployed, error) { return s.app.StackInfo.Deployed(ctx, id) }
	load(&s.view, "reading the store", read, func(d *stackinfo.Deployed) {
		s.take(d)
		if check {
			s.check()
		}
	})
}

func (s *deployedScreen) refresh() {
	if s.checked() {
		s.check()
		return
	}
	load(&s.view, "reading the store", func(ctx context.Context) (*stackinfo.Deployed, error) { return s.app.StackInfo.Deployed(ctx, s.stack) }, s.take)
}

func (s *deployedScreen) check() {
	load(&s.view, "checking AWS", func(ctx context.Context) (*stackinfo.Deployed, error) { return s.app.Repair.Checked(ctx, s.stack) }, s.take)
}

func (s *deployedScreen) checked() bool { return s.deployed != nil && !s.deployed.CheckedAt.IsZero() }

// take shows new rows. Their histories follow, since the journal may be long.
func (s *deployedScreen) take(d *stackinfo.Deployed) {
	s.uncover()
	s.deployed = d
	s.drifted = slices.ContainsFunc(d.Resources, func(r stackinfo.Resource) bool { return r.Drift != nil && r.Drift.Drifted() })
	s.arrange()
	read := func(ctx context.Context) (map[string][]stackinfo.HistoryEntry, error) {
		return s.app.StackInfo.Histories(ctx, s.stack)
	}
	background(&s.view, read, func(histories map[string][]stackinfo.HistoryEntry, err error) {
		s.histories = histories
		if err != nil {
			s.tell("The history cannot be read: " + err.Error())
		}
	})
}

var standingRoles = map[describe.Standing]theme.Role{
	describe.ChangedOutside: theme.Bad,
	describe.NotCompared:    theme.Warn,
	describe.NotFinished:    theme.Warn,
	describe.AsDeployed:     theme.Plain,
}

// arrange puts what needs attention on top, unfolded, and the rest in a tree.
func (s *deployedScreen) arrange() {
	if s.deployed == nil {
		return
	}
	var rows []widget.Row
	for _, standing := range describe.Standings() {
		resources := lists.Where(s.deployed.Resources, func(r *stackinfo.Resource) bool { return describe.StandingOf(r) == standing })
		if len(resources) == 0 {
			continue
		}
		calm := standing == describe.AsDeployed
		if !calm || len(rows) > 0 {
			role := standingRoles[standing]
			if calm {
				role = theme.Strong
			}
			rows = append(rows, widget.Heading(role, fmt.Sprint(standing.Title(), " ", len(resources)), ""))
		}
		if calm && !s.flat {
			rows = s.appendTree(rows, describe.Constructs(resources, func(r *stackinfo.Resource) string { return s.deployed.Names.Path(r.ID) }), 0)
			continue
		}
		for _, r := range resources {
			rows = append(rows, s.resourceRow(resourceNode{Path: r.Name, Label: r.Name, Things: []*stackinfo.Resource{r}}))
		}
	}
	s.list.Set(rows)
}

func (s *deployedScreen) appendTree(rows []widget.Row, nodes []resourceNode, depth int) []widget.Row {
	for _, node := range nodes {
		var row widget.Row
		if node.Parts == nil {
			row = s.resourceRow(node)
		} else {
			row = foldRow(node, s.deployed.Names)
		}
		row.Depth = depth
		rows = s.appendTree(append(rows, row), node.Parts, depth+1)
	}
	return rows
}

func (s *deployedScreen) resourceRow(node resourceNode) widget.Row {
	r := node.Things[0]
	standing := describe.StandingOf(r)
	return widget.Row{
		Key: refKey(s.stack, r.ID, r.Gen), Role: standingRoles[standing], Mark: describe.DeployedSign(r),
		Name: node.Label, Type: describe.Noun(r.Type), Text: describe.DeployedRow(r, s.deployed.Names), Aside: uncheckedAside(r),
		Urgent: standing != describe.AsDeployed, Data: node, Values: func() string { return resourceTerms(r) },
	}
}

// foldRow stands for a construct. It has the type of the construct's own resource, if there is one.
func foldRow(node resourceNode, table *names.Table) widget.Row {
	row := widget.Row{Key: "fold " + node.Path, Mark: describe.DeployedSign(node.Things[0]), Name: node.Label, Closed: true,
		Within: len(node.Things), Aside: uncheckedAside(node.Things...), Data: node}
	if own := ownResource(node); own != nil {
		row.Type = describe.Noun(own.Type)
		row.Text = describe.DeployedRow(own, table)
	}
	return row
}

// ownResource returns the resource that a node is named after, or nil for a mere fold.
func ownResource(node resourceNode) *stackinfo.Resource {
	switch {
	case len(node.Things) == 1:
		return node.Things[0]
	case len(node.Parts) > 0 && node.Parts[0].Path == node.Path:
		return node.Parts[0].Things[0]
	}
	return nil
}

func uncheckedAside(resources ...*stackinfo.Resource) widget.Aside {
	counts := describe.Unchecked(resources...)
	aside := widget.Aside{Role: theme.Dim, Full: counts.Full, Short: counts.Row, Optional: true}
	if slices.ContainsFunc(resources, hasBlockedFields) {
		aside.Role = theme.Warn
	}
	return aside
}

func hasBlockedFields(r *stackinfo.Resource) bool {
	return r.Drift != nil && len(describe.BlockedFields(r.Drift.Fields)) > 0
}

// resourceTerms is what find and filter see of a resource beside its row.
func resourceTerms(r *stackinfo.Resource) string {
	terms := []string{r.Name, r.ID, r.Physical, typeTerms(r.Type), value.OfMap(r.Settings).String(), value.OfMap(r.Outputs).String()}
	if hasBlockedFields(r) {
		terms = append(terms, "field:blocked")
	}
	if r.Drift != nil && len(describe.Unverified(r.Drift.Fields)) > 0 {
		terms = append(terms, "field:unverified")
	}
	return strings.Join(terms, "\n")
}

func (s *deployedScreen) selected() *stackinfo.Resource {
	return ownResource(current[resourceNode](&s.view))
}

func (s *deployedScreen) crumb() string { return s.stack.Name + " resources" }

func (s *deployedScreen) frame() widget.Frame {
	f := widget.Frame{Title: "Resources"}
	f.Scope = s.scope()
	args := []string{"resources", s.home.lookup(s.stack).word}
	if d := s.deployed; d != nil {
		f.Title = words.Count(len(d.Resources), "resource")
		f.Count = describe.DeployedSummary(d)
		f.Status = dim("from the store; AWS not read")
		if s.checked() {
			f.Status = dim("AWS read " + s.ago(d.CheckedAt))
		}
		f.Detail = s.detail()
	}
	if r := s.selected(); r != nil {
		args = append(args, s.deployed.Names.Typed(r.ID))
	}
	if s.checked() {
		args = append(args, "--check")
	}
	s.command = s.app.Line(args...)
	return f
}

func (s *deployedScreen) copies() []clip {
	r := s.selected()
	if r == nil {
		return outputClips(cmp.Or(s.deployed, &stackinfo.Deployed{}).Outputs)
	}
	return slices.Concat([]clip{{"ID", r.Physical}}, nameClips(r.Name, r.ID), attributes(r.Record))
}

func (s *deployedScreen) keys() widget.Keys {
	r := s.selected()
	link := ""
	if r != nil {
		link = describe.ConsoleLink(r.Record)
	}
	enter := widget.Key{Names: "enter", Word: "open", Help: "details of this resource", Do: func() { s.openResource(r) }}
	switch node := current[resourceNode](&s.view); {
	case node.Parts != nil:
		enter.Help = "open or close this construct"
		enter.Do = s.list.Toggle
	case r == nil:
		enter.Off = "No resource is selected."
	}
	turn := func(by int) func() { return func() { s.tab = (s.tab + by + len(deployedTabs)) % len(deployedTabs) } }
	return slices.Concat(widget.Keys{
		enter,
		{Names: "d", Word: "read AWS", Help: "read AWS, and mark drift", Off: s.waiting(), Do: s.check},
		{Names: "]", Show: "[ ]", Word: "tabs", Help: "properties, uses, history", Do: turn(1)},
		{Names: "[", Do: turn(-1)},
		widget.Key{Names: "c", Word: "link", Help: "copy its console link", Do: func() { s.copyText(link) }}.
			OffIf(link == "", "No console link is known for this row."),
		s.switchKey("T", "", "tree or list", &s.flat),
		{Names: "r", Help: "refresh", Off: s.waiting(), Do: s.refresh},
	}, s.treeKeys("fold"))
}
