package decide

import (
	"encoding/json"
	"strings"
	"unicode/utf8"

	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

// A REST API's inline OpenAPI body grows to 290 KB. CloudFormation takes that, but Cloud Control does not, and a deploy
// that found out only at the API would leave half of the release live. So the plan blocks what cannot be recorded or
// sent. An unknown value counts as empty, and the run checks again when it knows all values.

// maxParams limits a resource's params, in bytes of JSON. A record has up to three copies and must fit into 1 MiB (S8).
const maxParams = 320 << 10

// nonceLength is the length of the reclaim:nonce tag that a run adds to a create.
const nonceLength = 32

// blockIfTooLarge blocks an item whose params cannot be recorded, or whose create the service would not take.
func (s *Subject) blockIfTooLarge(it *plan.Item) {
	creates := it.Action == action.Create || it.Action == action.Replace
	if !creates && it.Action != action.Update {
		return
	}
	encoded, err := json.Marshal(it.Desired)
	switch {
	case err != nil:
		it.Block(verdict.Unsupported, words.RunNotEncoded.With(err))
	case len(encoded) > maxParams:
		it.Block(verdict.Unsupported, words.RunTooLarge.With(len(encoded), maxParams))
	case creates && it.ReturnsTo == 0:
		s.blockIfBodyTooLarge(it)
	}
}

func (s *Subject) blockIfBodyTooLarge(it *plan.Item) {
	p, hasBody := s.Provider.(resource.Bodied)
	if !hasBody || s.Provider.Schema().MaxRequest == 0 {
		return
	}
	tags := recovery.Marks(s.storeID(), s.Stack, s.ID, strings.Repeat("0", nonceLength))
	body, err := p.Body(resource.Create{Params: s.Desired, Tags: tags})
	if err != nil {
		it.BlockUnsendable(err)
		return
	}
	s.blockIfRequestTooLarge(it, utf8.RuneCount(body))
}

// blockIfRequestTooLarge blocks an item if a request of size characters exceeds the type's limit, and reports whether it did.
func (s *Subject) blockIfRequestTooLarge(it *plan.Item, size int) bool {
	limit := s.Provider.Schema().MaxRequest
	if limit == 0 || size <= limit {
		return false
	}
	it.Block(verdict.Unsupported, words.RequestTooLarge.With(size, limit))
	return true
}
