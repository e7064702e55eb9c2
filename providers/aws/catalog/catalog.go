// Package catalog defines native types whose properties come from the CloudFormation registry, one file per service.
//
// A type calls define with its corrections to the registry's schema and its table of operations. See docs/architecture.md.
package catalog

import (
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"reclaim/engine/resource"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/cloudcontrol"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
)

// definition is a type before its service is opened.
type definition struct {
	service api.Service
	schema  func() *resource.Schema
	open    func(*api.Client) resource.Provider
}

var definitions = map[string]definition{}

// define adds a type. adapt corrects the registry's schema. Nothing is built before first use.
func define(name string, service api.Service, adapt func(*resource.Schema), table func(*api.Client) native.Type) {
	schema := sync.OnceValue(func() *resource.Schema {
		t := table(nil)
		t.Schema = adapted(name, adapt)
		return t.Described().Schema
	})
	definitions[name] = definition{service, schema, func(c *api.Client) resource.Provider {
		t := table(c)
		t.Schema = schema()
		return native.New(t)
	}}
}

// definePolicy adds a type that puts one policy on several objects.
func definePolicy(name string, service api.Service, adapt func(*resource.Schema), table func(*api.Client) native.Spread) {
	bind := func(t native.Spread, s *resource.Schema) native.Spread {
		t.Schema, t.Document, t.Over = s, "PolicyDocument", s.Key
		return t
	}
	schema := sync.OnceValue(func() *resource.Schema { return bind(table(nil), adapted(name, adapt)).Described().Schema })
	definitions[name] = definition{service, schema, func(c *api.Client) resource.Provider { return native.NewSpread(bind(table(c), schema())) }}
}

func adapted(name string, adapt func(*resource.Schema)) *resource.Schema {
	known, ok := cloudcontrol.Described(name)
	if !ok {
		panic("the registry lacks " + name)
	}
	s := *known
	s.Params, s.TokenLife, s.Unsupported = slices.Clone(known.Params), 0, map[string]string{}
	// GetAtt can name a param as it is. As an output, a secret one would be stored in the clear.
	s.Outputs = slices.DeleteFunc(slices.Clone(known.Outputs), func(o resource.Output) bool { return s.Param(o.Name) != nil })
	s.Deadlines = resource.Deadlines{Call: 30 * time.Second, Settle: 10 * time.Minute, Delete: 5 * time.Minute}
	adapt(&s)
	_, page, _ := strings.Cut(known.Doc, ". ") // where AWS describes the properties
	s.Doc, s.DataBearing = s.Doc+" "+page, s.Data != ""
	return &s
}

// Names returns the types of this package, sorted.
func Names() []string { return slices.Sorted(maps.Keys(definitions)) }

// Schema returns the schema of a type, or false if this package has none of that name. Do not change it.
func Schema(name string) (*resource.Schema, bool) {
	d, ok := definitions[name]
	if !ok {
		return nil, false
	}
	return d.schema(), true
}

// Provider returns the provider of a type, or false if this package has none of that name.
func Provider(s *session.Session, name string) (resource.Provider, bool) {
	d, ok := definitions[name]
	if !ok {
		return nil, false
	}
	return d.open(api.Open(s, d.service)), true
}
