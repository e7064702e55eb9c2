package movecheck

import (
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/move"
)

// S74
func TestStartingEmptyIsALoss(t *testing.T) {
	// Api switches from Carts to the new Baskets.
	switching := func(old func(*scene, string, string), typ string, edit func(*scene)) func(*scene) {
		return func(s *scene) {
			old(s, "Carts", typ)
			s.create("Baskets", typ)
			s.switchUser("Carts", "Baskets")
			s.Moves.Switches = []move.Switch{{Old: at("Carts"), New: []record.Address{at("Baskets")},
				Leaves: s.items[0].Removal, Auxiliary: typ == logGroup}}
			edit(s)
		}
	}
	asItIs := func(*scene) {}
	const moves, all = "Carts=Baskets", "Api Baskets Carts"
	cases{
		"the old table is retained":       {switching((*scene).retain, table, asItIs), review{moves: moves, leaves: "Carts"}},
		"the old table is deleted":        {switching((*scene).delete, table, asItIs), review{moves: moves}},
		"the old table stays":             {switching((*scene).keep, table, asItIs), review{leaves: "Baskets", sends: "Api Baskets"}},
		"a log group never waits":         {switching((*scene).retain, logGroup, asItIs), review{moves: moves, leaves: "Carts", sends: all}},
		"--move none is no consent to it": {switching((*scene).retain, table, func(s *scene) { s.NothingMoved = true }), review{leaves: "Carts"}},
		"a rollback takes the earlier table back": {switching((*scene).retain, table, func(s *scene) {
			s.IsRollback = true
			s.items[1].Action = action.Reclaim
			s.items[1].ReclaimsRetained = true
		}), review{leaves: "Carts", sends: all}},
	}.run(t)
}

// S74
func TestASwitchBetweenDeployedTablesWaitsOnlyIfAMoveConnectsThem(t *testing.T) {
	// Api switches from Carts to Baskets, which exists.
	switching := func(old func(*scene, string, string), edit func(*scene)) func(*scene) {
		return func(s *scene) {
			old(s, "Carts", table)
			s.keep("Baskets", table)
			s.switchUser("Carts", "Baskets")
			edit(s)
		}
	}
	cameFrom := func(id string) []record.Departure {
		return []record.Departure{{From: at(id), Gen: 1, RunID: "e-1"}}
	}
	unapplied := func(s *scene) { s.Moves.Unapplied = []record.Move{{From: at("Carts"), To: at("Baskets")}} }
	cases{
		"it ends a migration": {switching((*scene).retain, func(*scene) {}), review{leaves: "Carts", sends: "Api Carts"}},
		"the old table once had the other's ID": {switching((*scene).retain, func(s *scene) { s.records[0].MovedFrom = cameFrom("Baskets") }),
			review{leaves: "Carts"}},
		"a swap is reverted": {switching((*scene).keep, func(s *scene) {
			s.records[0].MovedFrom = cameFrom("Baskets")
			s.records[1].MovedFrom = cameFrom("Carts")
		}), review{blocks: "Api"}},
		"the user would follow an entry under moved: without the data": {switching((*scene).keep, unapplied), review{blocks: "Api"}},
		"--move none says that this is meant": {switching((*scene).keep, func(s *scene) {
			unapplied(s)
			s.NothingMoved = true
		}), review{sends: "Api"}},
	}.run(t)
}
