package awssim

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"time"
)

// Shapes of DynamoDB's model. Wherever a table's name is asked for, its ARN will do.
var (
	tableNameShape = newShape(3, 255, `[a-zA-Z0-9_.-]+`)
	tableRefShape  = shape{min: 1, max: 1024}
)

const (
	maxTableTags    = 50
	maxListTables   = 100
	maxGlobals      = 20
	maxLocals       = 5
	maxProjected    = 100 // NonKeyAttributes over all indexes
	tagsOfTablePage = 10
)

func tableOperations() []operation {
	name := []string{"TableName"}
	return []operation{
		{"CreateTable", name, (*Server).createTable},
		{"DescribeTable", name, orGlobalTable(on((*Server).table, (*Server).describeTable), describeGlobalTable)},
		{"ListTables", nil, (*Server).listTables},
		{"UpdateTable", name, (*Server).updateTable},
		{"DeleteTable", name, on((*Server).table, (*Server).deleteTable)},
	}
}

// decodeInput reads a call's params into a struct of the model's member names.
func decodeInput[T any](c *call) (in T, f *failure) {
	raw, err := json.Marshal(c.params)
	if err == nil {
		err = json.Unmarshal(raw, &in)
	}
	if err != nil {
		return in, reject("SerializationException", "a member has another type than the model says")
	}
	return in, nil
}

func noTable(name string) *failure {
	return noResource("Requested resource not found: Table: %s not found", name)
}

func inUse(format string, args ...any) *failure {
	return reject("ResourceInUseException", format, args...)
}

func tooMany(format string, args ...any) *failure {
	return reject("LimitExceededException", format, args...)
}

func (s *Server) findTable(c *call, name string) *Table {
	s.expireTables(c.now)
	return find(s.state.Tables, func(t *Table) bool {
		return t.Account == c.account && t.Region == c.region && t.Name == name
	})
}

// table finds the table that TableName names. Reads miss a new one during a lag.
func (s *Server) table(c *call) (*Table, *failure) {
	ref := c.need("TableName", tableRefShape)
	if f := c.violations(); f != nil {
		return nil, f
	}
	name := nameOf(ref)
	t := s.findTable(c, name)
	if t == nil || !c.finds(t.Birth) {
		return nil, noTable(name)
	}
	return t, nil
}

// idleTable is table, but refuses while a change is pending.
func (s *Server) idleTable(c *call) (*Table, *failure) {
	t, f := s.table(c)
	if f != nil {
		return nil, f
	}
	return t, t.busy(c.now)
}

// busy returns the refusal of a table that is still changing, or nil.
func (t *Table) busy(now time.Time) *failure {
	doing := map[string]string{"CREATING": "created", "UPDATING": "updated", "DELETING": "deleted"}[t.status(now)]
	if doing == "" {
		return nil
	}
	return inUse("Attempt to change a resource which is still in use: Table is being %s: %s", doing, t.Name)
}

// settingsIn is what both CreateTable and UpdateTable take.
type settingsIn struct {
	BillingMode               string
	ProvisionedThroughput     *Units
	OnDemandThroughput        *MaxUnits
	WarmThroughput            *WarmUnits
	TableClass                string
	DeletionProtectionEnabled *bool
	SSESpecification          *sseIn
	StreamSpecification       *streamIn
}

type tableIn struct {
	AttributeDefinitions   []TableAttr
	KeySchema              []TableKey
	GlobalSecondaryIndexes []indexIn
	LocalSecondaryIndexes  []LocalIndex
	settingsIn
	ResourcePolicy *string
	Tags           []tagXML
}

type indexIn struct {
	LocalIndex
	ProvisionedThroughput *Units
	OnDemandThroughput    *MaxUnits
	WarmThroughput        *WarmUnits
}

type sseIn struct {
	Enabled                 *bool
	SSEType, KMSMasterKeyID string
}

type streamIn struct {
	StreamEnabled  *bool
	StreamViewType string
}

