package resource

import (
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// Code queries a table's index by its name, which is in no export. So a stack's outputs do not show that another stack
// needs an index, and the rules for several stacks look at the table itself (S98).

// IndexesParam is the param that lists the indexes which an update can add to a table, or drop.
const IndexesParam = "GlobalSecondaryIndexes"

// IndexNames returns the names in a value of IndexesParam, or in one of its items. It omits unknown names.
func IndexNames(indexes value.Value) []string {
	names := lists.Map(indexes.AsList(), func(index value.Value) value.Value { return index.Get("IndexName") })
	return lists.Map(lists.Filter(names, value.Value.IsScalar), value.Value.Reveal)
}

// CoversAllIndexes reports whether a text has an ARN whose wildcard matches every index of a table.
func CoversAllIndexes(text, table string) bool {
	_, rest, namesTable := strings.Cut(text, ":table/"+table)
	rest = strings.TrimPrefix(strings.TrimPrefix(rest, "/index"), "/")
	return namesTable && strings.HasPrefix(rest, "*")
}
