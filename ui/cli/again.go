package cli

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/command"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/engine/value"
	"reclaim/ui/text"
)

// flags are those of this call that say which store and which cloud.
func (s *session) flags() command.Flags {
	var out command.Flags
	for _, f := range []struct{ flag, value string }{{"--store", s.store}, {"--region", s.region}, {"--profile", s.profile}} {
		if f.value != "" {
			out = append(out, f.flag, f.value)
		}
	}
	if s.window != 0 {
		out = append(out, "--window", s.window.String())
	}
	return out
}

// line is a command of this program for a person to copy, with the flags of this call.
func (s *session) line(words ...string) string { return s.flags().Line(words...) }

// retold are parameters as they were given, as words that may be written down: a secret is its name alone. path says
// how the file of a file://PATH is named.
func retold(given []string, params value.Map, path func(string) string) []string {
	var out []string
	for _, g := range given {
		if file, ok := strings.CutPrefix(g, filePrefix); ok {
			out = append(out, filePrefix+path(file))
			continue
		}
		if k, _, _ := strings.Cut(g, "="); params[k].HasSensitive() {
			g = command.Secret(k)
		}
		out = append(out, g)
	}
	return out
}

// absolute names a file from anywhere.
func absolute(file string) string {
	if abs, err := filepath.Abs(file); err == nil {
		return abs
	}
	return file
}

// asTyped names a file as it was named.
func asTyped(file string) string { return file }

// options are those of the target's plan.
func (t *target) options(w *work, adopt map[string]string) plan.Options {
	var listed []string
	params := w.graph.Parameters
	for _, k := range params.Keys() {
		if v, ok := t.listed[k]; ok {
			listed = append(listed, k+"="+v)
		}
	}
	return plan.Options{Adopt: adopt, Given: retold(t.given, params, absolute), Listed: retold(listed, params, asTyped),
		Kept: t.kept, Reset: t.reset, Set: slices.Collect(maps.Keys(t.params)), NamedByFile: t.byFile}
}

// words mean the target again here, after `plan` or `deploy`.
func (t *target) words(params value.Map, adopt map[string]string, parallel int) []string {
	words := append(slices.Clone(t.again), command.Each("--parameters", retold(t.given, params, asTyped))...)
	words = slices.Concat(words, command.Each("--reset-parameter", t.reset), adoptWords(adopt))
	if parallel != plan.DefaultParallel {
		words = append(words, "--parallel", strconv.Itoa(parallel))
	}
	return words
}

// adoptWords are the flags that opt in to take objects over.
func adoptWords(adopt map[string]string) []string {
	var out []string
	for id, physical := range adopt {
		out = append(out, strings.TrimSuffix(id+"="+physical, "="))
	}
	slices.Sort(out)
	return command.Each("--adopt", out)
}

// fileWords mean a template and its stack on a command line.
func fileWords(file, stack string) []string {
	if stem(file) == stack {
		return []string{file}
	}
	return []string{file, "--stack", stack}
}

// regionWords lead to the region of a recorded stack from a shell that has another one, or none, set.
func (s *session) regionWords(sc resource.Scope) []string {
	if sc.IsLocal() || s.region != "" || cmp.Or(s.Getenv("AWS_REGION"), s.Getenv("AWS_DEFAULT_REGION")) == sc.Region {
		return nil
	}
	return []string{"--region", sc.Region}
}

// again are the words after `plan` that make a plan of a deploy again, from anywhere. What reclaim.yaml gives is left to it where
// it is found from here.
func (s *session) again(p *plan.Plan) []string {
	words, params := fileWords(p.Template.Path, p.Stack.Name), slices.Concat(p.Template.Listed, p.Template.Given)
	if s.lists(p) {
		words, params = []string{p.Stack.Name}, p.Template.Given
	}
	return slices.Concat(words, command.Each("--parameters", params), command.Each("--reset-parameter", p.Template.Reset),
		adoptWords(adoptions(p)), s.regionWords(p.Stack.Scope))
}

// lists reports whether reclaim.yaml, as found from here, names the plan's stack with its template.
func (s *session) lists(p *plan.Plan) bool {
	n, err := s.namedStack(p.Stack.Name)
	return err == nil && n != nil && n.template == p.Template.Path
}

// planWords are the words after `deploy` that carry a kept plan out: what it does not hold, which is secrets and what is
// to be taken over, has to be given again.
func (s *session) planWords(p *plan.Plan, name string) []string {
	params := p.Template.Given
	if !s.lists(p) {
		params = slices.Concat(p.Template.Listed, params)
	}
	return slices.Concat([]string{"--plan", name}, command.Each("--parameters", p.Secrets(params)), adoptWords(adoptions(p)))
}

// verbWords are the words of the command that a plan of records alone belongs to.
func (s *session) verbWords(p *plan.Plan) []string {
	if p.Verb == plan.VerbRollback {
		return []string{"rollback", p.Of}
	}
	return []string{string(p.Verb), p.Stack.String()}
}

// goesOn are the words of the command that goes on from a run of a plan that ended early. A rollback's are the engine's.
func (s *session) goesOn(p *plan.Plan, only []string) []string {
	switch {
	case len(p.Only) > 0: // a removal
		return []string{"orphans", "--look", "--stack", p.Stack.String()}
	case p.Verb == plan.VerbDeploy:
		return append([]string{"plan"}, s.again(p)...)
	case p.Verb == plan.VerbDestroy:
		return append(s.verbWords(p), command.Each("--only", only)...)
	default:
		return nil
	}
}

// lastAgain are the words of the command that plans a stack again after its last run.
func (s *session) lastAgain(ctx context.Context, w *work) ([]string, error) {
	return read(ctx, w.store, func(v record.View) ([]string, error) {
		hold, held, err := v.Hold(w.stack)
		if err != nil {
			return nil, err
		}
		sum := text.Stack{ID: w.stack}
		if held {
			sum.Hold = s.holdOf(hold)
		}
		err = s.lastExecution(v, &sum)
		return sum.Again, err
	})
}

// againOf are the words of the command that plans a stack again after one of its runs: with the parameters of the run's
// plan where the store has it still. Nil when no template is known.
func (s *session) againOf(v record.View, id record.StackID, template, fingerprint string) ([]string, error) {
	if template == "" {
		return nil, nil
	}
	b, ok, err := v.Plan(fingerprint)
	if err != nil {
		return nil, fmt.Errorf("read the plan of the last run: %w", err)
	}
	if ok {
		if p, err := plan.Decode(b); err == nil && p.Template.Path == template { // one that cannot be read is for state check to tell
			p.Template.Reset = nil // the run has recorded it
			p.Items = slices.DeleteFunc(p.Items, func(it plan.Item) bool { return it.Action != plan.Adopt || isAdopted(v, id, &it) })
			return append([]string{"plan"}, s.again(p)...), nil
		}
	}
	return slices.Concat([]string{"plan"}, fileWords(template, id.Name), s.regionWords(id.Scope)), nil
}

// isAdopted reports whether the adoption that an item planned is recorded.
func isAdopted(v record.View, id record.StackID, it *plan.Item) bool {
	r, ok, err := v.Record(id, it.ID, it.Gen)
	return ok && err == nil && r.Origin == record.ByAdopt && r.Rev != it.Rev
}
