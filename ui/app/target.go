package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/template"
	"reclaim/engine/value"
	"reclaim/ui/text"
)

var stackNamePattern = regexp.MustCompile(`^[A-Za-z0-9][A-Za-z0-9._-]*$`)

// validStackName is strict because the name becomes part of resource names and tags.
func validStackName(name string) bool { return len(name) <= 128 && stackNamePattern.MatchString(name) }

// A target is a resolved request: one template, one stack name, and parameters.
type target struct {
	file, name  string
	region      string   // used unless a flag or reclaim.yaml names one
	namedByFile bool     // the name comes from the file's name alone
	args        []string // name this file and stack on a command line

	params      map[string]string
	given       []string          // parameters as typed
	listed      map[string]string // parameters from reclaim.yaml
	inherited   map[string]string // parameters of an earlier plan; the template may have dropped some
	planned     value.Map         // what that plan set, with secrets sealed
	declared    []template.Parameter
	keepLast    bool     // omitted parameters keep the last deploy's values
	kept, reset []string // names that did keep their value, and names that must not

	basis *record.Basis // set when a saved plan is applied

	cdk        *CDKStack // nil for a plain template
	rerun      bool      // its app was just run again
	earlier    plan.Earlier
	expansions map[string][]byte
}

// resolveTarget decides whether a request means a template file or a stack in reclaim.yaml.
func (a *App) resolveTarget(ctx context.Context, r PlanRequest) (*target, error) {
	params, err := readParameters(r.Parameters)
	if err != nil {
		return nil, err
	}
	file, err := a.config()
	if err != nil {
		return nil, err
	}
	t := &target{params: params, given: r.Parameters, reset: r.Reset, keepLast: true, earlier: r.Earlier}
	if err := a.resolveCDK(ctx, t, r); err != nil || t.cdk != nil {
		return t, err
	}
	if r.Target == "" && r.Stack == "" {
		if r.Target, r.Stack, err = a.soleTarget(ctx, file); err != nil {
			return nil, err
		}
	}
	config, err := file.pick(r.Target, r.Stack)
	if err == nil && config == nil {
		config, err = a.resolveFile(ctx, t, r, file)
	}
	if err != nil || config == nil {
		return t, err
	}
	a.notify("using stack %s from %s", config.name, config.file)
	t.file, t.name, t.args, t.namedByFile = config.template, config.name, []string{config.name}, false
	t.listed, t.keepLast = config.parameters, len(config.parameters) == 0
	return t, nil
}

// resolveFile points t at a template file. It returns the stack's entry in reclaim.yaml, if there is one.
func (a *App) resolveFile(ctx context.Context, t *target, r PlanRequest, file *configFile) (*stackConfig, error) {
	if err := a.checkIsTemplate(ctx, r.Target); err != nil {
		return nil, err
	}
	t.file, t.name, t.namedByFile, t.args = r.Target, cmp.Or(r.Stack, stem(r.Target)), r.Stack == "", []string{r.Target}
	if !t.namedByFile {
		t.args = append(t.args, "--stack", t.name)
	}
	if !validStackName(t.name) {
		return nil, fmt.Errorf("invalid stack name %q: use letters, digits, '.', '_' and '-'. Set the name with --stack", t.name)
	}
	if file == nil || file.stack[t.name] == nil {
		return nil, nil
	}
	config := file.stack[t.name]
	if filepath.Clean(config.template) != absolute(t.file) {
		return nil, fmt.Errorf("%s gives stack %s the template %s, not %s. Choose another name with --stack",
			file.path, t.name, config.template, t.file)
	}
	return config, nil
}

// soleTarget finds the stack for a request that names none: the only one in reclaim.yaml, the store or the current folder.
func (a *App) soleTarget(ctx context.Context, config *configFile) (file, stack string, err error) {
	if config != nil {
		if names := config.names(); len(names) > 1 {
			return "", "", fmt.Errorf("name a template FILE or a STACK from %s: %s", configName, ShortList(names))
		}
		return "", config.names()[0], nil
	}
	stacks, err := a.Stacks(ctx)
	if err != nil && !errors.Is(err, record.ErrNoStore) {
		return "", "", err
	}
	stacks = slices.DeleteFunc(stacks, func(s text.Stack) bool { return s.Template == "" })
	if len(stacks) == 1 && isInside(absolute("."), stacks[0].Template) { // never a colleague's checkout
		file, _ = filepath.Rel(absolute("."), stacks[0].Template)
		a.notify("using %s, the template of stack %s", file, stacks[0].ID.Name)
		return file, stacks[0].ID.Name, nil
	}
	templates, err := a.Templates(ctx)
	if err != nil {
		return "", "", err
	}
	var paths []string
	for _, t := range templates {
		paths = append(paths, t.Path)
	}
	switch {
	case len(paths) == 0:
		return "", "", errors.New("name a template FILE: this folder has none")
	case len(paths) == 1 && len(stacks) > 0:
		return "", "", fmt.Errorf("name a template FILE. Try: %s", a.Line("plan", paths[0]))
	case len(paths) > 1:
		return "", "", fmt.Errorf("name a template FILE: %s", ShortList(paths))
	}
	a.notify("using %s, the only template here", paths[0])
	return paths[0], "", nil
}

// checkIsTemplate explains two common mistakes: naming a folder, and naming a recorded stack.
func (a *App) checkIsTemplate(ctx context.Context, arg string) error {
	info, err := os.Stat(arg)
	switch {
	case err == nil && info.IsDir():
		return fmt.Errorf("%s is a folder with no cdk.json or manifest.json: name a template FILE in it", arg)
	case err == nil || !validStackName(arg) || filepath.Ext(arg) != "":
		return nil
	}
	if id, err := a.FindStack(ctx, arg); err == nil {
		if status, err := a.Status(ctx, id); err == nil && status.PlanArgs != nil {
			return fmt.Errorf("%s is a stack, not a template. Next: %s", arg, a.Line(status.PlanArgs...))
		}
	}
	return nil
}

// pick returns the stack that arg, or --stack alone, names. It returns nil if arg is a file.
func (f *configFile) pick(arg, stack string) (*stackConfig, error) {
	switch {
	case arg == "" && f == nil:
		return nil, fmt.Errorf("--stack %s needs a template FILE, because there is no %s here or in a folder above", stack, configName)
	case arg == "" && f.stack[stack] == nil:
		return nil, f.unknown(stack)
	case arg == "":
		return f.stack[stack], nil
	case f == nil || strings.ContainsRune(arg, '/'):
		return nil, nil
	case f.stack[arg] == nil && !isFile(arg) && filepath.Ext(arg) == "":
		return nil, f.unknown(arg)
	case f.stack[arg] == nil:
		return nil, nil
	case isFile(arg):
		return nil, fmt.Errorf("%s is both a file and a stack in %s. Write ./%s for the file", arg, f.path, arg)
	case stack != "" && stack != arg:
		return nil, fmt.Errorf("%s is a stack in %s; --stack cannot rename it", arg, f.path)
	default:
		return f.stack[arg], nil
	}
}

func (f *configFile) unknown(name string) error {
	return fmt.Errorf("%s has no stack %s%s", f.path, name, cmp.Or(DidYouMean(name, f.names()), "; it has "+ShortList(f.names())))
}

func isFile(path string) bool {
	info, err := os.Stat(path)
	return err == nil && !info.IsDir()
}

func stem(file string) string { return strings.TrimSuffix(filepath.Base(file), filepath.Ext(file)) }

func absolute(file string) string {
	if abs, err := filepath.Abs(file); err == nil {
		return abs
	}
	return file
}
