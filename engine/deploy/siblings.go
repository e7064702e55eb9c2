package deploy

import (
	"fmt"
	"sync"

	"reclaim/engine/decide"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// siblings serializes creates of children that differ only in their params (S13). The zero value is ready to use.
type siblings struct {
	parents sync.Map // type and place → *parent
}

type parent struct {
	turn turn
	sent bool // this run has created a child
}

// lock waits for a create's turn, and reports whether it is this run's first under that parent.
func (s *siblings) lock(schema *resource.Schema, params value.Map) (first bool, unlock func()) {
	if !decide.Alike(schema) {
		return true, func() {}
	}
	entry, _ := s.parents.LoadOrStore(fmt.Sprint(schema.Type, schema.Place(params)), &parent{turn: newTurn()})
	p := entry.(*parent)
	p.turn.take()
	first, p.sent = !p.sent, true
	return first, p.turn.release
}
