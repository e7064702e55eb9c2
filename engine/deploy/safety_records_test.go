package deploy_test

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

const plainFile = `  File:
    Type: Std::FS::File
    Properties: {Path: ./out/plain.env, Content: "a=b"}
`

var apart = stack(role, api, logs, plainFile)

// blanks are fields that a record may have lost.
var blanks = map[string]func(*record.Record){
	"nothing":  func(*record.Record) {},
	"key":      func(r *record.Record) { r.Key, r.Physical, r.Claim = nil, "", "" },
	"intent":   func(r *record.Record) { r.Intent = nil },
	"identity": func(r *record.Record) { r.Identity = resource.Identity{} },
	"nonce":    func(r *record.Record) { r.Nonce = "" },
	"params":   func(r *record.Record) { r.Params, r.Pending = nil, nil },
	"everything": func(r *record.Record) {
		*r = record.Record{Stack: r.Stack, ID: r.ID, Type: r.Type, Gen: r.Gen, Rev: r.Rev, Status: r.Status}
	},
}

// S6, S18: no empty field makes a command panic, duplicate an object or lose track of one.
func TestARecordInAnyStatusWithAnyFieldEmptyLosesNothing(t *testing.T) {
	t.Parallel()
	type damage struct {
		status record.Status
		field  string
	}
	var all []damage
	for _, status := range []record.Status{record.Creating, record.Adopting, record.Acknowledged,
		record.Created, record.Updating, record.Deleting, record.Retired} {
		for _, field := range slices.Sorted(maps.Keys(blanks)) {
			all = append(all, damage{status, field})
		}
	}
	for _, d := range testtool.Sample(t, 7, all) {
		t.Run(fmt.Sprintf("%s without %s", d.status, d.field), func(t *testing.T) {
			w := newWorld(t)
			w.exits(0, w.deploy(apart))
			w.tamper(func(r *record.Record) { r.Status = d.status; blanks[d.field](r) })
			w.elapse()
			w.recover(deploy.RecoverRequest{Auto: true})
			w.nothingLost("recover")
			w.deploy(apart)
			w.nothingLost("deploy")
			w.destroy()
			w.nothingLost("destroy")
		})
	}
}

// nothingLost checks that the store knows every object in the cloud.
func (w *world) nothingLost(after string) {
	w.t.Helper()
	s := w.state()
	known := map[string]int{}
	for _, r := range s.Records() {
		known[r.ID]++
	}
	for _, tomb := range s.Tombstones() {
		known[tomb.ID]++
	}
	cloud := w.sim.State()
	_, err := os.Stat(filepath.Join(w.dir, "out", "plain.env"))
	for id, n := range map[string]int{"Role": len(cloud.Roles), "Api": len(cloud.Apis),
		"Logs": len(cloud.LogGroups), "File": map[bool]int{true: 1}[err == nil]} {
		if n > known[id] {
			w.t.Errorf("after %s there are %d objects of %s, and records and tombstones of %d", after, n, id, known[id])
		}
	}
}