func (s *Server) createTable(c *call) (any, *failure) {
	in, f := decodeInput[tableIn](c)
	ref := c.need("TableName", tableRefShape)
	if f == nil {
		f = c.violations()
	}
	if f != nil {
		return nil, f
	}
	t := &Table{
		Birth:      c.born(),
		Account:    c.account,
		Region:     c.region,
		Name:       nameOf(ref),
		ID:         requestID(),
		Attributes: in.AttributeDefinitions,
		Keys:       in.KeySchema,
		Globals:    []*GlobalIndex{},
		Locals:     in.LocalSecondaryIndexes,
		Tags:       map[string]string{},
		Policies:   map[string]string{},
		Streaming:  []*TableStreaming{},
		Items:      map[string]TableItem{},
		Protected:  isTrue(in.DeletionProtectionEnabled),
	}
	t.CreatedAt = t.CreatedAt.Truncate(time.Millisecond)
	t.CreatedTill = c.now.Add(s.takes("table-create"))
	for _, check := range []func() *failure{
		func() *failure {
			c.check("tableName", t.Name, tableNameShape)
			return c.violations()
		},
		func() *failure { return t.applyIndexes(c, in) },
		func() *failure { return t.checkKeys() },
		func() *failure { return t.applyCapacity(in) },
		func() *failure { return t.applySettings(c, in) },
		func() *failure { return t.applyTags(c, in.Tags) },
	} {
		if f := check(); f != nil {
			return nil, f
		}
	}
	if s.findTable(c, t.Name) != nil || s.resource(c, "AWS::DynamoDB::Table", t.Name) != nil {
		return nil, inUse("Table already exists: %s", t.Name)
	}
	s.state.Tables = append(s.state.Tables, t)
	return map[string]any{"TableDescription": s.showTable(t, c.now)}, nil
}

func (t *Table) applyIndexes(c *call, in tableIn) *failure {
	for param, empty := range map[string]bool{
		"GlobalSecondaryIndexes": in.GlobalSecondaryIndexes != nil && len(in.GlobalSecondaryIndexes) == 0,
		"LocalSecondaryIndexes":  in.LocalSecondaryIndexes != nil && len(in.LocalSecondaryIndexes) == 0,
	} {
		if empty {
			return badParams("List of %s is empty", param)
		}
	}
	if len(in.GlobalSecondaryIndexes) > maxGlobals || len(in.LocalSecondaryIndexes) > maxLocals {
		return tooMany("A table can have at most %d global and %d local secondary indexes.", maxGlobals, maxLocals)
	}
	for _, g := range in.GlobalSecondaryIndexes {
		sortProjection(&g.LocalIndex)
		t.Globals = append(t.Globals, &GlobalIndex{
			LocalIndex: g.LocalIndex,
			Phases:     Phases{CreatedTill: t.CreatedTill},
			Capacity:   Capacity{g.ProvisionedThroughput, g.OnDemandThroughput, g.WarmThroughput},
		})
	}
	for i := range t.Locals {
		sortProjection(&t.Locals[i])
	}
	return nil
}

// sortProjection sorts projected attributes, because DynamoDB does not keep their order.
func sortProjection(i *LocalIndex) { slices.Sort(i.Projection.NonKeyAttributes) }

// checkKeys checks keys, indexes and attribute definitions against each other.
func (t *Table) checkKeys() *failure {
	if f := checkKeySchema(t.Keys, 1, 1); f != nil {
		return f
	}
	seen := map[string]bool{}
	projected := 0
	index := func(i LocalIndex) *failure {
		projected += len(i.Projection.NonKeyAttributes)
		if seen[i.IndexName] {
			return badParams("Duplicate index name: %s", i.IndexName)
		}
		seen[i.IndexName] = true
		return checkIndex(i)
	}
	for _, l := range t.Locals {
		if f := index(l); f != nil {
			return f
		}
		if len(t.Keys) != 2 || len(l.KeySchema) != 2 || l.KeySchema[0].AttributeName != t.Keys[0].AttributeName {
			return badParams("Table KeySchema does not have a range key, or index %s does not begin with the table's hash key", l.IndexName)
		}
	}
	for _, g := range t.Globals {
		if f := index(g.LocalIndex); f != nil {
			return f
		}
	}
	if projected > maxProjected {
		return badParams("Number of NonKeyAttributes over all indexes exceeds %d", maxProjected)
	}
	return t.checkAttributes()
}

func checkIndex(i LocalIndex) *failure {
	c := &call{service: "dynamodb"}
	c.check("indexName", i.IndexName, tableNameShape)
	if f := c.violations(); f != nil {
		return f
	}
	if f := checkKeySchema(i.KeySchema, 4, 4); f != nil {
		return f
	}
	some := len(i.Projection.NonKeyAttributes) > 0
	switch i.Projection.ProjectionType {
	case "ALL", "KEYS_ONLY":
		if some {
			return badParams("ProjectionType is %s, but NonKeyAttributes is specified", i.Projection.ProjectionType)
		}
	case "INCLUDE":
		if !some {
			return badParams("ProjectionType is INCLUDE, but NonKeyAttributes is not specified")
		}
	default:
		return badParams("Unknown ProjectionType: %s", i.Projection.ProjectionType)
	}
	return nil
}

