package awssim

import (
	"cmp"
	"maps"
	"time"

	"reclaim/providers/awssim/models"
)

const globalTableType = "AWS::DynamoDB::GlobalTable"

// orGlobalTable serves a call with global if its TableName is that of a global table, which Cloud Control keeps.
func orGlobalTable(regional handler, global func(*call, *Resource) map[string]any) handler {
	return func(s *Server, c *call) (any, *failure) {
		name := nameOf(c.str("TableName"))
		if table := s.resource(c, globalTableType, name); table != nil && s.findTable(c, name) == nil {
			return global(c, table), nil
		}
		return regional(s, c)
	}
}

// A Backfill is the filling of an index that an update has added to a global table. AWS does not say whether the handler
// waits for that, so this one does not.
type Backfill struct {
	Index string    `json:"index"`
	Till  time.Time `json:"till"`
}

// FillingIndex names the index that a global table is still filling, or returns "".
func (r *Resource) FillingIndex(now time.Time) string {
	if r.Backfill == nil || !now.Before(r.Backfill.Till) {
		return ""
	}
	return r.Backfill.Index
}

// describeGlobalTable shows only the replicas and the status of each index. Its ItemCount never catches up.
func describeGlobalTable(c *call, table *Resource) map[string]any {
	replicas := mapped(several(map[string]any(table.Model), "Replicas"), func(replica any) map[string]any {
		return map[string]any{"RegionName": models.Text(asObject(replica), "Region")}
	})
	shown := map[string]any{"TableName": table.ID, "TableStatus": "ACTIVE", "ItemCount": 0, "Replicas": replicas}
	if indexes := several(map[string]any(table.Model), "GlobalSecondaryIndexes"); len(indexes) > 0 {
		shown["GlobalSecondaryIndexes"] = mapped(indexes, func(index any) map[string]any {
			name := models.Text(asObject(index), "IndexName")
			if name == table.FillingIndex(c.now) {
				return map[string]any{"IndexName": name, "IndexStatus": "CREATING", "Backfilling": true}
			}
			return map[string]any{"IndexName": name, "IndexStatus": "ACTIVE"}
		})
	}
	return map[string]any{"Table": shown}
}

// putGlobalItem only counts the item.
func putGlobalItem(_ *call, table *Resource) map[string]any {
	table.addOne("Items")
	return map[string]any{}
}

func countGlobalItems(_ *call, table *Resource) map[string]any {
	return map[string]any{"Count": table.counted("Items")}
}

// admitGlobalTable refuses the updates that the handler cannot make in one request, and starts to fill a new index.
func (s *Server) admitGlobalTable(c *call, model map[string]any) *failure {
	table := s.resource(c, globalTableType, models.Text(model, "TableName"))
	isUpdate := table != nil && model["Arn"] != nil
	if !isUpdate {
		return nil
	}
	if f := cmp.Or(refuseOtherExpiry(table.Model, model), refuseTwoIndexChanges(table, model)); f != nil {
		return f
	}
	before := namesIn(several(map[string]any(table.Model), "GlobalSecondaryIndexes"), "IndexName")
	after := namesIn(several(model, "GlobalSecondaryIndexes"), "IndexName")
	if maps.Equal(before, after) {
		return nil
	}
	if after[table.FillingIndex(c.now)] != nil {
		return fail("ServiceLimitExceeded", 0, oneIndexAtATime)
	}
	table.Backfill = nil
	for name := range after {
		if before[name] == nil {
			table.Backfill = &Backfill{Index: name, Till: c.now.Add(s.scaled(indexBuilds + s.delayOfHandlerCall("UpdateTable")))}
		}
	}
	return nil
}

func refuseOtherExpiry(before, after map[string]any) *failure {
	const enabled, attribute = "TimeToLiveSpecification/Enabled", "TimeToLiveSpecification/AttributeName"
	staysOn := models.Text(before, enabled) == "true" && models.Text(after, enabled) == "true"
	if staysOn && models.Text(before, attribute) != models.Text(after, attribute) {
		return fail("InvalidRequest", 0, "The attribute of time to live cannot change while it is enabled")
	}
	return nil
}

// refuseTwoIndexChanges lets an update add or remove one index (aws/aws-cdk#12246). What it leaves must fit the indexes that are left.
func refuseTwoIndexChanges(table *Resource, model map[string]any) *failure {
	before := namesIn(several(map[string]any(table.Model), "GlobalSecondaryIndexes"), "IndexName")
	after := namesIn(several(model, "GlobalSecondaryIndexes"), "IndexName")
	all := len(merged(before, after))
	added := all - len(before)
	removed := all - len(after)
	if added+removed > 1 {
		return fail("InvalidRequest", 0, "Cannot perform more than one GSI creation or deletion in a single update")
	}
	for _, replica := range several(model, "Replicas") {
		for name := range namesIn(several(replica, "GlobalSecondaryIndexes"), "IndexName") {
			if after[name] == nil {
				return fail("InvalidRequest", 0, "A replica has the index %s, which the table lacks", name)
			}
		}
	}
	keys := several(model, "KeySchema")
	for _, kind := range []string{"GlobalSecondaryIndexes", "LocalSecondaryIndexes"} {
		for _, index := range several(model, kind) {
			keys = append(keys, several(index, "KeySchema")...)
		}
	}
	if !maps.Equal(namesIn(keys, "AttributeName"), namesIn(several(model, "AttributeDefinitions"), "AttributeName")) {
		return fail("InvalidRequest", 0, "The attribute definitions must be exactly those of the keys")
	}
	return nil
}

// namesIn returns the set of the texts that some objects have in a member.
func namesIn(objects []any, member string) map[string]any {
	names := map[string]any{}
	for _, object := range objects {
		names[models.Text(asObject(object), member)] = true
	}
	return names
}
