package diff

import (
	"encoding/hex"
	"hash/fnv"
	"slices"
	"strconv"
	"strings"
	"sync"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

const hashChars = 12

// keyCheck returns the stored hash that reveals whether the store's secret has changed. The sealer must have a key.
func keyCheck(s value.Sealer) string { return s.KeyCheck()[:hashChars] }

// hasher computes the short hashes of live values that records store. The hashes are keyed with the store's secret to
// prevent guessing. They are cached, because aligning a list needs each hash many times.
type hasher struct {
	sealer value.Sealer
	known  map[string]string
}

// short returns the truncated hash of a string, or "" if the store's secret is not available.
func (h *hasher) short(text string) string {
	if !h.sealer.HasKey() {
		return ""
	}
	if h.known == nil {
		h.known = map[string]string{}
	}
	if h.known[text] == "" {
		h.known[text] = h.sealer.Sum([]byte(text))[:hashChars]
	}
	return h.known[text]
}

// scalar returns the hash of a string, number or boolean.
func (h *hasher) scalar(v value.Value) string { return h.short(canonical(v)) }

// canonical serializes a value with its lists and members sorted, including inside a JSON policy string. Services
// return these in any order, and equal reads must have equal hashes.
func canonical(v value.Value) string {
	switch text := v.Reveal(); {
	case v.Kind() == value.List:
		return "[" + strings.Join(slices.Sorted(slices.Values(lists.Map(v.Items(), canonical))), ",") + "]"
	case v.Kind() == value.Object:
		members := lists.Map(v.Fields().Keys(), func(name string) string { return strconv.Quote(name) + ":" + canonical(v.Get(name)) })
		return "{" + strings.Join(members, ",") + "}"
	case strings.HasPrefix(text, "{") && document(v).Get("Statement").IsSet():
		return canonical(document(v))
	default:
		return strconv.Quote(text)
	}
}

var schemaHashes sync.Map // *resource.Schema → string

// schemaHash returns a hash of a type's property names at every depth, which is used to detect schema changes.
func schemaHash(s *resource.Schema) string {
	if known, ok := schemaHashes.Load(s); ok {
		return known.(string)
	}
	h := fnv.New32a()
	seen := map[*resource.Field]bool{}
	var add func(fields []resource.Field)
	add = func(fields []resource.Field) {
		for i := range fields {
			if f := &fields[i]; !seen[f] { // a type may contain itself
				seen[f] = true
				h.Write([]byte(f.Name + " "))
				add(f.Nested())
			}
		}
	}
	add(s.Params)
	sum := hex.EncodeToString(h.Sum(nil))
	schemaHashes.Store(s, sum)
	return sum
}
