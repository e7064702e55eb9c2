package movecheck

import (
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/move"
)

// S67
func TestARenameWaitsWhereItWouldLoseSomething(t *testing.T) {
	rename := func(remove func(*scene, string, string), typ string, evidence move.Evidence) func(*scene) {
		return func(s *scene) {
			s.create("New", typ)
			remove(s, "Old", typ)
			s.match(at("Old"), at("New"), evidence)
		}
	}
	const moves = "Old=New"
	cases{
		"a table":                      {rename((*scene).delete, table, move.SameSettings), review{moves: moves}},
		"a retained table":             {rename((*scene).retain, table, move.SameSettings), review{moves: moves, leaves: "Old"}},
		"an IP address":                {rename((*scene).delete, address, move.SameSettings), review{moves: moves}},
		"a function would exist twice": {rename((*scene).delete, function, move.SameSettings), review{moves: moves}},
		"a retained log group":         {rename((*scene).retain, logGroup, move.SameSettings), review{moves: moves, sends: "New Old"}},
		"a reverted move is proof":     {rename((*scene).delete, function, move.FormerAddress), review{moves: moves}},
		"so a policy must not let go":  {rename((*scene).retain, function, move.FormerAddress), review{moves: moves, blocks: "Old"}},
		"two new tables fit": {func(s *scene) {
			rename((*scene).delete, table, move.SameSettings)(s)
			s.create("Twin", table)
			s.Moves.Matches[0].New = append(s.Moves.Matches[0].New, at("Twin"))
		}, review{moves: "Old=New Old=Twin"}},
	}.run(t)
}

// S67, S72
func TestNoEmptyResourceTakesThePlaceOfAnotherStacks(t *testing.T) {
	inData := record.Address{Stack: "data", ID: "Carts"}
	arrives := func(typ string) func(*scene) {
		return func(s *scene) {
			s.create("Carts", typ)
			s.others = []record.Record{recordOf("data", "Carts", typ)}
			s.match(inData, at("Carts"), move.SameSettings)
		}
	}
	hasLeft := func(s *scene) {
		s.create("Carts", table)
		s.others = []record.Record{recordOf("data", "Carts", table)}
		s.others[0].MovedFrom = []record.Departure{{From: at("Carts"), Gen: 1, RunID: "e-1"}}
	}
	cases{
		"a table seems to arrive":    {arrives(table), review{moves: "data:Carts=shop:Carts", blocks: "Carts"}},
		"a function seems to arrive": {arrives(function), review{moves: "data:Carts=shop:Carts", sends: "Carts"}},
		"the other stack names the very object": {func(s *scene) {
			s.delete("Carts", table)
			s.match(at("Carts"), inData, move.SameKey)
		}, review{moves: "shop:Carts=data:Carts", blocks: "Carts"}},
		"an old checkout still has what has moved": {hasLeft, review{blocks: "Carts"}},
		"--move none says that it is another": {func(s *scene) {
			hasLeft(s)
			s.NothingMoved = true
		}, review{sends: "Carts"}},
		"--as-of means that very table": {func(s *scene) {
			hasLeft(s)
			s.NothingMoved = true
			s.IsEarlierSource = true
		}, review{blocks: "Carts"}},
	}.run(t)
}

// S25
func TestAPatternDeletesNothingThatIsInDoubt(t *testing.T) {
	dropped := func(edit func(*scene)) func(*scene) {
		return func(s *scene) {
			s.delete("Api", function)
			edit(s)
		}
	}
	cases{
		"nothing points to a move":       {dropped(func(*scene) {}), review{sends: "Api"}},
		"an earlier run has withheld it": {dropped(func(s *scene) { s.Withheld = map[string]string{"Api": "e-1"} }), review{}},
		"its object has gone since": {dropped(func(s *scene) {
			s.Withheld = map[string]string{"Api": "e-1"}
			s.items[0].Calls = nil
		}), review{sends: "Api"}},
		"an entry under moved: does not apply": {dropped(func(s *scene) { s.Moves.Unresolved = []move.UnresolvedMove{{ID: "Api"}} }), review{}},
		"the entry could not be checked": {dropped(func(s *scene) { s.Moves.Unresolved = []move.UnresolvedMove{{ID: "Api", Blocks: true}} }),
			review{blocks: "Api"}},
		"going back would take it from another stack": {dropped(func(s *scene) {
			s.IsEarlierSource = true
			s.records[0].MovedFrom = []record.Departure{{From: record.Address{Stack: "data", ID: "Api"}}}
		}), review{}},
	}.run(t)
}

// S67
func TestARenameWithAnEditIsNamedOnlyWhereDataIsAtStake(t *testing.T) {
	cases{
		"a table goes, and one comes": {func(s *scene) {
			s.create("New", table)
			s.delete("Old", table)
		}, review{hintsAt: "Old=New"}},
		"the old one is retained": {func(s *scene) {
			s.create("New", table)
			s.retain("Old", table)
		}, review{hintsAt: "Old=New", leaves: "Old"}},
		"--move none has answered": {func(s *scene) {
			s.create("New", table)
			s.retain("Old", table)
			s.NothingMoved = true
		}, review{sends: "New Old"}},
		"two come": {func(s *scene) {
			s.create("New", table)
			s.create("Twin", table)
			s.delete("Old", table)
		}, review{sends: "New Twin"}},
		"a function goes, and one comes": {func(s *scene) {
			s.create("New", function)
			s.delete("Old", function)
		}, review{sends: "New Old"}},
	}.run(t)
}
