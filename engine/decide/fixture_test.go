package decide

import (
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/state"
	"reclaim/engine/words"
)

var (
	now   = fakes.Now
	stack = fakes.Stack

	named    = fakes.Named
	withData = fakes.WithData
	upsert   = fakes.Upsert
	assigned = fakes.Assigned
)

// wanted is a new resource, with no record or object.
func wanted(s *resource.Schema, changes ...func(*Subject)) Subject {
	records := state.New(nil, nil)
	records.ID = stack
	records.Stores = []string{fakes.Store, fakes.Ancestor}
	shared := NewShared(Env{Cloud: fakes.Cloud{}, Sealer: fakes.Sealer()}, records, records, nil)
	sub := shared.NewInput(Request{ID: "Orders", Provider: fakes.Provider{Type: s}, Goal: &Goal{Resolved: Resolved{Desired: fakes.Params()}}}).subject
	sub.Observed = Observed{Now: now, Look: Look{Machine: "m1", At: now}}
	for _, f := range changes {
		f(&sub)
	}
	return sub
}

// recorded is a resource that was created an hour ago and has not changed.
func recorded(s *resource.Schema, changes ...func(*Subject)) Subject {
	key := resource.Key{"Name": "orders"}
	if s == assigned {
		key = resource.Key{"Id": "U1"}
	}
	r := &record.Record{Stack: stack, ID: "Orders", Type: s.Type, Gen: 2, Rev: 7, Status: record.Created, Origin: record.ByCreate,
		Key: key, Physical: s.Physical(key), Claim: s.Claim(stack.Scope, key), Identity: resource.Identity{UniqueID: "U1"}, Nonce: fakes.Nonce,
		Params: fakes.Params(), Output: fakes.Observation().Output, TouchedAt: now.Add(-time.Hour)}
	return wanted(s, append([]func(*Subject){func(sub *Subject) {
		sub.Record, sub.LastGen = r, 2
		there()(sub)
		sub.Look.Obs.Key = key
	}}, changes...)...)
}

// removed is a recorded resource that the template no longer has.
func removed(s *resource.Schema, changes ...func(*Subject)) Subject {
	return recorded(s, append([]func(*Subject){func(sub *Subject) { sub.Wanted, sub.Desired = false, nil }}, changes...)...)
}

// Changes to a Subject.
func there(changes ...func(*resource.Observation)) func(*Subject) {
	return func(s *Subject) {
		s.Look.Obs = fakes.Observation()
		if s.Record != nil {
			s.Look.Obs.Key = s.Record.Key
		}
		for _, f := range changes {
			f(s.Look.Obs)
		}
	}
}

func gone(s *Subject) { s.Look.Obs = nil }

func recently(s *Subject) { s.Record.TouchedAt = now.Add(-time.Second) }

func desired(k string, v any) func(*Subject) {
	return func(s *Subject) { s.Desired = s.Desired.With(k, value.Of(v)) }
}

func undesired(k string) func(*Subject) {
	return func(s *Subject) { s.Desired = s.Desired.Without(k) }
}

func read(k string, v any) func(*resource.Observation) {
	return func(o *resource.Observation) { o.Params = o.Params.With(k, value.Of(v)) }
}

func unread(k string, g resource.GapKind) func(*resource.Observation) {
	return func(o *resource.Observation) {
		o.Params, o.Gaps = o.Params.Without(k), map[value.Path]resource.Gap{value.Path(k): {Kind: g}}
	}
}

func owner(kv ...string) func(*resource.Observation) {
	return func(o *resource.Observation) {
		o.Owner = resource.Tags{}
		for i := 0; i < len(kv); i += 2 {
			o.Owner[kv[i]] = kv[i+1]
		}
	}
}

func identity(id string) func(*resource.Observation) {
	return func(o *resource.Observation) { o.Identity = resource.Identity{UniqueID: id} }
}

func rec(f func(*record.Record)) func(*Subject) { return func(s *Subject) { f(s.Record) } }

// presumed marks a record as identified only by its params.
var presumed = rec(func(r *record.Record) { r.Origin = record.Presumed })

func status(st record.Status) func(*Subject) { return rec(func(r *record.Record) { r.Status = st }) }

// policies sets the policies in the template and the record.
func policies(del, replace string) func(*Subject) {
	return func(s *Subject) {
		s.Policies = Policies{del, replace}
		if s.Record != nil {
			s.Record.DeletionPolicy, s.Record.UpdateReplacePolicy = del, replace
		}
	}
}

func adopt(physical string) func(*Subject) { return func(s *Subject) { s.adopt = &physical } }

func failing(k resource.Kind) func(*Subject) {
	return func(s *Subject) { s.Look.Obs, s.Look.Err = nil, &resource.Error{Kind: k, Op: "GetThing"} }
}

// judged is an unanswered create with its verdict and the objects that were found.
func judged(v verdict.Kind, candidates ...*resource.Observation) func(*Subject) {
	return func(s *Subject) {
		s.Look.Obs = nil
		s.Record.Status, s.Record.Identity, s.Record.Nonce = record.Creating, resource.Identity{}, ""
		s.Record.Intent = &record.Intent{Nonce: fakes.Nonce, Key: s.Record.Key, Params: fakes.Params()}
		f := &recovery.Finding{Verdict: v, Why: words.Messages{words.NotChecked.With()}, InputHash: "facts", Auto: true}
		for i, o := range candidates {
			f.Candidates = append(f.Candidates, recovery.Candidate{N: i + 1, Physical: "orders", Observation: o})
			f.Default, f.Offered = action.Reclaim, []recovery.Option{{Choice: action.Reclaim, Physical: "orders"}}
		}
		s.Finding = f
	}
}

// constants reads from a package's source the values of the const blocks that begin with the given names.
func constants(t *testing.T, pkg string, first ...string) (values []string) {
	t.Helper()
	tree, err := parser.ParseFile(token.NewFileSet(), "../model/"+pkg+"/"+pkg+".go", nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range first {
		i := slices.IndexFunc(tree.Decls, func(d ast.Decl) bool {
			block, ok := d.(*ast.GenDecl)
			return ok && block.Tok == token.CONST && block.Specs[0].(*ast.ValueSpec).Names[0].Name == name
		})
		if i < 0 {
			t.Fatalf("no const block of %s begins with %s", pkg, name)
		}
		for _, spec := range tree.Decls[i].(*ast.GenDecl).Specs {
			values = append(values, strings.Trim(spec.(*ast.ValueSpec).Values[0].(*ast.BasicLit).Value, `"`))
		}
	}
	return values
}
