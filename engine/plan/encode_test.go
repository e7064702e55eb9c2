package plan

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
)

func encode(t *testing.T, p *Plan) []byte {
	t.Helper()
	b, err := Encode(p)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// Items are encoded in chunks that must form one document.
func TestEncodeMatchesJSONMarshal(t *testing.T) {
	for _, n := range []int{-1, 0, 1, chunkSize - 1, chunkSize, 2*chunkSize + 3} {
		p := &Plan{Fingerprint: "f", Template: TemplateRef{Path: `/srv/"items":null/` + "\n"}, Notes: []string{noItems}}
		if n >= 0 {
			p.Items = make([]Item, n)
		}
		for i := range p.Items {
			p.Items[i] = Item{ID: strings.Repeat("x", i%7), Gen: i, Detail: `],[{"items":null`}
		}
		want, err := json.Marshal(p)
		if err != nil {
			t.Fatal(err)
		}
		if got := encode(t, p); string(got) != string(want)+"\n" {
			t.Errorf("%d items: Encode gives %.200q, json.Marshal %.200q", n, got, want)
		}
	}
}

// Items are hashed in parts: each part counts, and so does their order.
func TestTheFingerprintCoversEveryItemOfALongPlan(t *testing.T) {
	p := &Plan{}
	one := Item{ID: "A"}
	for i := range 2*chunkSize + 1 {
		it := one
		it.Gen = i + 1
		p.Items = append(p.Items, it)
	}
	seen := map[string]string{}
	for why, change := range map[string]func(){
		"unchanged":                func() {},
		"the first item":           func() { p.Items[0].Rev++ },
		"one in the middle":        func() { p.Items[chunkSize].Rev++ },
		"the last one":             func() { p.Items[2*chunkSize].Rev++ },
		"the last one is missing":  func() { p.Items = p.Items[:2*chunkSize] },
		"two parts change places":  func() { p.Items = append(p.Items[chunkSize:2*chunkSize:2*chunkSize], p.Items[:chunkSize]...) },
		"the last part is missing": func() { p.Items = p.Items[:chunkSize] },
	} {
		all := slices.Clone(p.Items)
		change()
		sum, err := Fingerprint(p)
		if err != nil {
			t.Fatal(err)
		}
		if other, twice := seen[sum]; twice {
			t.Errorf("%q and %q have the same fingerprint", why, other)
		}
		seen[sum], p.Items = why, all
	}
}
