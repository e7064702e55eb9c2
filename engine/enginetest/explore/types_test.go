//go:build long

package explore_test

import (
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// The fake types cover each result of a repeated create (refused, overwritten, duplicated),
// each way to identify an object (tags, natural key, params), and creates with and without tokens.
const (
	typeNamed    = "Fake::Named"    // fixed or generated name; tags; two settings, one secret
	typeUpsert   = "Fake::Upsert"   // a put overwrites an existing object but keeps its tags
	typeToken    = "Fake::Token"    // the service assigns the ID, remembers tokens, and works on after its answer; no tags
	typeQueue    = "Fake::Queue"    // as typeNamed, under a token
	typeKey      = "Fake::Key"      // as typeAssigned, under a token
	typeGroup    = "Fake::Group"    // named by config, under a token; no tags and no unique ID
	typeAssigned = "Fake::Assigned" // the service assigns the ID, every create makes one more; carries tags
	typeNatural  = "Fake::Natural"  // the service assigns the ID and keeps a param unique; no tags
	typeChild    = "Fake::Child"    // like typeAssigned, but with a parent and no tags
)

// Times of the fake cloud.
const (
	window    = 10 * time.Second
	callTime  = 30 * time.Second
	tokenLife = time.Hour

	requestLife = 5 * tokenLife
)

var deadlines = resource.Deadlines{Call: callTime, Settle: time.Minute, Delete: time.Minute}

func text(name string, mode resource.Mode) resource.Field {
	return resource.Field{Name: name, Type: resource.TString, Mode: mode}
}

var schemas = map[string]*resource.Schema{
	typeNamed: {
		Type: typeNamed, Identity: resource.Named, Space: resource.PerRegion, Key: []string{"Name"}, Ref: "Name", Tags: resource.TagMap,
		Params: []resource.Field{text("Name", resource.KeyParam), text("Note", resource.Mutable),
			text("Kind", resource.Immutable), {Name: "Secret", Type: resource.TString, Mode: resource.Mutable, Sensitive: true},
			{Name: "Members", Type: resource.TList, Mode: resource.Mutable, Set: true, Shared: true, Elem: &resource.Field{Type: resource.TString}}},
		Detaches: []string{"Members"},
		Outputs:  []resource.Output{{Name: "Id"}}, Name: &resource.NameRule{Param: "Name", Max: 60}, Window: window, Deadlines: deadlines,
	},
	typeUpsert: {
		Type: typeUpsert, Identity: resource.Upsert, Space: resource.PerRegion, Key: []string{"Name"}, Ref: "Name", Tags: resource.TagMap,
		Params: []resource.Field{text("Name", resource.KeyParam), text("Note", resource.Mutable)},
		Window: window, Deadlines: deadlines,
	},
	typeToken: {
		Type: typeToken, Identity: resource.Assigned, Space: resource.PerRegion, Key: []string{"Id"}, Ref: "Id", Settles: true,
		Params:  []resource.Field{text("Note", resource.Mutable), text("Kind", resource.Immutable)},
		Outputs: []resource.Output{{Name: "Id"}}, Window: window, TokenLife: tokenLife, Deadlines: deadlines,
	},
	typeQueue: {
		Type: typeQueue, Identity: resource.Named, Space: resource.PerRegion, Key: []string{"Name"}, Ref: "Name", Tags: resource.TagMap,
		Params: []resource.Field{text("Name", resource.KeyParam), text("Note", resource.Mutable),
			text("Kind", resource.Immutable), {Name: "Secret", Type: resource.TString, Mode: resource.Mutable, Sensitive: true}},
		Name: &resource.NameRule{Param: "Name", Max: 60}, Window: window, TokenLife: tokenLife, Deadlines: deadlines,
	},
	typeKey: {
		Type: typeKey, Identity: resource.Assigned, Space: resource.PerRegion, Key: []string{"Id"}, Ref: "Id", Tags: resource.TagMap,
		Params:  []resource.Field{text("Note", resource.Mutable), text("Kind", resource.Immutable)},
		Outputs: []resource.Output{{Name: "Id"}}, Window: window, TokenLife: tokenLife, Deadlines: deadlines,
	},
	typeGroup: {
		Type: typeGroup, Identity: resource.Named, Space: resource.PerRegion, Key: []string{"Name"}, Ref: "Name",
		Params: []resource.Field{text("Name", resource.KeyParam), text("Note", resource.Mutable), text("Kind", resource.Immutable)},
		Window: window, TokenLife: tokenLife, Deadlines: deadlines,
	},
	typeAssigned: {
		Type: typeAssigned, Identity: resource.Assigned, Space: resource.PerRegion, Key: []string{"Id"}, Ref: "Id", Tags: resource.TagMap,
		Params:  []resource.Field{text("Title", resource.Mutable), text("Note", resource.Mutable), text("Kind", resource.Immutable)},
		Outputs: []resource.Output{{Name: "Id"}}, Window: window, Deadlines: deadlines,
	},
	typeNatural: {
		Type: typeNatural, Identity: resource.Named, Space: resource.PerRegion, Key: []string{"Id"}, Natural: []string{"Path"}, Ref: "Id",
		Params: []resource.Field{text("Path", resource.Immutable), text("Note", resource.Mutable)},
		Serial: resource.Serial{ReadBack: true},
		Losses: []resource.Loss{{Param: "Note", What: "old entries", When: func(have, want value.Value) bool {
			return have.Reveal() == "ours" && want.Reveal() == "shorter"
		}}},
		Outputs: []resource.Output{{Name: "Id"}}, Window: window, Deadlines: deadlines,
	},
	typeChild: {
		Type: typeChild, Identity: resource.Assigned, Space: resource.PerRegion, Key: []string{"Id"}, Ref: "Id", Parent: []string{"Parent"},
		Params:  []resource.Field{text("Parent", resource.Immutable), text("Note", resource.Mutable), text("Kind", resource.Immutable)},
		Outputs: []resource.Output{{Name: "Id"}}, Window: window, Deadlines: deadlines,
	},
}

func schemaOf(typ string) (*resource.Schema, bool) { s, ok := schemas[typ]; return s, ok }

// scope is the stack's account; elsewhere is where wrong credentials lead.
var (
	scope     = resource.Scope{Partition: "aws", Account: "123456789012", Region: "eu-west-1", Endpoint: "fake"}
	elsewhere = resource.Scope{Partition: "aws", Account: "999999999999", Region: "eu-west-1", Endpoint: "fake"}
)
