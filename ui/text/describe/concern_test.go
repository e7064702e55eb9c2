package describe

import (
	"testing"

	"reclaim/engine/model/value"
)

func TestAChangeThatNeedsAttentionIsNotOrdinary(t *testing.T) {
	const acl, database = "WAFv2::WebACL", "RDS::DBInstance"
	const blocking = `{'Name':'geo','Action':{'Block':{}}}`
	const counting = `{'Name':'geo','Action':{'Count':{}}}`
	const override = `'RuleActionOverrides':[{'Name':'size','ActionToUse':{'Count':{}}}]`
	group := func(members string) string {
		return `[{'Name':'common','Statement':{'ManagedRuleGroupStatement':{` + members + `}}}]`
	}
	for _, c := range []struct{ typ, path, old, new, row string }{ // An ordinary change has no row here.
		{acl, "DefaultAction", `{'Block':{}}`, `{'Allow':{}}`, "default action stops blocking"},
		{acl, "DefaultAction", `{'Allow':{}}`, `{'Block':{}}`, ""},
		{acl, "DefaultAction", `{'Block':{'CustomResponse':{'ResponseCode':403}}}`, `{'Block':{}}`, ""},
		{acl, "DefaultAction.Block.CustomResponse", `{'ResponseCode':403}`, `null`, ""},
		{acl, "Rules", `[` + blocking + `]`, `[` + counting + `]`, "rule geo stops blocking"},
		{acl, "Rules", `[` + blocking + `,{'Name':'b'}]`, `[{'Name':'b'}]`, "rule geo stops blocking"},
		{acl, "Rules", `[` + counting + `,{'Name':'b'}]`, `[{'Name':'b'}]`, ""},
		{acl, "Rules[Name=common].OverrideAction", `{'None':{}}`, `{'Count':{}}`, "rule common stops blocking"},
		{acl, "Rules", group(`'Name':'x'`), group(`'Name':'x',` + override), "rule size stops blocking"},
		{acl, "Rules", `null`, group(override), ""},
		{"Route53Resolver::FirewallRuleGroup", "FirewallRules[0].Action", `'BLOCK'`, `'ALERT'`, "a rule stops blocking"},
		{database, "EngineVersion", `'15.4'`, `'16.1'`, "major version 15.4 → 16.1"},
		{database, "EngineVersion", `'15.4'`, `'15.7'`, ""},
		{database, "EngineVersion", `'8.0.45'`, `'8.4'`, "major version 8.0.45 → 8.4"},
		{database, "EngineVersion", `'8.0.45'`, `'8.0.46'`, ""},
		{"ElastiCache::ReplicationGroup", "EngineVersion", `'7.0'`, `'7.1'`, ""},
		{"DynamoDB::Table", "GlobalSecondaryIndexes", `[{'IndexName':'byDay'}]`, `null`, "drops index byDay"},
		{"DynamoDB::Table", "GlobalSecondaryIndexes[IndexName=byDay]", `{'IndexName':'byDay'}`, `null`, "drops index byDay"},
		{"DynamoDB::Table", "GlobalSecondaryIndexes", `[{'IndexName':'a'}]`, `[{'IndexName':'b'},{'IndexName':'a'}]`, ""},
	} {
		it := update(value.Path(c.path), quoted(t, c.old), quoted(t, c.new))
		it.Type = "AWS::" + c.typ
		var row string
		if ClassOf(&it, "") == NeedsAttention {
			row = itemRow(&it)
		}
		if row != c.row {
			t.Errorf("%s from %s to %s: got %q, want %q", c.path, c.old, c.new, row, c.row)
		}
	}
}
