package template

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"

	"reclaim/engine/input/asset"
	"reclaim/engine/model/resource"
)

// gathered is what one Bind collects over a template and all its nested stacks.
type gathered struct {
	asked   map[resource.Lookup]retention
	sources []string             // hashes of nested templates, included files and local code
	sums    map[string]asset.Sum // of local code, by path
	assets  []asset.Asset        // local code
	inlined map[string]bool      // keys of assets that are nested templates
	read    *reading
	top     string // the top template's path
	unread  []string
	repeats Problems // see repeatedKeys
	stacks  int
	err     error // of Binding.Expand
}

func newGathered() *gathered {
	return &gathered{asked: map[resource.Lookup]retention{}, sums: map[string]asset.Sum{}, inlined: map[string]bool{}, read: newReading()}
}

// finish puts what was gathered into the top graph.
func (b *binder) finish(g *Graph) {
	for _, q := range slices.SortedFunc(maps.Keys(b.asked), resource.Lookup.Compare) {
		a, answered := b.answers[q]
		if (b.asked[q] == keepSealed || q.Secret != "") && a.Found() {
			a.Value = a.Value.AsSensitive()
		}
		if !answered {
			g.Lookups = append(g.Lookups, q)
		} else if b.asked[q] != keepHash {
			q.Secret = ""
			g.Answers = append(g.Answers, resource.Answered{Lookup: q, Answer: a})
		}
	}
	b.read.tags = b.Tags
	b.read.mayBeEmpty = b.MayBeEmpty
	g.read = b.read
	g.stored = b.Source
	g.Unread, g.Assets = b.unread, b.assets
	for _, a := range b.Assets {
		if !b.inlined[a.Key] {
			g.Assets = append(g.Assets, a)
		}
	}
	if len(b.sources)+len(b.Tags) > 0 {
		g.Sources = fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "%q %q", b.sources, b.Tags)))
	}
}
