package app

import (
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"sync"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/asset"
	"reclaim/engine/input/project"
	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// ErrNotCDK refuses flags that only a CDK app takes.
var ErrNotCDK = sentinel(words.FlagsOfCDK)

// SelectRequest names stacks of an app: of a CDK app, of a reclaim.yaml, or of a plan file that holds several.
type SelectRequest struct {
	Args        []string // as on a command line: a folder or file, then stacks
	Stack       string   // of --stack: a further one
	Alone       bool     // like Exclusively, for a command that has no such flag
	Exclusively bool     // leave out the CDK stacks that the named ones depend on
	Context     []string // KEY=VALUE, for a CDK app
	Tags        []string // the values of --tags, for every stack
	Offline     bool     // run a CDK app without an account
	Unattended  bool     // nobody will see the plans before they run
	NamesOnly   bool     // accept an assembly that must not be deployed

	// These are as in PlanRequest, but a name may have STACK: before it.
	Parameters, Reset, Only []string
	TakeOver                map[string]string
	// Moves go to every stack, since a move may concern two.
	Moves []string
}

// A Selection is some stacks of an app, each after those that it is known to need.
type Selection struct {
	Members []*Member
	File    string // the plan file that they come from, or ""

	named  command.Invocation // selects them again; its context may have secrets
	clouds *sharedClouds
}

// A Member is one stack of an app.
type Member struct {
	Path    string      // names it in flags and headings: Prod/Base
	Name    string      // in the account: Prod-Base
	Request PlanRequest // plans it alone
	Only    []string    // its share of SelectRequest.Only
	Saved   *plan.Plan  // set if it comes from a plan file

	id       record.StackID            // set if it was found in the store
	needs    []string                  // paths of the members that go first
	template func() *template.Template // nil if it is Saved, and returns nil for a broken file
	names    *names.Table              // of that template; made on first use
}

func newMember(path, name, file string, r PlanRequest) *Member {
	return &Member{Path: path, Name: name, Request: r, template: sync.OnceValue(func() *template.Template {
		t, _ := template.ParseFile(file) // planning reports its problems
		return t
	})}
}

// region is the one that its CDK app names, or "".
func (m *Member) region() string {
	if m.Request.CDK == nil {
		return ""
	}
	return m.Request.CDK.Region
}

// checkScope refuses an account or region other than the one that its CDK app names.
func (m *Member) checkScope(scope resource.Scope) error {
	if m.Request.CDK == nil {
		return nil
	}
	return m.Request.CDK.CheckScope(scope)
}

// Paths returns the path of each member.
func Paths(members []*Member) []string {
	return lists.Map(members, func(m *Member) string { return m.Path })
}

// Keeping returns the request with the take-overs and moves that the user has chosen for one stack's plan.
func (r SelectRequest) Keeping(path string, p *plan.Plan) SelectRequest {
	takeOver := map[string]string{}
	maps.Copy(takeOver, r.TakeOver)
	for id, physical := range p.TakeOvers() {
		takeOver[plan.Qualified(path, id)] = physical
	}
	r.TakeOver = takeOver
	r.Moves = slices.Compact(slices.Sorted(slices.Values(slices.Concat(r.Moves, p.MoveValues()))))
	return r
}

// NamesApp reports whether a request means an app rather than one template, without running anything.
func (a *App) NamesApp(r SelectRequest) bool {
	file, _ := a.Project() // planning reports its problems
	_, _, cdk := file.FindCDK(r.words())
	if slices.Contains(r.Args, "") { // an unset shell variable must not select every stack
		return false
	}
	return isBundle(r.words()) || r.listed(file) != nil || cdk
}

// words returns the arguments together with the value of --stack.
func (r SelectRequest) words() []string {
	if r.Stack == "" {
		return r.Args
	}
	return append(slices.Clip(r.Args), r.Stack)
}

// listed returns the stacks of a reclaim.yaml that the request names, or nil unless it means them as an app.
func (r SelectRequest) listed(file project.File) []string {
	if r.Stack != "" {
		return nil
	}
	return file.Several(r.Args)
}

func isBundle(args []string) bool { return len(args) == 1 && asset.IsBundleFile(args[0]) }

// Select finds the stacks that a request names, and runs their CDK app if they have one. Ask NamesApp first.
func (a *App) Select(ctx context.Context, r SelectRequest) (*Selection, error) {
	file, _ := a.Project() // planning reports its problems
	s := &Selection{clouds: newSharedClouds()}
	s.named.Targets = r.Args
	s.named.Inputs = command.Inputs{Stack: r.Stack, Exclusively: r.Exclusively, Context: r.Context, Tags: r.Tags}
	s.named.Moves = r.Moves
	ctx = s.sharing(ctx)
	var err error
	switch listed := r.listed(file); {
	case !isBundle(r.words()) && listed == nil:
		s.Members, err = a.selector().cdkMembers(ctx, file, r)
	case len(r.Context) > 0 || r.Exclusively:
		err = ErrNotCDK
	case listed != nil && len(r.Args) == 0 && r.Unattended: // an unset shell variable must not deploy every stage
		err = words.NameAllOrOne.With(project.FileName, ShortList(listed))
	case listed != nil:
		if len(r.Args) == 0 {
			s.named.Targets = []string{project.FileName}
		}
		s.Members, err = a.selector().listedMembers(ctx, file, listed)
	default:
		s.File = r.Args[0]
		s.Members, err = savedMembers(s.File)
	}
	if err != nil {
		return nil, err
	}
	return s, a.selector().distribute(ctx, s, r)
}

// selector finds the stacks that a request for several names, and gives each its share of the flags.
type selector struct{ app *App }

func (a *App) selector() selector { return selector{a} }

func (se selector) cdkMembers(ctx context.Context, file project.File, r SelectRequest) ([]*Member, error) {
	dir, patterns, _ := file.FindCDK(r.words())
	stacks, err := se.app.cdkApps().cdkStacks(ctx, dir, patterns, r)
	return lists.Map(stacks, func(s *assembly.Stack) *Member {
		m := newMember(s.Path, s.Name, s.Template, PlanRequest{CDK: s})
		indirectToo := s.Assembly.WithDependencies(s.Needs) // a stack in between may not be selected
		m.needs = assembly.Paths(indirectToo)
		return m
	}), err
}

// listedMembers go by the imports of their last deploys, since reclaim.yaml names no order. Planning finds the new ones.
func (se selector) listedMembers(ctx context.Context, file project.File, wanted []string) ([]*Member, error) {
	var members []*Member
	seen := map[string]bool{}
	var add func(name string)
	add = func(name string) {
		if seen[name] || !slices.Contains(wanted, name) {
			return
		}
		seen[name] = true
		m := newMember(name, name, file.Stacks[name].Template, PlanRequest{Stack: name, inApp: true})
		m.needs = se.exporters(ctx, file.Stacks[name])
		for _, exporter := range m.needs {
			add(exporter)
		}
		members = append(members, m)
	}
	for _, name := range wanted {
		if _, listed := file.Stacks[name]; !listed {
			return nil, file.NoSuchStack(name)
		}
		add(name)
	}
	se.app.notify(words.UsingStacks.With(ShortList(Paths(members)), file.Path))
	return members, nil
}

// exporters names the stacks that a listed stack imported from when it was last deployed.
func (se selector) exporters(ctx context.Context, listed project.Stack) (stacks []string) {
	for _, id := range se.app.named(ctx, listed.Name) {
		last, _ := se.app.lastDeploy(ctx, id) // the plan reports an unreadable store
		for _, answer := range last.Basis.Answers {
			if answer.From != "" && listed.CheckScope(id.Scope) == nil {
				stacks = append(stacks, answer.From)
			}
		}
	}
	return stacks
}

// savedMembers reads the stacks of a plan file that holds several.
func savedMembers(file string) ([]*Member, error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("read plan: %w", err)
	}
	bundle, err := plan.DecodeBundle(text)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	var members []*Member
	for _, e := range bundle {
		m := &Member{Path: e.Path, Name: e.Plan.Stack.Name, Saved: e.Plan, needs: e.After}
		if e.After == nil { // an earlier release wrote the file, and ran the stacks in turn
			m.needs = Paths(members)
		}
		members = append(members, m)
	}
	return members, nil
}

