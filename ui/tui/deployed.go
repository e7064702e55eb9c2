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

// deployedScreen shows the resources of a stack, a stage or an app from the store. It needs no template, and no
// credentials until d reads AWS.
type deployedScreen struct {
	view
	word      string // names the stacks in a command
	stacks    []record.StackID
	deployed  []*stackinfo.Deployed // of each stack; nil until the store was read
	histories map[record.StackID]map[string][]stackinfo.HistoryEntry
	tab       int // an index into deployedTabs
	flat      bool
}

// A resourceNode is a resource, or a fold of several.
type resourceNode = describe.Construct[*stackinfo.Resource]

type deployedReader func(context.Context, record.StackID) (*stackinfo.Deployed, error)

// openDeployed shows the store's rows at once. With check, it goes on to read AWS.
func (m *model) openDeployed(word string, check bool, stacks ...record.StackID) {
	s := &deployedScreen{view: m.newView(stacks[0]), word: word}
	s.stacks = slices.SortedFunc(slices.Values(stacks), func(a, b record.StackID) int { return cmp.Compare(a.Name, b.Name) })
	m.open(s)
	s.load("reading the store", s.readEach(s.app.StackInfo.Deployed), func(all []*stackinfo.Deployed) {
		s.take(all)
		if check {
			s.check()
		}
	})
}

func (s *deployedScreen) readEach(read deployedReader) func(context.Context) ([]*stackinfo.Deployed, error) {
	return func(ctx context.Context) (all []*stackinfo.Deployed, _ error) {
		for _, id := range s.stacks {
			d, err := read(ctx, id)
			if err != nil {
				return nil, err
			}
			all = append(all, d)
		}
		return all, nil
	}
}

func (s *deployedScreen) refresh() {
	if s.checked() {
		s.check()
		return
	}
	s.load("reading the store", s.readEach(s.app.StackInfo.Deployed), s.take)
}

// check also tells the first screen which stacks have drifted.
func (s *deployedScreen) check() {
	s.load("checking AWS", s.readEach(s.app.Repair.Checked), func(all []*stackinfo.Deployed) {
		s.take(all)
		for _, d := range all {
			delete(s.home.driftedAt, d.Stack)
			if slices.ContainsFunc(d.Resources, func(r stackinfo.Resource) bool { return r.Drift != nil && r.Drift.Drifted() }) {
				s.home.driftedAt[d.Stack] = lastRunOf(&s.home.lookup(d.Stack).Status)
			}
		}
		s.home.arrange()
	})
}

func (s *deployedScreen) checked() bool {
	return s.deployed != nil && !s.deployed[0].CheckedAt.IsZero()
}

// take shows new rows. Their histories follow, since the journal may be long.
func (s *deployedScreen) take(all []*stackinfo.Deployed) {
	s.uncover()
	s.deployed = all
	s.arrange()
	read := func(ctx context.Context) (map[record.StackID]map[string][]stackinfo.HistoryEntry, error) {
		histories := map[record.StackID]map[string][]stackinfo.HistoryEntry{}
		var failure error
		for _, id := range s.stacks {
			ofStack, err := s.app.StackInfo.Histories(ctx, id)
			histories[id] = ofStack
			failure = cmp.Or(failure, err)
		}
		return histories, failure
	}
	s.background(read, func(histories map[record.StackID]map[string][]stackinfo.HistoryEntry, err error) {
		s.histories = histories
		if err != nil {
			s.tell("The history cannot be read: " + err.Error())
		}
	})
}

// subject is the stack of the selected row.
func (s *deployedScreen) subject() record.StackID {
	if node := current[resourceNode](&s.view); len(node.Things) > 0 {
		return node.Things[0].Record.Stack
	}
	return s.stacks[0]
}

// names are those of the selected row's stack.
func (s *deployedScreen) names() *names.Table {
	return s.deployed[slices.Index(s.stacks, s.subject())].Names
}

// together joins the stacks, for the counts and the outputs.
func (s *deployedScreen) together() *stackinfo.Deployed {
	if len(s.deployed) == 1 {
		return s.deployed[0]
	}
	all := &stackinfo.Deployed{}
	for _, d := range s.deployed {
		all.Resources = append(all.Resources, d.Resources...)
		all.Outputs = append(all.Outputs, d.Outputs...)
		all.Unreadable = append(all.Unreadable, d.Unreadable...)
		all.CheckedAt = d.CheckedAt
	}
	return all
}