// checkKeySchema checks the order and number of hash and range keys.
func checkKeySchema(keys []TableKey, maxHashes, maxRanges int) *failure {
	var hashes, ranges int
	seen := map[string]bool{}
	for _, k := range keys {
		switch {
		case k.KeyType == "HASH" && ranges == 0:
			hashes++
		case k.KeyType == "RANGE" && hashes > 0:
			ranges++
		case k.KeyType != "HASH" && k.KeyType != "RANGE":
			return validation("1 validation error detected: Value '%s' at 'keySchema.member.keyType' failed to satisfy constraint: "+
				"Member must satisfy enum value set: [HASH, RANGE]", k.KeyType)
		default:
			return validation("Invalid KeySchema: The first KeySchemaElement is not a HASH key type, or a HASH follows a RANGE")
		}
		if seen[k.AttributeName] {
			return badParams("Both the Hash Key and the Range Key element in the KeySchema have the same name")
		}
		seen[k.AttributeName] = true
	}
	if hashes == 0 || hashes > maxHashes || ranges > maxRanges {
		return validation("1 validation error detected: Value at 'keySchema' failed to satisfy constraint: Member must have length "+
			"between 1 and %d", maxHashes+maxRanges)
	}
	return nil
}

// checkAttributes checks that each key attribute is defined once, and that nothing else is.
func (t *Table) checkAttributes() *failure {
	used := t.keyNames()
	defined := map[string]bool{}
	for _, d := range t.Attributes {
		if !slices.Contains([]string{"S", "N", "B"}, d.AttributeType) {
			return validation("1 validation error detected: Value '%s' at 'attributeDefinitions.member.attributeType' failed to "+
				"satisfy constraint: Member must satisfy enum value set: [B, N, S]", d.AttributeType)
		}
		if defined[d.AttributeName] {
			return badParams("Cannot redefine attribute '%s'", d.AttributeName)
		}
		defined[d.AttributeName] = true
	}
	if !maps.Equal(used, defined) {
		return badParams("Some index key attributes are not defined, or some AttributeDefinitions are not used. Keys: %v, AttributeDefinitions: %v",
			sortedKeys(used), sortedKeys(defined))
	}
	sortAttributes(t.Attributes)
	return nil
}

func (s *Server) describeTable(c *call, t *Table) (any, *failure) {
	return map[string]any{"Table": s.showTable(t, c.now)}, nil
}

func (s *Server) listTables(c *call) (any, *failure) {
	after := c.opt("ExclusiveStartTableName", shape{min: 3, max: 255})
	limit := c.integer("Limit", maxListTables, 1, maxListTables)
	if f := c.violations(); f != nil {
		return nil, f
	}
	s.expireTables(c.now)
	names := []string{}
	for _, t := range s.state.Tables {
		here := t.Account == c.account && t.Region == c.region
		onLaterPage := after == nil || t.Name > *after
		if here && c.sees(t.Birth) && onLaterPage {
			names = append(names, t.Name)
		}
	}
	slices.Sort(names)
	out := map[string]any{"TableNames": names}
	if len(names) > limit {
		out["TableNames"] = names[:limit]
		out["LastEvaluatedTableName"] = names[limit-1]
	}
	return out, nil
}

func (s *Server) deleteTable(c *call, t *Table) (any, *failure) {
	status := t.status(c.now)
	switch {
	case status == "CREATING" || status == "UPDATING":
		return nil, t.busy(c.now)
	case t.Protected:
		return nil, validation("Resource cannot be deleted as it is currently protected against deletion. Disable deletion protection first.")
	case status == "ACTIVE":
		t.DeletedTill = c.now.Add(s.scaled(tableDeletes))
	}
	return map[string]any{"TableDescription": map[string]any{
		"TableName":   t.Name,
		"TableArn":    t.arn(),
		"TableId":     t.ID,
		"TableStatus": "DELETING",
	}}, nil
}

// epoch is how awsJson writes a time: seconds, to the millisecond.
func epoch(t time.Time) json.Number {
	ms := t.UnixMilli()
	return json.Number(fmt.Sprintf("%d.%03d", ms/1000, ms%1000))
}
