package plan

import (
	"cmp"
	"time"

	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
)

// perCall is a deliberately low estimate of the time for one mutating API call and the read before it.
const perCall = 500 * time.Millisecond

// Span bounds how long a plan takes. Throttling or a slow service can exceed Most.
type Span struct{ Least, Most time.Duration }

// Estimate returns bounds on the time that a plan takes. Least is the time of the calls on the longest dependency
// chain, or of all calls divided by parallel if that is longer. Most adds each type's timeouts along the chain. Local
// resource types are ignored.
func Estimate(p *Plan, schema func(typ string) (*resource.Schema, bool), parallel int) Span {
	e := estimate{items: map[string][]*Item{}, schema: schema, done: map[string]Span{}}
	for i := range p.Items {
		e.items[p.Items[i].ID] = append(e.items[p.Items[i].ID], &p.Items[i])
	}
	var longest Span
	var calls time.Duration
	for i := range p.Items {
		it := &p.Items[i]
		own := e.item(it)
		calls += own.Least
		chain := e.chain(it.ID)
		longest = Span{max(longest.Least, chain.Least), max(longest.Most, chain.Most)}
	}
	shared := calls / time.Duration(cmp.Or(parallel, DefaultParallel))
	return Span{max(longest.Least, shared), max(longest.Most, shared)}
}

type estimate struct {
	items  map[string][]*Item // by ID
	schema func(string) (*resource.Schema, bool)
	done   map[string]Span // by ID, including its dependencies
}

// chain returns the estimated duration of a logical ID's items, plus that of its slowest dependency chain.
func (e estimate) chain(id string) Span {
	if s, ok := e.done[id]; ok {
		return s
	}
	e.done[id] = Span{} // Break the cycle in which an old generation waits for the new one, which has the same ID.
	var before, own Span
	for _, it := range e.items[id] {
		s := e.item(it)
		own = Span{own.Least + s.Least, own.Most + s.Most}
		for _, d := range it.DependsOn {
			s := e.chain(d)
			before = Span{max(before.Least, s.Least), max(before.Most, s.Most)}
		}
	}
	e.done[id] = Span{before.Least + own.Least, before.Most + own.Most}
	return e.done[id]
}

// item returns the estimated duration of one item, without its dependencies.
func (e estimate) item(it *Item) Span {
	s, ok := e.schema(it.Type)
	if !ok || s.Local || !it.CanRun() {
		return Span{}
	}
	least := perCall * time.Duration(max(1, len(it.Calls)))
	most := least
	switch it.Action {
	case action.Wait:
		most += s.Window
	case action.Delete:
		most += s.Deadlines.Delete
	case action.Replace:
		most += s.Deadlines.Settle + s.Deadlines.Delete
	default:
		if s.Settles {
			most += s.Deadlines.Settle
		}
	}
	return Span{least, most}
}