// name is that of the stack, the stage or the app.
func (s *deployedScreen) name() string {
	if len(s.stacks) == 1 {
		return s.stacks[0].Name
	}
	return s.word
}

// deployedMark points to a resource that somebody has changed. The heading says how the others stand.
func deployedMark(r *stackinfo.Resource) string {
	if describe.StandingOf(r) == describe.ChangedOutside {
		return widget.NeedsYou
	}
	return " "
}

var standingRoles = map[describe.Standing]theme.Role{
	describe.ChangedOutside: theme.Warn,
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
		var ofStanding []widget.Row
		count := 0
		for _, d := range s.deployed {
			resources := lists.Where(d.Resources, func(r *stackinfo.Resource) bool { return describe.StandingOf(r) == standing })
			count += len(resources)
			ofStanding = append(ofStanding, s.rowsOf(d, resources, standing)...)
		}
		if count == 0 {
			continue
		}
		calm := standing == describe.AsDeployed
		if !calm || len(rows) > 0 {
			role := standingRoles[standing]
			if calm {
				role = theme.Strong
			}
			rows = append(rows, widget.Heading(role, fmt.Sprint(standing.Title(), " ", count), ""))
		}
		rows = append(rows, ofStanding...)
	}
	s.list.Set(rows)
}

// rowsOf returns the rows of a stack's resources that have one standing. Among several stacks, each row names its own.
func (s *deployedScreen) rowsOf(d *stackinfo.Deployed, resources []*stackinfo.Resource, standing describe.Standing) (rows []widget.Row) {
	if standing == describe.AsDeployed && !s.flat {
		rows = appendTree(nil, d, describe.Constructs(resources, func(r *stackinfo.Resource) string { return d.Names.Path(r.ID) }), 0)
	} else {
		rows = lists.Map(resources, func(r *stackinfo.Resource) widget.Row {
			return resourceRow(d, resourceNode{Path: r.Name, Label: r.Name, Things: []*stackinfo.Resource{r}})
		})
	}
	if len(s.stacks) > 1 {
		for i := range rows {
			rows[i].Place = d.Stack.Name
		}
	}
	return rows
}

func appendTree(rows []widget.Row, d *stackinfo.Deployed, nodes []resourceNode, depth int) []widget.Row {
	for _, node := range nodes {
		var row widget.Row
		if node.Parts == nil {
			row = resourceRow(d, node)
		} else {
			row = foldRow(d, node)
		}
		row.Depth = depth
		rows = appendTree(append(rows, row), d, node.Parts, depth+1)
	}
	return rows
}

func resourceRow(d *stackinfo.Deployed, node resourceNode) widget.Row {
	r := node.Things[0]
	standing := describe.StandingOf(r)
	return widget.Row{
		Key: refKey(d.Stack, r.ID, r.Gen), Role: standingRoles[standing], Mark: deployedMark(r),
		Name: node.Label, Type: describe.Noun(r.Type), Text: describe.DeployedRow(r, d.Names), Aside: uncheckedAside(r),
		Urgent: standing != describe.AsDeployed, Data: node, Values: func() string { return resourceTerms(r) },
	}
}

// foldRow stands for a construct. It has the type of the construct's own resource, if there is one.
func foldRow(d *stackinfo.Deployed, node resourceNode) widget.Row {
	row := widget.Row{Key: "fold " + d.Stack.String() + " " + node.Path, Mark: deployedMark(node.Things[0]), Name: node.Label, Closed: true,
		Within: more(len(node.Things)), Aside: uncheckedAside(node.Things...), Data: node}
	if own := ownResource(node); own != nil {
		row.Type = describe.Noun(own.Type)
		row.Text = describe.DeployedRow(own, d.Names)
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

func (s *deployedScreen) crumb() string { return s.name() + " resources" }

func (s *deployedScreen) frame() widget.Frame {
	f := widget.Frame{Title: "Resources"}
	f.Scope = someScopes(lists.Map(s.stacks, where))
	if s.deployed != nil {
		d := s.together()
		f.Title = words.Count(len(d.Resources), "resource")
		f.Count = describe.DeployedSummary(d)
		f.Status = dim("from the store, not from AWS")
		if s.checked() {
			f.Status = dim("AWS read " + s.ago(d.CheckedAt))
		}
		f.Detail = s.detail(d)
	}
	args := []string{"resources", s.home.lookup(s.subject()).word}
	if r := s.selected(); r != nil {
		args = append(args, s.names().Typed(r.ID))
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
		return outputClips(s.together().Outputs)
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
