package plan

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"runtime"
	"slices"
	"time"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/support/schedule"
	"reclaim/engine/words"
)

// MaxFileSize is the size of the largest plan file that Reclaim reads. It leaves 10 KiB for each resource of the largest
// template that the parser accepts.
const MaxFileSize = 1 << 30

// Encode returns a plan as JSON. The result equals that of json.Marshal plus a newline, but the items are encoded in
// parallel. Sensitive values appear as keyed hashes.
func Encode(p *Plan) ([]byte, error) {
	head := *p
	if len(p.Items) > 0 {
		head.Items = nil
	}
	text, err := json.Marshal(&head)
	if err != nil {
		return nil, fmt.Errorf("encode plan: %w", err)
	}
	// Quotes inside a JSON string are escaped, so noItems cannot match part of a string value.
	before, after, found := bytes.Cut(text, []byte(noItems))
	if !found || len(p.Items) == 0 {
		return append(text, '\n'), nil
	}
	parts, err := eachChunk(p.Items, func(items []Item) ([]byte, error) {
		b, err := json.Marshal(items)
		return b[min(1, len(b)):max(len(b)-1, 0)], err // without the brackets
	})
	if err != nil {
		return nil, fmt.Errorf("encode plan: %w", err)
	}
	parts[0] = slices.Concat(before, []byte(`"items":[`), parts[0])
	parts[len(parts)-1] = slices.Concat(parts[len(parts)-1], []byte("]"), after, []byte("\n"))
	return bytes.Join(parts, []byte(",")), nil
}

// noItems is how nil items are encoded.
const noItems = `"items":null`

// Decode parses the output of Encode. It refuses a format version outside the range from oldestFormat to FormatVersion,
// and content that does not match the fingerprint.
func Decode(b []byte) (*Plan, error) {
	b = template.AsUTF8(b)
	var p Plan
	if err := json.Unmarshal(b, &p); err != nil {
		return nil, whyUndecodable(b, err)
	}
	if err := checkFormat(p.Schema, p.Fingerprint); err != nil {
		return nil, err
	}
	sum, err := Fingerprint(&p)
	if err != nil {
		return nil, err
	}
	if sum != p.Fingerprint {
		return nil, words.PlanDamaged.With(fmt.Sprintf("%.12s", p.Fingerprint))
	}
	p.addMissingNoteCodes()
	p.deriveDecisions()
	for i := range p.Items {
		p.Items[i].MarkRestoredAccess()
	}
	return &p, nil
}

// whyUndecodable explains why some bytes do not fit a Plan. They may be no plan at all, or one of another format.
func whyUndecodable(b []byte, cause error) error {
	var head struct {
		Schema      int    `json:"schema"`
		Fingerprint string `json:"fingerprint"`
	}
	if err := json.Unmarshal(b, &head); err != nil {
		return words.NotAPlan.With()
	}
	if err := checkFormat(head.Schema, head.Fingerprint); err != nil {
		return err
	}
	return fmt.Errorf("read plan %s: %w", head.Fingerprint, cause)
}

func checkFormat(schema int, fingerprint string) error {
	if fingerprint == "" {
		return words.NotAPlan.With()
	}
	if schema < oldestFormat || schema > FormatVersion {
		return words.PlanVersion.With(schema, FormatVersion)
	}
	return nil
}

// chunkSize is the number of items that are hashed together. Changing it would change the fingerprints of saved plans.
const chunkSize = 256

// Fingerprint returns a SHA-256 hash of the plan, excluding the Fingerprint field, timestamps and advisory fields.
// Items are hashed in parallel, in chunks.
func Fingerprint(p *Plan) (string, error) {
	p = p.withoutDerivedDecisions()
	c := *p
	c.Fingerprint = ""
	c.MadeAt = time.Time{}
	c.Items = nil
	c.Basis.Checkout = record.Checkout{}
	// Stored plans have the following fields, and were hashed without them. Hashing one would make those plans seem
	// damaged. NoRefresh is covered by its note.
	c.NoRefresh = false
	c.AsksCloudFormation = false
	c.NoteCodes = nil
	c.Drift = DriftChoices{}
	c.Disclosure = nil
	c.Template.Unchanged = nil
	c.Template.FormerPrivate = nil
	c.Basis.AppStacks = nil
	c.Basis.Repository = record.Repository{}
	c.Moves = slices.Clone(p.Moves)
	for i := range c.Moves {
		c.Moves[i].Implied = false
	}
	text, err := json.Marshal(c)
	if err != nil {
		return "", fmt.Errorf("fingerprint plan: %w", err)
	}
	sums, err := eachChunk(p.Items, hashItems)
	if err != nil {
		return "", fmt.Errorf("fingerprint plan: %w", err)
	}
	for _, s := range sums {
		text = append(text, s[:]...)
	}
	sum := sha256.Sum256(text)
	return hex.EncodeToString(sum[:]), nil
}

// eachChunk calls do for each chunk of chunkSize items in parallel, and returns the results in order. It starts no more
// workers than can run at once, because each one that is preempted keeps a large JSON buffer from the others.
func eachChunk[V any](items []Item, do func([]Item) (V, error)) ([]V, error) {
	chunks := slices.Collect(slices.Chunk(items, chunkSize))
	out := make([]V, len(chunks))
	errs := make([]error, len(chunks))
	schedule.Each(context.Background(), len(chunks), runtime.GOMAXPROCS(0), func(i int) { out[i], errs[i] = do(chunks[i]) })
	return out, cmp.Or(errs...)
}

func hashItems(items []Item) (sum [sha256.Size]byte, err error) {
	h := sha256.New()
	enc := json.NewEncoder(h)
	var it Item
	for i := range items {
		it = items[i]
		it.ReadAt = time.Time{}
		it.Finding = nil // Item.InputHash covers it.
		it.Overwrites = nil
		it.Marks.OfMissingDeploy = false
		it.Marks.Revisions = ""
		// Stored plans have the following fields, and were hashed without them.
		it.MayNeed = nil
		it.OldType = ""
		it.Unread = false
		it.MayBecome = ""
		it.FollowsAcross = nil
		it.LooksMoved = slices.Clone(it.LooksMoved)
		for j := range it.LooksMoved {
			it.LooksMoved[j].ParentStays = false
		}
		it.Fields = slices.Clone(it.Fields)
		for j := range it.Fields {
			it.Fields[j].Keepable = false
			it.Fields[j].InPlace = false
		}
		if err := enc.Encode(&it); err != nil {
			return sum, err
		}
	}
	return [sha256.Size]byte(h.Sum(nil)), nil
}

// Save keeps a plan in the store.
func Save(ctx context.Context, st record.Store, p *Plan) error {
	b, err := Encode(p)
	if err != nil {
		return err
	}
	return st.SavePlan(ctx, p.Stack, p.Fingerprint, b)
}
