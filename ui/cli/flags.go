package cli

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"reclaim/engine/plan"
	"reclaim/ui/app"
)

// sourceFlags name a template, its stack and its parameters.
type sourceFlags struct {
	file, stack                 string
	parameters, reset, takeOver []string
	context                     []string
	exclusively                 bool
}

func (o *sourceFlags) add(f *pflag.FlagSet) {
	f.StringVar(&o.stack, "stack", "", "`NAME` of the stack (default: the file's name)")
	f.StringArrayVar(&o.parameters, "parameters", nil, "one or more `NAME=VALUE`, or file://FILE with JSON")
	f.StringVarP(&o.file, "template-file", "t", "", "")
	f.Lookup("template-file").Hidden = true
}

// addForPlan adds the flags that only make sense with a store and a cloud.
func (o *sourceFlags) addForPlan(f *pflag.FlagSet) {
	o.add(f)
	f.StringSliceVar(&o.reset, "reset-parameter", nil, "set parameter `NAME` back to its default")
	f.StringArrayVar(&o.takeOver, "take-over", nil, "manage the existing resource `ID[=PHYSICAL]` from now on")
}

func (o *sourceFlags) request(args []string) (app.PlanRequest, error) {
	files, parameters := splitParameters(args, o.parameters)
	if o.file != "" {
		files = append(files, strings.TrimPrefix(o.file, "file://"))
	}
	switch {
	case len(o.context) > 0 || o.exclusively:
		return app.PlanRequest{}, errNoCDK
	case len(files) > 1:
		return app.PlanRequest{}, fmt.Errorf("expected one template FILE or STACK, got %d arguments", len(files))
	case slices.Contains(files, ""): // an unset shell variable must not mean "the only stack"
		return app.PlanRequest{}, errors.New("expected a template FILE or STACK, got an empty argument")
	}
	takeOver, err := idValues("--take-over", o.takeOver)
	return app.PlanRequest{Target: arg(files, 0), Stack: o.stack, Parameters: parameters, Reset: o.reset, TakeOver: takeOver}, err
}

// splitParameters lets one --parameters take several values, which the parser leaves among the arguments.
func splitParameters(args, given []string) (rest, parameters []string) {
	parameters = slices.Clone(given)
	for _, a := range args {
		if len(given) > 0 && app.IsParameter(a) {
			parameters = append(parameters, a)
		} else {
			rest = append(rest, a)
		}
	}
	return rest, parameters
}

// idValues parses flag values of the form ID or ID=VALUE.
func idValues(flag string, given []string) (map[string]string, error) {
	out := map[string]string{}
	for _, g := range given {
		id, v, _ := strings.Cut(g, "=")
		if id == "" {
			return nil, fmt.Errorf("%s %q: expected ID or ID=VALUE", flag, g)
		}
		out[id] = v
	}
	return out, nil
}

// positiveInt is a flag value of at least 1.
type positiveInt int

func (p *positiveInt) String() string { return strconv.Itoa(int(*p)) }
func (p *positiveInt) Type() string   { return "int" }

func (p *positiveInt) Set(s string) error {
	n, err := strconv.Atoi(s)
	if err != nil || n < 1 {
		return errors.New("expected a number of at least 1")
	}
	*p = positiveInt(n)
	return nil
}

func (s *session) parallelFlag(f *pflag.FlagSet) {
	s.app.Parallel = plan.DefaultParallel
	f.Var((*positiveInt)(&s.app.Parallel), "parallel", "make at most `N` calls at once")
}

func allFlag(f *pflag.FlagSet, all *bool) {
	f.BoolVar(all, "all", false, "show everything, also what is folded")
}

func onlyFlag(f *pflag.FlagSet, only *[]string) {
	f.StringSliceVar(only, "only", nil, "only resource `ID` and what must change before it")
}

func genFlag(f *pflag.FlagSet, gen *int) {
	f.IntVar(gen, "gen", 0, "version `N` of the resource, if there are several")
}

// runFlags are the flags of commands that change resources.
type runFlags struct {
	consent
	app.ApplyRequest
	events string
}

func (s *session) addRunFlags(f *pflag.FlagSet, o *runFlags) {
	f.BoolVarP(&o.yes, "yes", "y", false, "do not ask; deletes, replacements and data loss need their own flags")
	f.StringVar(&s.app.Scope, "scope", "", "fail unless calls go to `ACCOUNT/REGION`; required without a terminal")
	f.StringSliceVar(&o.losses, "allow-data-loss", nil, "allow losing the data of `ID`")
	f.StringVar(&o.events, "events", "", "write events to `FILE` as NDJSON")
	s.parallelFlag(f)
}

func (c *consent) deleteFlag(f *pflag.FlagSet) {
	f.StringSliceVar(&c.deletes, "allow-delete", nil, "allow deleting `ID`, or '*' for all; does not cover data")
}

func (c *consent) probablyYoursFlag(f *pflag.FlagSet) {
	f.StringSliceVar(&c.probablyYours, "allow-probably-yours", nil, "allow deleting or reverting `ID`, which is only probably yours")
}
