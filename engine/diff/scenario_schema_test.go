package diff_test

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// schema is the type of every scenario. It has params as the registry describes them, and as a native type does.
var schema = &resource.Schema{Type: "Test::Scenario", TagParam: "Tags", Params: slices.Concat(registryParams, nativeParams)}

var registryParams = lists.Map([]resource.Field{
	{Name: "Text", Type: resource.TString},
	{Name: "Count", Type: resource.TInt},
	{Name: "Anything", Type: resource.TAny},
	{Name: "Document", Type: resource.TJSON},
	{Name: "Engine", Type: resource.TString, Mode: resource.Immutable},
	{Name: "Class", Type: resource.TString, Equal: resource.FoldCase},
	{Name: "Attribute", Type: resource.TString, Equal: resource.Qualified},
	{Name: "PublicKey", Type: resource.TString, Equal: resource.SSHKey},
	{Name: "Access", Type: resource.TString, Adds: "-@all"},
	{Name: "Token", Type: resource.TString, Sensitive: true},
	{Name: "Labels", Type: resource.TMap},
	{Name: "Words", Type: resource.TList},
	{Name: "Command", Type: resource.TList, Ordered: true},
	{Name: "Zones", Type: resource.TList, Unordered: true},
	{Name: "Config", Type: resource.TObject, Fields: item.Fields},
	{Name: "Network", Type: resource.TObject, Mode: resource.Immutable, Fields: item.Fields},
	{Name: "Items", Type: resource.TList, Elem: item},
	{Name: "Stages", Type: resource.TList, Ordered: true, Elem: item},
	{Name: "Targets", Type: resource.TList, Set: true, Elem: item},
	{Name: "Rules", Type: resource.TList, Shared: true, Elem: item},
	{Name: "Attributes", Type: resource.TList, Set: true, Elem: pair, Fills: []string{"timeout"}},
	{Name: "Tags", Type: resource.TList, Shared: true, Elem: pair},
	{Name: "Disks", Type: resource.TList, Elem: object(
		resource.Field{Name: "Size", Type: resource.TInt},
		resource.Field{Name: "Kind", Type: resource.TString, Mode: resource.Immutable})},
}, loosened)

var nativeParams = []resource.Field{
	{Name: "Plain", Type: resource.TString},
	{Name: "Number", Type: resource.TInt, Min: new(int64(0)), Max: new(int64(100))},
	{Name: "Switch", Type: resource.TBool},
	{Name: "Tier", Type: resource.TString, Enum: []string{"basic", "pro"}, Default: value.Of("basic")},
	{Name: "Protocol", Type: resource.TString, Enum: []string{"tcp"}, Equal: resource.FoldCase},
	{Name: "Description", Type: resource.TString, Unfilled: true},
	{Name: "Storage", Type: resource.TInt, Equal: resource.AtLeast},
	{Name: "KeyId", Type: resource.TString, Equal: resource.KMSKey},
	{Name: "Seed", Type: resource.TString, Mode: resource.Immutable, WriteOnly: true},
	{Name: "Code", Type: resource.TString, WriteOnly: true},
	{Name: "Password", Type: resource.TString, Sensitive: true},
	{Name: "JSON", Type: resource.TJSON},
	{Name: "Pattern", Type: resource.TMap, Equal: resource.JSONDoc},
	{Name: "Policy", Type: resource.TJSON, Equal: resource.IAMPolicy},
	{Name: "Variables", Type: resource.TMap},
	{Name: "Secrets", Type: resource.TMap, Sensitive: true},
	{Name: "Optional", Type: resource.TList, Equal: resource.EmptyIsNil},
	{Name: "Layers", Type: resource.TList},
	{Name: "Groups", Type: resource.TList, Set: true, Equal: resource.ARNStar},
	{Name: "Members", Type: resource.TList, Shared: true},
	{Name: "Settings", Type: resource.TObject, Fields: item.Fields},
	{Name: "Steps", Type: resource.TList, Elem: item},
	{Name: "Indexes", Type: resource.TList, ItemKey: "Name", Elem: item},
	{Name: "Logging", Type: resource.TObject, Equal: resource.OffIsNil, Fields: item.Fields},
	{Name: "Logins", Type: resource.TList, Elem: object(
		resource.Field{Name: "User", Type: resource.TString},
		resource.Field{Name: "Pin", Type: resource.TString, Sensitive: true})},
}

var (
	item = object(
		resource.Field{Name: "Id", Type: resource.TString, ReadOnly: true},
		resource.Field{Name: "Name", Type: resource.TString},
		resource.Field{Name: "Value", Type: resource.TString},
		resource.Field{Name: "Port", Type: resource.TInt},
		resource.Field{Name: "Enabled", Type: resource.TBool},
		resource.Field{Name: "Public", Type: resource.TBool, Default: value.Of(false)},
		resource.Field{Name: "Source", Type: resource.TString, WriteOnly: true},
		resource.Field{Name: "Zones", Type: resource.TList, Unordered: true},
		resource.Field{Name: "Command", Type: resource.TList, Ordered: true},
		resource.Field{Name: "Env", Type: resource.TMap},
		resource.Field{Name: "Allow", Type: resource.TObject},
		resource.Field{Name: "Block", Type: resource.TObject})
	pair = object(resource.Field{Name: "Key", Type: resource.TString},
		resource.Field{Name: "Value", Type: resource.TString})
)

func object(members ...resource.Field) *resource.Field {
	return &resource.Field{Type: resource.TObject, Fields: members}
}

func loosened(f resource.Field) resource.Field {
	f.Loose = true
	f.Fields = lists.Map(f.Fields, loosened)
	if f.Elem != nil {
		f.Elem = new(loosened(*f.Elem))
	}
	return f
}

// withSchema changes a copy of the scenario's type.
func (s scenario) withSchema(change func(*resource.Schema)) scenario {
	s.in.Schema = new(*s.in.Schema)
	s.in.Schema.Params = slices.Clone(s.in.Schema.Params)
	change(s.in.Schema)
	return s
}
