package template

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

var cloud = resource.Scope{Partition: "aws", Account: "123456789012", Region: "eu-west-1"}

// binding is complete: scope known, no parameters.
func binding() Binding {
	return Binding{Stack: "orders", Scope: cloud, Base: "/base", Schemas: lookup, Known: func() []string { return slices.Sorted(maps.Keys(schemas)) }}
}

// bind parses and binds a template that must be good.
func bind(t *testing.T, src string, change ...func(*Binding)) *Graph {
	t.Helper()
	tpl, err := Parse("t.yaml", []byte(src))
	if err != nil {
		t.Fatalf("parse:\n%v", err)
	}
	in := binding()
	for _, c := range change {
		c(&in)
	}
	g, err := tpl.Bind(in)
	if err != nil {
		t.Fatalf("bind:\n%v", err)
	}
	return g
}

// problems parses and binds a template that must be refused, and returns the messages.
func problems(t *testing.T, src string, change ...func(*Binding)) Problems {
	t.Helper()
	tpl, err := Parse("t.yaml", []byte(src))
	if tpl != nil {
		in := binding()
		for _, c := range change {
			c(&in)
		}
		_, err = tpl.Bind(in)
	}
	ps, ok := errors.AsType[Problems](err)
	if !ok || len(ps) == 0 {
		t.Fatalf("not refused with Problems: %v\n%s", err, src)
	}
	return ps
}

// resolve returns the params of one resource.
func resolve(t *testing.T, g *Graph, id string, f AttributeFunc) value.Map {
	t.Helper()
	m, err := g.Resource(id).Resolve(f)
	if err != nil {
		t.Fatalf("resolve %s: %v", id, err)
	}
	return m
}

// says reports whether err has the fact's sentence.
func says(err error, message words.Message) bool {
	return err != nil && testtool.Says(err.Error(), message)
}

func format(s string, args ...any) string { return fmt.Sprintf(s, args...) }
