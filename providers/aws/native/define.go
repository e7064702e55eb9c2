package native

import (
	"cmp"
	"sync"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/arnparts"
	"reclaim/providers/aws/auxiliary"
	"reclaim/providers/aws/exposed"
	"reclaim/providers/aws/kept"
	"reclaim/providers/aws/revision"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/trigger"
)

// Definition is a type before its service is opened.
type Definition struct {
	Service api.Service
	Schema  func() *resource.Schema // shared, so do not change it
	Open    func(*api.Client) resource.Provider
}

// Types has every native type by name. Only Define changes it.
var Types = map[string]Definition{}

// IDIsRef is the attribute Id of a type for which CloudFormation makes up an identifier. It gives what Ref does.
var IDIsRef = resource.Alias{Name: "Id"}

// Opener makes a type's provider. It must call nothing, and accept a nil client.
type Opener func(*api.Client, *resource.Schema) resource.Provider

// Define adds a type; call it from init. Nothing is built before first use.
// The schema can leave out what has a default (see setDefaults) and what the table says, such as the names of operations.
func Define(name string, service api.Service, schema func() *resource.Schema, open Opener) {
	shared := sync.OnceValue(func() *resource.Schema {
		s := schema()
		s.Type = name
		setDefaults(s)
		if table, ok := open(nil, s).(interface{ describe() }); ok {
			table.describe()
		}
		s.Exposure = exposed.Rules(s)
		s.PermissionDelay = exposed.PermissionDelay(s.Type)
		kept.Describe(s)
		revision.Describe(s)
		arnparts.Describe(s)
		auxiliary.Describe(s)
		trigger.Describe(s)
		return s
	})
	Types[name] = Definition{service, shared, func(c *api.Client) resource.Provider { return open(c, shared()) }}
}

// setDefaults fills in what most types have in common.
func setDefaults(s *resource.Schema) {
	s.Space = cmp.Or(s.Space, resource.PerRegion)
	s.Ref = cmp.Or(s.Ref, s.Key[len(s.Key)-1])
	s.Window = cmp.Or(s.Window, 30*time.Second)
	s.Deadlines = cmp.Or(s.Deadlines, resource.Deadlines{
		Call:   30 * time.Second,
		Settle: 30 * time.Second,
		Delete: time.Minute,
	})
	s.DataBearing = s.Data != ""
	if s.HasTags() {
		s.TagParam = cmp.Or(s.TagParam, "Tags")
	}
}

// Open returns the provider of one of Types.
func Open(s *session.Session, name string) resource.Provider {
	return Types[name].Open(api.Open(s, Types[name].Service))
}
