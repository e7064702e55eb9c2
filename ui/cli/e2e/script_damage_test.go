package e2e

import (
	"context"
	"slices"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/store"
)

// localStack is the stack of a name on this machine.
func localStack(name string) record.StackID {
	return record.StackID{Name: name, Scope: resource.Scope{Partition: resource.LocalPartition, Account: store.MachineID()}}
}

// keyless NAME ID [STATUS] adds a record without a key to the local stack NAME.
func makeKeyless(ts *testscript.TestScript, _ bool, args []string) {
	s, err := store.Open(ts.MkAbs(".reclaim"), store.Options{})
	ts.Check(err)
	defer s.Close()
	id := localStack(args[0])
	h, err := s.Acquire(context.Background(), record.Lock{Stack: id, RunID: "e-keyless", Verb: "deploy", Owner: store.Owner()})
	ts.Check(err)
	fence := record.Fence{Stack: id, RunID: h.RunID, Epoch: h.Epoch}
	r := record.Record{Stack: id, ID: args[1], Type: "Std::FS::File", Gen: 1, Status: record.Created}
	if len(args) > 2 {
		r.Status = record.Status(args[2])
	}
	ts.Check(s.Write(context.Background(), fence, func(tx record.Tx) error { return tx.PutRecord(&r, record.Step{Name: record.StepPersist(r.ID)}) }))
	ts.Check(s.Release(context.Background(), fence, record.Run{ID: h.RunID, Stack: id, Verb: "deploy"}))
}

// unusable NAME ID adds a record that cannot be decoded.
func makeUnusable(ts *testscript.TestScript, _ bool, args []string) {
	key := args[0] + "/local/" + store.MachineID() + "///" + args[1] + "/00000001"
	ts.Check(putIn(ts.MkAbs(".reclaim/store.db"), "records", key, `{"stack":{`))
}

// torn NAME [VALUE] truncates the lock of the local stack NAME, or replaces it with VALUE.
func makeTornLock(ts *testscript.TestScript, _ bool, args []string) {
	key := args[0] + "/local/" + store.MachineID() + "///"
	value := slices.Concat(args[1:], []string{`{"execution":`})[0]
	ts.Check(putIn(ts.MkAbs(".reclaim/store.db"), "holds", key, value))
}

// lock NAME dead|running|elsewhere [STORE [VERB [ID]...]] locks the local stack NAME for run e-NAME.
func makeLock(ts *testscript.TestScript, _ bool, args []string) {
	s, err := store.Open(ts.MkAbs(slices.Concat(args[2:], []string{".reclaim"})[0]), store.Options{})
	ts.Check(err)
	defer s.Close()
	o := store.Owner()
	switch args[1] {
	case "dead":
		o.StartTick = "1"
	case "elsewhere":
		o.Host = "ci-7"
	}
	o.User = "ops"
	id := localStack(args[0])
	h := record.Lock{Stack: id, RunID: "e-" + args[0], Verb: "deploy", Owner: o, Since: time.Now()}
	if len(args) > 3 {
		h.Verb, h.Only, h.Plan = args[3], args[4:], "made"
	}
	_, err = s.Acquire(context.Background(), h)
	ts.Check(err)
}
