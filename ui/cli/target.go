package cli

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/template"
)

// target is what a command that reads a template is about: which file, which stack, which parameters.
type target struct {
	file, name  string
	params      map[string]string
	again       []string          // the words that mean file and stack on a command line
	given       []string          // parameters as the command line gave them
	listed      map[string]string // those of reclaim.yaml that it did not override
	basis       *record.Basis     // of a plan that is carried out
	byFile      bool              // the name is only the file's stem
	keeps       bool              // parameters that are left out keep their last values
	kept, reset []string          // names of those that did, and of those that must not
}

// target finds out what the arguments mean: a template FILE, or a STACK of reclaim.yaml, which --stack alone picks too.
func (s *session) target(ctx context.Context, o *source, args []string) (target, error) {
	rest, given := splitParameters(args, o.parameters)
	params, err := readParameters(given)
	if err != nil {
		return target{}, err
	}
	stacks, err := s.stacks()
	if err != nil {
		return target{}, err
	}
	if len(rest) > 1 || len(rest) == 0 && o.stack == "" {
		return target{}, stacks.wantsOne(len(rest))
	}
	n, err := stacks.pick(slices.Concat(rest, []string{""})[0], o.stack)
	if err != nil {
		return target{}, err
	}
	if n != nil {
		return s.ofNamed(n, params, given, o.reset), nil
	}
	if err := s.readable(ctx, rest[0]); err != nil {
		return target{}, err
	}
	t := target{file: rest[0], params: params, given: given, reset: o.reset, keeps: true, byFile: o.stack == ""}
	if t.name, err = o.nameOf(t.file); err != nil || stacks == nil || stacks.stack[t.name] == nil {
		if t.again = []string{t.file}; !t.byFile {
			t.again = append(t.again, "--stack", t.name)
		}
		return t, err
	}
	n = stacks.stack[t.name]
	if abs, err := filepath.Abs(t.file); err != nil || filepath.Clean(n.template) != abs {
		return target{}, fmt.Errorf("%s names the stack %s with the template %s, not %s; name another stack with --stack", stacks.path, t.name,
			n.template, t.file)
	}
	return s.ofNamed(n, params, given, o.reset), nil
}

// ofNamed is the target that a stack of reclaim.yaml is; parameters of the command line win.
func (s *session) ofNamed(n *named, params map[string]string, given, reset []string) target {
	s.note("stack %s as %s says", n.name, n.file)
	listed := maps.Clone(n.parameters)
	for k := range params {
		delete(listed, k)
	}
	all := maps.Clone(listed)
	maps.Copy(all, params)
	return target{file: n.template, name: n.name, params: all, again: []string{n.name}, given: given, listed: listed, reset: reset, keeps: len(n.parameters) == 0}
}

// pick returns the stack that an argument, or --stack without one, means; nil when the argument means a file. One that
// may mean both is refused.
func (f *stacksFile) pick(arg, stack string) (*named, error) {
	if arg == "" {
		if f == nil {
			return nil, fmt.Errorf("--stack %s without a FILE wants a %s that names it, and there is none here nor in a folder above", stack, stacksName)
		}
		if f.stack[stack] == nil {
			return nil, f.unknown(stack)
		}
		return f.stack[stack], nil
	}
	switch {
	case f == nil || strings.ContainsRune(arg, '/'):
		return nil, nil
	case f.stack[arg] == nil && !isFile(arg) && filepath.Ext(arg) == "":
		return nil, f.unknown(arg)
	case f.stack[arg] == nil:
		return nil, nil
	case isFile(arg):
		return nil, fmt.Errorf("%s is a file here and a stack of %s; write ./%s for the file", arg, f.path, arg)
	case stack != "" && stack != arg:
		return nil, usage("%s is a stack of %s; --stack cannot give it another name", arg, f.path)
	default:
		return f.stack[arg], nil
	}
}

// wantsOne is the error of a call that names no template, or several.
func (f *stacksFile) wantsOne(got int) error {
	names, many := "", ""
	if f != nil {
		names = " (" + some(f.names()) + ")"
	}
	if got > 1 {
		many = fmt.Sprintf(", got %d arguments", got)
	}
	return usage("want one template FILE, or one STACK of %s%s%s", stacksName, names, many)
}

// readable refuses an argument that is no template by what it is. Other verbs take the name of a recorded stack: here that leads to
// the template that its last run had.
func (s *session) readable(ctx context.Context, arg string) error {
	info, err := os.Stat(arg)
	switch {
	case err == nil && info.IsDir():
		return usage("%s is a folder: name a template FILE in it", arg)
	case err == nil || !stackName.MatchString(arg) || filepath.Ext(arg) != "":
		return nil
	}
	st, err := s.openStore(false, false)
	if err != nil {
		return nil
	}
	defer st.Close()
	again, err := read(ctx, st, func(v record.View) ([]string, error) {
		id, err := findStack(v, arg, s.where)
		if err != nil {
			return nil, err
		}
		sum, err := s.summarize(v, st.Dir(), id)
		return sum.Again, err
	})
	if err != nil || again == nil {
		return nil
	}
	return usage("%s is a recorded stack, and no template. Next: %s", arg, s.line(again...))
}

func isFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && !info.IsDir()
}

func (f *stacksFile) unknown(name string) error {
	names := f.names()
	if advice := nearest(name, names); advice != "" {
		return fmt.Errorf("%s names no stack %s%s", f.path, name, advice)
	}
	return fmt.Errorf("%s names no stack %s; it names %s", f.path, name, some(names))
}

// bound reads a template and binds it to a stack in a scope. The error is all that is wrong with the template, in one
// list; the template comes with the graph to be bound again once the scope is known.
func (a *App) bound(path, name string, params map[string]string) (*template.Template, *template.Graph, error) {
	var guess resource.Scope
	t, err := template.ParseFile(path)
	if t == nil {
		return nil, nil, err
	}
	if a.isLocal(t.Types()) {
		guess = a.localScope()
	}
	g, err := t.Bind(a.binding(name, guess, params))
	return t, g, err
}