// recorded returns the stack's ID in the store. ok is false if it has none in the account that its calls go to.
func (se selector) recorded(ctx context.Context, m *Member) (id record.StackID, ok bool, err error) {
	if !m.id.IsZero() {
		return m.id, true, nil
	}
	ids, err := se.app.StackIDs(ctx)
	if err != nil {
		return id, false, err
	}
	local := record.StackID{Name: m.Name, Scope: se.app.connector().localScope()}
	inCloud := slices.ContainsFunc(ids, func(id record.StackID) bool { return id.Name == m.Name && !id.Scope.IsLocal() })
	if m.Request.CDK == nil && !inCloud && slices.Contains(ids, local) { // as for a deploy, one in a cloud comes first
		return local, true, nil
	}
	_, id, err = se.app.connector().locate(ctx, m.Name, m.region(), se.app.Types.anyCloudType())
	if err != nil {
		return id, false, err
	}
	return id, slices.Contains(ids, id), m.checkScope(id.Scope)
}

// KeepDeployed drops the members that the store has no deploy of, and returns the IDs of the others. It does not call AWS.
func (a *App) KeepDeployed(ctx context.Context, s *Selection) (map[*Member]record.StackID, error) {
	if _, err := a.StackIDs(ctx); err != nil {
		return nil, err
	}
	ids := map[*Member]record.StackID{}
	for _, m := range s.Members {
		listed, _ := a.listed(m.Name) // selecting has read the file
		fitting := lists.Filter(a.named(ctx, m.Name), func(id record.StackID) bool {
			last, _ := a.lastDeploy(ctx, id) // the command reports an unreadable stack
			return last.ID != "" && m.checkScope(id.Scope) == nil && listed.CheckScope(id.Scope) == nil
		})
		var err error
		if len(fitting) > 1 {
			fitting, err = read(ctx, a, func(v record.View) ([]record.StackID, error) { return a.narrow(v, fitting) })
		}
		switch {
		case err != nil:
			return nil, err
		case len(fitting) > 1:
			return nil, severalStacks(m.Name, fitting)
		case len(fitting) == 1:
			ids[m] = fitting[0]
		default:
			a.notify(words.NotDeployed.With(m.Path))
		}
	}
	s.Members = lists.Filter(s.Members, func(m *Member) bool { return !ids[m].IsZero() })
	return ids, nil
}
