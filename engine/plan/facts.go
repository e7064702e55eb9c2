package plan

import (
	"crypto/sha256"
	"encoding/hex"
	"maps"
	"slices"
	"strconv"
	"time"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// facts hashes what a decision depends on: existence, identity and compared fields, but no times or counters (S17).
func facts(it *Item, l Look) string {
	if it.Finding != nil {
		return it.Finding.Facts
	}
	b := appendTexts(make([]byte, 0, 1024), strconv.FormatBool(l.Err != nil), strconv.FormatBool(l.Obs != nil))
	if l.Obs != nil {
		b = appendObject(b, l.Obs, it.Fields)
	}
	for _, c := range l.Ours {
		b = appendTexts(b, c.Identity.UniqueID)
	}
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:])
}

// appendTexts prefixes each text with its length, so that different lists never give the same bytes.
func appendTexts(b []byte, texts ...string) []byte {
	for _, t := range texts {
		b = append(append(strconv.AppendInt(b, int64(len(t)), 10), ':'), t...)
	}
	return b
}

// appendObject appends an object's identity, owner and template-set fields, in a fixed order.
func appendObject(b []byte, o *resource.Observation, fields []diff.Field) []byte {
	identity := ""
	if !o.Identity.IsZero() {
		identity = identityWords(o.Identity)
	}
	b = appendTexts(b, identity, strconv.FormatBool(o.Owner != nil), strconv.Itoa(len(o.Owner)))
	for _, name := range slices.Sorted(maps.Keys(o.Owner)) {
		b = appendTexts(b, name, o.Owner[name])
	}
	seen := make([]string, 0, len(fields))
	for i := range fields {
		if f := &fields[i]; f.By == diff.ByConfig {
			digest := value.Digest(f.Observed)
			seen = append(seen, string(f.Path)+"="+string(digest[:]))
		}
	}
	slices.Sort(seen)
	return appendTexts(appendTexts(b, strconv.Itoa(len(seen))), seen...)
}

// identityWords is hashed into Item.Facts: other words would make stored plans stale.
func identityWords(i resource.Identity) string {
	if i.UniqueID != "" {
		return "ID " + i.UniqueID
	}
	return "creation time " + i.CreatedAt.UTC().Format(time.RFC3339Nano)
}
