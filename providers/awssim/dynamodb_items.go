package awssim

import (
	"encoding/json"
	"strings"
	"time"
)

func itemOperations() []operation {
	name := []string{"TableName"}
	return []operation{
		{"PutItem", name, orGlobalTable((*Server).putItem, putGlobalItem)},
		{"GetItem", name, (*Server).getItem},
		{"DeleteItem", name, (*Server).deleteItem},
		{"Scan", name, orGlobalTable((*Server).scanItems, countGlobalItems)},
	}
}

const maxScan = 100 // items on a page; AWS's is a megabyte

// itemCount returns the number of items at the last of the counts that DynamoDB makes every six hours.
func (t *Table) itemCount(now time.Time) int {
	lastCount := t.CreatedAt.Add(now.Sub(t.CreatedAt).Truncate(itemsTrail))
	if t.WrittenAt.Before(lastCount) {
		return len(t.Items)
	}
	return t.Counted
}

// noteWrite must precede each change of the items, so that itemCount does not show it yet.
func (t *Table) noteWrite(now time.Time) {
	t.Counted = t.itemCount(now)
	t.WrittenAt = now
}

// itemTable finds the table for an item call. One that is being created or deleted counts as missing.
func (s *Server) itemTable(c *call) (*Table, *failure) {
	t, f := s.table(c)
	if f != nil {
		return nil, f
	}
	if status := t.status(c.now); status == "CREATING" || status == "DELETING" {
		return nil, noTable(t.Name)
	}
	return t, nil
}

// primary returns an item's primary key as a string and as attributes. Each part must be present with its defined type.
// With keyOnly, the item may have no other attribute.
func (t *Table) primary(item TableItem, keyOnly bool) (string, TableItem, *failure) {
	var parts []string
	key := TableItem{}
	for _, k := range t.Keys {
		var typed map[string]string
		raw, ok := item[k.AttributeName]
		if !ok || json.Unmarshal(raw, &typed) != nil || len(typed) != 1 {
			return "", nil, badParams("Missing the key %s in the item", k.AttributeName)
		}
		for _, d := range t.Attributes {
			if text, ok := typed[d.AttributeType]; d.AttributeName == k.AttributeName && (!ok || text == "") {
				return "", nil, badParams("Type mismatch for key %s expected: %s, or it is empty", k.AttributeName, d.AttributeType)
			}
		}
		key[k.AttributeName] = raw
		parts = append(parts, string(raw))
	}
	if keyOnly && len(item) != len(key) {
		return "", nil, validation("The provided key element does not match the schema")
	}
	return strings.Join(parts, "\x1f"), key, nil
}

func (s *Server) putItem(c *call) (any, *failure) {
	in, f := decodeInput[struct{ Item TableItem }](c)
	if f != nil {
		return nil, f
	}
	t, f := s.itemTable(c)
	if f != nil {
		return nil, f
	}
	key, _, f := t.primary(in.Item, false)
	if f != nil {
		return nil, f
	}
	t.noteWrite(c.now)
	t.Items[key] = in.Item
	return map[string]any{}, nil
}

// keyed returns the table of a call, and the key under which it would keep the item that Key names.
func (s *Server) keyed(c *call) (*Table, string, *failure) {
	in, f := decodeInput[struct{ Key TableItem }](c)
	if f != nil {
		return nil, "", f
	}
	t, f := s.itemTable(c)
	if f != nil {
		return nil, "", f
	}
	key, _, f := t.primary(in.Key, true)
	return t, key, f
}

func (s *Server) getItem(c *call) (any, *failure) {
	t, key, f := s.keyed(c)
	if f != nil {
		return nil, f
	}
	if t.Items[key] == nil {
		return map[string]any{}, nil
	}
	return map[string]any{"Item": t.Items[key]}, nil
}

// deleteItem succeeds for a missing item, as at AWS.
func (s *Server) deleteItem(c *call) (any, *failure) {
	t, key, f := s.keyed(c)
	if f != nil {
		return nil, f
	}
	t.noteWrite(c.now)
	delete(t.Items, key)
	return map[string]any{}, nil
}

func (s *Server) scanItems(c *call) (any, *failure) {
	in, f := decodeInput[struct{ ExclusiveStartKey TableItem }](c)
	if f != nil {
		return nil, f
	}
	limit := c.integer("Limit", maxScan, 1, maxScan)
	if f := c.violations(); f != nil {
		return nil, f
	}
	t, f := s.itemTable(c)
	if f != nil {
		return nil, f
	}
	after := ""
	if in.ExclusiveStartKey != nil {
		after, _, f = t.primary(in.ExclusiveStartKey, true)
		if f != nil {
			return nil, f
		}
	}
	items := []TableItem{}
	var last TableItem
	for _, key := range sortedKeys(t.Items) {
		if key <= after {
			continue
		}
		if len(items) == limit {
			_, last, _ = t.primary(items[limit-1], false)
			break
		}
		items = append(items, t.Items[key])
	}
	out := map[string]any{"Items": items, "Count": len(items), "ScannedCount": len(items)}
	if c.str("Select") == "COUNT" {
		delete(out, "Items")
	}
	if last != nil {
		out["LastEvaluatedKey"] = last
	}
	return out, nil
}
