package awssim

import (
	"encoding/json"
	"time"
)

// tableJSON is TableDescription. It omits what was never set.
type tableJSON struct {
	TableName, TableArn, TableId, TableStatus string
	CreationDateTime                          json.Number
	AttributeDefinitions                      []TableAttr
	KeySchema                                 []TableKey
	ProvisionedThroughput                     unitsJSON
	BillingModeSummary                        map[string]any   `json:",omitempty"`
	OnDemandThroughput                        *MaxUnits        `json:",omitempty"`
	WarmThroughput                            map[string]any   `json:",omitempty"`
	TableClassSummary                         map[string]any   `json:",omitempty"`
	DeletionProtectionEnabled                 bool             `json:"DeletionProtectionEnabled"`
	SSEDescription                            map[string]any   `json:",omitempty"`
	StreamSpecification                       map[string]any   `json:",omitempty"`
	LatestStreamArn, LatestStreamLabel        string           `json:",omitempty"`
	GlobalSecondaryIndexes                    []map[string]any `json:",omitempty"`
	LocalSecondaryIndexes                     []map[string]any `json:",omitempty"`
	ItemCount, TableSizeBytes                 int
}

type unitsJSON struct {
	NumberOfDecreasesToday, ReadCapacityUnits, WriteCapacityUnits int64
}

func showUnits(u *Units) unitsJSON {
	if u == nil {
		return unitsJSON{}
	}
	return unitsJSON{0, u.ReadCapacityUnits, u.WriteCapacityUnits}
}

func (x Capacity) showWarm(onDemand bool, status string) map[string]any {
	reads, writes := x.warm(onDemand)
	return map[string]any{"ReadUnitsPerSecond": reads, "WriteUnitsPerSecond": writes, "Status": status}
}

func (s *Server) showTable(t *Table, now time.Time) tableJSON {
	x := tableJSON{
		TableName:                 t.Name,
		TableArn:                  t.arn(),
		TableId:                   t.ID,
		TableStatus:               t.status(now),
		CreationDateTime:          epoch(t.CreatedAt),
		AttributeDefinitions:      t.Attributes,
		KeySchema:                 t.Keys,
		ProvisionedThroughput:     showUnits(t.Provisioned),
		OnDemandThroughput:        t.OnDemand,
		WarmThroughput:            t.showWarm(t.onDemand(), "ACTIVE"),
		DeletionProtectionEnabled: t.Protected,
	}
	if t.Billing != "" {
		x.BillingModeSummary = map[string]any{
			"BillingMode":                       t.Billing,
			"LastUpdateToPayPerRequestDateTime": epoch(t.CreatedAt),
		}
	}
	if t.Class != "" {
		x.TableClassSummary = map[string]any{"TableClass": t.Class}
	}
	if t.KMSKey != "" {
		x.SSEDescription = map[string]any{"Status": "ENABLED", "SSEType": "KMS", "KMSMasterKeyArn": t.KMSKey}
	}
	if t.StreamView != "" {
		x.StreamSpecification = map[string]any{"StreamEnabled": true, "StreamViewType": t.StreamView}
	}
	if t.StreamLabel != "" {
		x.LatestStreamArn = t.streamARN()
		x.LatestStreamLabel = t.StreamLabel
	}
	for _, g := range t.Globals {
		x.GlobalSecondaryIndexes = append(x.GlobalSecondaryIndexes, t.showGlobal(g, now))
	}
	for _, l := range t.Locals {
		x.LocalSecondaryIndexes = append(x.LocalSecondaryIndexes, t.showIndex(l))
	}
	x.ItemCount = t.itemCount(now)
	return x
}

func (t *Table) showIndex(i LocalIndex) map[string]any {
	return map[string]any{
		"IndexName":      i.IndexName,
		"KeySchema":      i.KeySchema,
		"Projection":     i.Projection,
		"IndexArn":       t.arn() + "/index/" + i.IndexName,
		"ItemCount":      0,
		"IndexSizeBytes": 0,
	}
}

func (t *Table) showGlobal(g *GlobalIndex, now time.Time) map[string]any {
	x := t.showIndex(g.LocalIndex)
	x["IndexStatus"] = g.status(now)
	x["ProvisionedThroughput"] = showUnits(g.Provisioned)
	x["WarmThroughput"] = g.showWarm(t.onDemand(), "ACTIVE")
	if g.OnDemand != nil {
		x["OnDemandThroughput"] = g.OnDemand
	}
	if g.status(now) == "CREATING" {
		x["Backfilling"] = t.status(now) == "ACTIVE"
	}
	return x
}
