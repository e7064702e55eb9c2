package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"reclaim/engine/command"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/template"
	"reclaim/engine/value"
	"reclaim/engine/words"
)

// stackName is what a stack may be called: it becomes part of names and tags of resources.
var stackName = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._-]{0,127}$`)

// source is what the commands that read a template are told about it.
type source struct {
	stack      string
	parameters []string
	reset      []string
	parallel   int
}

func (o *source) flags(f *pflag.FlagSet) {
	o.nameFlags(f)
	f.StringSliceVar(&o.reset, "reset-parameter", nil, "NAME that goes back to its default instead of keeping the value of the last deploy")
	parallelFlag(f, &o.parallel)
}

// nameFlags are those that say which stack with which parameters.
func (o *source) nameFlags(f *pflag.FlagSet) {
	f.StringVar(&o.stack, "stack", "", "name of the stack (default: the file's stem); without FILE, the stack of reclaim.yaml")
	f.StringArrayVar(&o.parameters, "parameters", nil, "NAME=VALUE … or file://FILE (a JSON object, or CloudFormation's list)")
}

// workers is the value of --parallel: a whole number from 1.
type workers int

func (w *workers) String() string { return strconv.Itoa(int(*w)) }
func (w *workers) Type() string   { return "int" }

// Set reads the number.
func (w *workers) Set(s string) error {
	n, err := strconv.Atoi(s)
	if err != nil || n < 1 {
		return errors.New("want a number from 1")
	}
	*w = workers(n)
	return nil
}

func parallelFlag(f *pflag.FlagSet, n *int) {
	*n = plan.DefaultParallel
	f.Var((*workers)(n), "parallel", "calls at once; what waits takes no place")
}

// nameOf is the stack's name for a template.
func (o *source) nameOf(file string) (string, error) {
	name := o.stack
	if name == "" {
		name = stem(file)
	}
	if !stackName.MatchString(name) {
		return "", fmt.Errorf("stack name %q: use letters, digits, '.', '_' and '-'; name it with --stack", name)
	}
	return name, nil
}

// stem is the name of a file without its folder and its extension.
func stem(file string) string {
	return strings.TrimSuffix(filepath.Base(file), filepath.Ext(file))
}

// isLocal reports whether every type lives on this machine.
func (a *App) isLocal(types []string) bool {
	return !slices.ContainsFunc(types, func(t string) bool {
		sc, ok := a.Types.Lookup(t)
		return !ok || !sc.Local
	})
}

// binding is the template's binding for a stack; an empty scope leaves what depends on it unknown.
func (a *App) binding(name string, sc resource.Scope, params map[string]string) template.Binding {
	return template.Binding{Stack: name, Scope: sc, Parameters: params, Schemas: a.Types.Lookup, Known: a.Types.Names, Refused: a.Types.Refused}
}

// work is an open store, a verified cloud and one stack in it.
type work struct {
	store  Store
	sealer value.Sealer
	cloud  resource.Cloud
	stack  record.StackID
	graph  *template.Graph // nil without a template
	word   string          // shortest text that means the stack
	flags  command.Flags   // of this call
}

func (w *work) close() { w.store.Close() }

// newWork starts work on an open store, which it closes when that fails.
func (s *session) newWork(st Store, id record.StackID, word string) (*work, error) {
	sealer, err := st.Sealer()
	if err != nil {
		return nil, errors.Join(err, st.Close())
	}
	return &work{store: st, sealer: sealer, stack: id, word: word, flags: s.flags()}, nil
}

// planning is what making plans needs.
func (s *session) planning(w *work, parallel int) plan.Env {
	return plan.Env{Store: w.store, Cloud: w.cloud, Sealer: w.sealer, Now: s.Clock.Now, Parallel: parallel, Flags: w.flags}
}

// withTemplate reads and binds a template, opens (or, with create, makes) the store and the cloud, and verifies where calls go.
// Problems of the template are found before anything is made or asked. A store that is there is read meanwhile.
func (s *session) withTemplate(ctx context.Context, at *target, create bool) (*work, error) {
	path, err := filepath.Abs(at.file)
	if err != nil {
		return nil, err
	}
	ahead := s.openAhead(ctx, at.name)
	defer ahead.drop()
	t, graph, err := s.checked(ctx, path, at.name, at.params)
	if t != nil && err != nil { // it may lack only what the last deploy set
		for _, params := range ahead.possibleParameters(ctx, at, t) {
			if _, _, err = s.checked(ctx, path, at.name, params); err == nil {
				break
			}
		}
	}
	if t != nil {
		err = cmp.Or(at.checkReset(t.Parameters()), err)
	}
	if err != nil {
		return nil, inFile(err, path, at.file)
	}
	st, err := ahead.open(create)
	if err != nil {
		return nil, err
	}
	w, err := s.newWork(st, record.StackID{Name: at.name}, at.name)
	if err != nil {
		return nil, err
	}
	w.graph = graph
	if err := s.bindToStack(ctx, w, at, t); err != nil {
		w.close()
		return nil, inFile(err, path, at.file)
	}
	return w, nil
}

// checked is bound, with the types that AWS has and this program does not know yet.
func (s *session) checked(ctx context.Context, path, name string, params map[string]string) (*template.Template, *template.Graph, error) {
	t, graph, err := s.bound(path, name, params)
	if s.learnTypes(ctx, name, s.newerTypes(err)) {
		return s.bound(path, name, params)
	}
	return t, graph, err
}

// bindToStack finds the stack's scope, and binds the template again where scope, lookups or kept parameters change its graph.
func (s *session) bindToStack(ctx context.Context, w *work, at *target, t *template.Template) (err error) {
	if err := s.place(ctx, w, t.Types()); err != nil {
		return err
	}
	if err := s.noteTwin(ctx, w); err != nil {
		return err
	}
	if err := at.keepParameters(ctx, w, t); err != nil {
		return err
	}
	if w.graph != nil && w.graph.Scope == w.stack.Scope && len(w.graph.Lookups)+len(at.kept) == 0 {
		return nil
	}
	w.graph, err = plan.Bind(ctx, s.planning(w, 0), t, s.binding(at.name, w.stack.Scope, at.params), w.stack, at.basis)
	if err != nil && len(at.kept) > 0 {
		s.note("%s", words.ParametersKept.With(some(at.kept)))
	}
	return err
}

// noteTwin says that nothing was ever run in a stack, while one of the same name is recorded in another place: a region or a
// profile may not be the one that was meant.
func (s *session) noteTwin(ctx context.Context, w *work) error {
	twin, err := read(ctx, w.store, func(v record.View) (string, error) {
		ids, err := v.Stacks()
		twin := ""
		for _, id := range ids {
			if id.Name != w.stack.Name {
				continue
			}
			runs, rerr := v.Executions(id)
			if err = errors.Join(err, rerr); len(runs) == 0 {
				continue
			}
			if id == w.stack {
				return "", err
			}
			records, bad, rerr := v.Records(id)
			if err = errors.Join(err, rerr); len(records)+len(bad) > 0 {
				twin = id.String()
			}
		}
		return twin, err
	})
	if twin != "" {
		s.note("%s is a new stack; if you mean %s, choose it with --region or --profile", w.stack, twin)
	}
	return err
}

// inFile names the file of a template's problems as it was typed.
func inFile(err error, path, typed string) error {
	list, ok := errors.AsType[template.Problems](err)
	if !ok {
		return err
	}
	list = slices.Clone(list)
	for i := range list {
		if list[i].File == path {
			list[i].File = typed
		}
	}
	return list
}

// localScope is the scope of stacks that need no cloud.
func (a *App) localScope() resource.Scope {
	return resource.Scope{Partition: resource.LocalPartition, Account: a.MachineID()}
}

// place decides the stack's scope and opens the cloud for the template's and the recorded types. A stack that has cloud
// records stays where they are, even when its template names only local types now.
func (s *session) place(ctx context.Context, w *work, types []string) error {
	clouds, err := inCloud(ctx, w.store, w.stack.Name)
	if err != nil {
		return err
	}
	if clouds {
		types = append(slices.Clone(types), s.cloudType()...) // to delete what the template no longer names
	}
	n, err := s.namedStack(w.stack.Name)
	if err != nil {
		return err
	}
	if w.cloud, err = s.openCloud(ctx, n, cmp.Or(s.region, n.region()), types); err != nil {
		return err
	}
	if s.isLocal(types) && !clouds {
		w.stack.Scope = s.localScope()
	} else if w.stack.Scope, err = w.cloud.Verify(ctx); err != nil {
		return fmt.Errorf("verify the account and region that calls go to: %w", err)
	}
	return n.check(w.stack.Scope)
}

// cloudOf opens the cloud of a recorded stack, in the recorded region: in another one nothing of it is there. reclaim.yaml gives the profile where it names this very stack.
func (s *session) cloudOf(ctx context.Context, id record.StackID) (resource.Cloud, error) {
	if id.Scope.IsLocal() {
		return s.openCloud(ctx, nil, s.region, nil)
	}
	n, err := s.namedStack(id.Name)
	if err != nil {
		return nil, err
	}
	if n.check(id.Scope) != nil {
		n = nil
	}
	if s.region != "" && id.Scope.Region != "" && s.region != id.Scope.Region {
		return nil, usage("%s is in %s, and --region says %s: leave --region out", id, id.Scope.Region, s.region)
	}
	return s.openCloud(ctx, n, id.Scope.Region, s.cloudType())
}

func (s *session) openCloud(ctx context.Context, n *named, region string, types []string) (resource.Cloud, error) {
	profile := s.profile
	if profile == "" && n != nil {
		profile = n.profile
	}
	c, err := s.OpenCloud(ctx, CloudConfig{Region: region, Profile: profile, Machine: s.MachineID(), MinWindow: s.window}, types)
	if err != nil {
		return nil, fmt.Errorf("open the cloud: %w", err)
	}
	return c, nil
}

// inCloud reports whether a stack of this name with an account and region is recorded.
func inCloud(ctx context.Context, st record.Store, name string) (bool, error) {
	return read(ctx, st, func(v record.View) (bool, error) {
		ids, err := v.Stacks()
		return slices.ContainsFunc(ids, func(id record.StackID) bool { return id.Name == name && !id.Scope.IsLocal() }), err
	})
}

// withRecords opens the store and the cloud of a stack that is only known from its records; write opens the store for
// changes.
func (s *session) withRecords(ctx context.Context, typed string, write bool) (*work, error) {
	w, err := s.recordsOf(ctx, typed, write)
	if err != nil {
		return nil, err
	}
	if err := s.reach(ctx, w); err != nil {
		w.close()
		return nil, err
	}
	return w, nil
}

// errElsewhere says that the credentials lead to another place than the stack's (SAFETY S2).
var errElsewhere = errors.New("the credentials lead elsewhere")

// reach opens the cloud of a recorded stack and checks that it is the stack's.
func (s *session) reach(ctx context.Context, w *work) error {
	machine, sc := s.MachineID(), w.stack.Scope
	var err error
	if w.cloud, err = s.cloudOf(ctx, w.stack); err != nil {
		return err
	}
	if sc.IsLocal() {
		if sc.Account != machine {
			return fmt.Errorf("%w: stack %s is of another machine, this is %s", errElsewhere, w.stack, machine)
		}
		return nil
	}
	now, err := w.cloud.Verify(ctx)
	if err != nil {
		return fmt.Errorf("verify the account and region that calls go to: %w", err)
	}
	if now != sc {
		return fmt.Errorf("%w: stack %s, calls go to %s. Next: choose with --profile, --region or AWS_ENDPOINT_URL", errElsewhere, w.stack, now)
	}
	return nil
}

// cloudType is a type that needs an account, so that a cloud is opened for a stack that has none recorded.
func (s *session) cloudType() []string {
	for _, name := range s.Types.Native() {
		if schema, ok := s.Types.Lookup(name); ok && !schema.Local {
			return []string{name}
		}
	}
	return nil
}

// heldBy returns the hold of a stack, nil when there is none.
func heldBy(ctx context.Context, st record.Store, id record.StackID) (*record.Hold, error) {
	return read(ctx, st, func(v record.View) (*record.Hold, error) { return holdIn(v, id) })
}

// holdIn is heldBy in a view.
func holdIn(v record.View, id record.StackID) (*record.Hold, error) {
	h, held, err := v.Hold(id)
	if !held || err != nil {
		return nil, err
	}
	return &h, nil
}
