package inspect

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// mask is what CloudFormation shows in place of a NoEcho value.
const mask = "****"

// remoteFolder makes a template count as one from S3, which may not touch this machine's files.
const remoteFolder = "s3://cloudformation/"

// bindAll binds each template by itself and without a call, for names and dependencies.
func (in *Inspection) bindAll() {
	constructs := map[string]string{}
	for _, s := range in.stacks {
		s.graph, s.unbound = s.bind(in.env, in.Scope, nil)
		for id := range s.Resources {
			constructs[s.Path+id] = ""
		}
		for _, e := range s.operation.newest(byResource) {
			constructs[s.Path+e.LogicalID] = ""
		}
		for _, r := range s.declared() {
			constructs[s.Path+r.ID] = r.Construct()
		}
	}
	in.names = names.New(maps.All(constructs))
}

// declared returns the template's resources, if it is bound.
func (s *stack) declared() []*template.Resource {
	if s.graph == nil {
		return nil
	}
	return s.graph.Resources
}

// Parse reads a template that CloudFormation has. See template.Parse for the results.
func Parse(stack string, text []byte) (*template.Template, error) {
	return template.Parse(remoteFolder+stack, text)
}

// bind returns a lenient graph beside the problems, if Reclaim refuses a part of the template. That part then costs only its own resource.
func (s *stack) bind(env Env, scope resource.Scope, answers map[resource.Lookup]resource.Answer) (*template.Graph, error) {
	t, err := Parse(s.Name, s.Template)
	if t == nil {
		return nil, err
	}
	in := BindingOf(t, s.Stack, scope, env.Schemas)
	maps.Copy(in.Answers, answers)
	g, problems := t.Bind(in)
	if problems != nil {
		in.Lenient = true
		g = optional.Value(t.Bind(in)) // The problems are among those of the first try.
	}
	return g, problems
}

// Hidden stands in a binding for a value that CloudFormation does not show.
var Hidden = value.HashOf("hidden")

// BindingOf has a stack's own parameters. Those that CloudFormation hides become sensitive unknowns (S32).
func BindingOf(t *template.Template, s *cfn.Stack, scope resource.Scope, schemas func(string) (*resource.Schema, bool)) template.Binding {
	in := template.Binding{Stack: s.Name, StackID: s.ID, Scope: scope, Schemas: schemas, MayBeEmpty: true, MayLackParameters: true,
		Parameters: map[string]string{}, Withheld: value.Map{}, Answers: map[resource.Lookup]resource.Answer{}}
	for _, p := range t.Parameters() {
		text, listed := s.Parameters[p.Name]
		switch {
		case p.NoEcho && !p.Default.IsSet(): // without a value it is unknown anyway
		case p.NoEcho || strings.Contains(text, mask): // the default must not stand in for it
			in.Withheld[p.Name] = Hidden
		case listed:
			in.Parameters[p.Name] = text
			if resolved := s.Resolved[p.Name]; resolved != "" { // SSM may have changed since
				in.Answers[resource.Lookup{Kind: resource.LookupParameter, Name: text}] = resource.Answer{Value: value.Of(resolved)}
			}
		}
	}
	return in
}

// answerLookups binds again with exports and zones. Dynamic references stay unknown, and so does all if a read fails.
func (s *stack) answerLookups(ctx context.Context, env Env, scope resource.Scope) {
	cloud, ok := env.Cloud.(resource.Answerer)
	if !ok || s.graph == nil {
		return
	}
	questions := lists.Filter(s.graph.Lookups, func(q resource.Lookup) bool {
		return q.Kind == resource.LookupExport || q.Kind == resource.LookupZones
	})
	if len(questions) == 0 {
		return
	}
	answers, err := cloud.Answer(ctx, questions)
	if err != nil {
		return
	}
	if graph := optional.Value(s.bind(env, scope, answers)); graph != nil {
		s.graph = graph
	}
}

// mayHaveSecrets reports whether a value that is unknown here may be a secret.
func (s *stack) mayHaveSecrets() bool {
	parameters := slices.Collect(maps.Values(s.Parameters))
	return strings.Contains(string(s.Template), dynamicReference) || slices.ContainsFunc(parameters, hidesSecret)
}

// dynamicReference begins a reference to SSM or Secrets Manager.
const dynamicReference = "{{resolve:"

// hidesSecret reports whether CloudFormation shows a text in place of a secret.
func hidesSecret(text string) bool {
	return strings.Contains(text, mask) || strings.Contains(text, dynamicReference)
}

// eventParams reads an event's properties, or returns nil. Events have every scalar as a text, so a template of one resource fits
// them to the schema. What it refuses stays as it is: that may be just why the update failed.
func eventParams(env Env, typ, properties string) value.Map {
	parsed, err := value.ParseJSON([]byte(properties))
	if err != nil || parsed.Kind() != value.Object {
		return nil
	}
	params := parsed.Fields()
	source, err := json.Marshal(map[string]any{"Resources": map[string]any{"R": map[string]any{"Type": typ, "Properties": json.RawMessage(properties)}}})
	if err != nil {
		return nil
	}
	if t := optional.Value(template.Parse(remoteFolder+"event", source)); t != nil {
		if g, err := t.Bind(template.Binding{Schemas: env.Schemas}); err == nil && g.Resource("R") != nil {
			params = g.Resource("R").Sketch(func(string, string) (value.Value, bool) { return value.Value{}, false })
		}
	}
	return value.OfMap(params).Rewrite(func(v value.Value) value.Value {
		if v.Kind() == value.Unknown || hidesSecret(v.Reveal()) {
			return value.Wait().AsSensitive()
		}
		return v
	}).Fields()
}
