package e2e

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"

	bolt "go.etcd.io/bbolt"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/store"
)

// twoFiles is a stack of local files whose store the tests damage.
const twoFiles = `Resources:
  First:
    Type: Std::FS::File
    Properties: {Path: out/first, Content: one}
  Second:
    Type: Std::FS::File
    Properties: {Path: out/second, Content: two}
`

// readers and changers are the commands that use the store.
var (
	readers = [][]string{{"status"}, {"status", "notes"}, {"state", "list"}, {"state", "show", "notes", "First"},
		{"state", "check"}, {"state", "export"},
		{"history", "notes"}, {"drift", "notes"}, {"output", "notes"}, {"lock", "show", "notes"}, {"orphans"}}
	changers = [][]string{{"deploy", "notes.yaml", "--yes"}, {"destroy", "notes", "--yes", "--allow-delete", "*"}, {"recover", "notes", "--yes"},
		{"rollback", "EXECUTION", "--yes", "--allow-delete", "*"}, {"state", "forget", "notes", "First", "--allow-forget", "First", "--why", "test"}}
)

// deployedFiles deploys that stack and returns the run's ID.
func deployedFiles(t *testing.T) (*world, string) {
	t.Helper()
	w := newWorld(t)
	w.file("notes.yaml", twoFiles)
	w.exits(0, "deploy", "notes.yaml", "--yes")
	return w, w.status().Last.ID
}

// with replaces the placeholder by a run's ID.
func with(runID string, args []string) []string {
	return strings.Split(strings.ReplaceAll(strings.Join(args, "\x00"), "EXECUTION", runID), "\x00")
}

// snapshot leaves out backups and the lock file, which a refused command may write.
func (w *world) snapshot(dir string) string { return w.checksums(dir, ".backup", "store.wait") }

func TestEveryCommandNamesAStoreThatItCannotUseAndLeavesIt(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		spoil func(db string) error
		says  string
	}{
		"cut off":      {func(db string) error { return os.Truncate(db, 20000) }, "backup"},
		"empty":        {func(db string) error { return os.Truncate(db, 0) }, "backup"},
		"a pipe":       {func(db string) error { return errors.Join(os.Remove(db), syscall.Mkfifo(db, 0o600)) }, "backup"},
		"a link":       {func(db string) error { return errors.Join(os.Rename(db, db+".far"), os.Symlink(db+".far", db)) }, "backup"},
		"a header":     {func(db string) error { return flipAt(db, 40) }, "backup"},
		"its own ID":   {func(db string) error { return putIn(db, "meta", "id", "\"0123456789\x01abcd") }, "backup"},
		"from a newer": {func(db string) error { return putIn(db, "meta", "schema", "99") }, "newer reclaim"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, runID := deployedFiles(t)
			db := w.path(".reclaim/store.db")
			must(t, c.spoil(db))
			before := w.snapshot(".")
			for _, args := range append(append([][]string{{"plan", "notes.yaml"}, {"state", "backup"}}, readers...), changers...) {
				r := w.run(with(runID, args)...)
				if r.code != 1 && r.code != 6 {
					t.Errorf("%v: exit %d, want 1 or 6", args, r.code)
				}
				wants(t, fmt.Sprint(args), r.stdout+r.stderr, db, c.says)
				if strings.Contains(r.stderr, "goroutine") {
					t.Errorf("%v panics: %s", args, r.stderr)
				}
			}
			if after := w.snapshot("."); after != before {
				t.Errorf("something was changed; before:\n%s\nafter:\n%s", before, after)
			}
		})
	}
}

func flipAt(path string, at int) error {
	b, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	b[at] ^= 1
	return os.WriteFile(path, b, 0o600)
}

func putIn(db, bucket, key, value string) error {
	return editIn(db, bucket, key, func([]byte) []byte { return []byte(value) })
}

// A damaged record blocks changes but not reads, and the remedy that state check prints works.
func TestADamagedRecordBlocksOnlyChanges(t *testing.T) {
	t.Parallel()
	w, runID := deployedFiles(t)
	db := w.path(".reclaim/store.db")
	key := "notes/local/" + store.MachineID() + "///First/00000001"
	must(t, editIn(db, "records", key, func(b []byte) []byte { b[len(b)/2] ^= 4; return b }))
	before := w.snapshot(".")
	for _, args := range [][]string{{"status", "notes"}, {"state", "list"}, {"history", "notes"}, {"lock", "show", "notes"}, {"orphans"}} {
		w.exits(0, args...)
	}
	list := w.exits(0, "state", "list")
	wants(t, "the list", list.stdout+list.stderr, "Second", "checksum")
	check := w.exits(1, "state", "check")
	out := "reclaim state forget notes@local/" + store.MachineID() + " First --gen 1"
	wants(t, "check", check.stdout, "First", "checksum", out)
	for _, args := range changers[:4] {
		r := w.run(with(runID, args)...)
		if r.code == 0 {
			t.Errorf("%v: exit 0\n%s%s", args, r.stdout, r.stderr)
		}
		wants(t, fmt.Sprint(args), r.stdout+r.stderr, "First", "checksum")
	}
	if after := w.snapshot("out"); !strings.Contains(before, after) {
		t.Errorf("files were changed; before:\n%s\nafter:\n%s", before, after)
	}
	w.exits(0, "state", "forget", "notes", "First", "--gen", "1", "--allow-forget", "First", "--why", "its record was damaged")
	w.exits(0, "state", "check")
}

// editIn changes what is stored at a key.
func editIn(db, bucket, key string, change func([]byte) []byte) error {
	file, err := bolt.Open(db, 0o600, nil)
	if err != nil {
		return err
	}
	err = file.Update(func(tx *bolt.Tx) error {
		b := tx.Bucket([]byte(bucket))
		return b.Put([]byte(key), change(bytes.Clone(b.Get([]byte(key)))))
	})
	return errors.Join(err, file.Close())
}

func TestAReadOnlyStoreCanBeRead(t *testing.T) {
	t.Parallel()
	w, runID := deployedFiles(t)
	db := w.path(".reclaim/store.db")
	must(t, os.Chmod(db, 0o400))
	before := w.snapshot(".")
	for _, args := range readers {
		if r := w.unprivileged(t, with(runID, args)...); r.code != 0 {
			t.Errorf("%v: exit %d\n%s%s", args, r.code, r.stdout, r.stderr)
		}
	}
	for _, args := range append([][]string{{"plan", "notes.yaml"}}, changers...) {
		r := w.unprivileged(t, with(runID, args)...)
		if args[0] == "recover" { // nothing is uncertain, so it writes nothing
			continue
		}
		if r.code == 0 {
			t.Errorf("%v: exit 0", args)
		}
		if args[0] == "plan" && (r.code != 6 || !strings.Contains(r.stdout, "notes@local/")) {
			t.Errorf("the plan is not shown, or its exit code %d is not 6:\n%s%s", r.code, r.stdout, r.stderr)
		}
		wants(t, fmt.Sprint(args), r.stdout+r.stderr, db, "permission denied")
	}
	if after := w.snapshot("."); after != before {
		t.Errorf("something was changed; before:\n%s\nafter:\n%s", before, after)
	}
}

// unprivileged runs the program without root's power to ignore file permissions.
func (w *world) unprivileged(t *testing.T, args ...string) result {
	t.Helper()
	if os.Getuid() != 0 {
		return w.run(args...)
	}
	setpriv, err := exec.LookPath("setpriv")
	if err != nil {
		t.Skip("skipped: root passes over permissions, and setpriv is not there")
	}
	without := "-dac_override,-dac_read_search"
	return w.startAs(setpriv, append([]string{"--bounding-set", without, "--inh-caps", without, builtProgram(w.t)}, args...)...).result()
}

// shop is a stack of a role and, later, of an API, for which a second create would make a second object.
const (
	shopRole = `Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]
`
	shopAPI = shopRole + `  Api:
    Type: AWS::ApiGatewayV2::Api
    Properties: {Name: shop, ProtocolType: HTTP}
  Logs:
    Type: AWS::Logs::LogGroup
    Properties: {LogGroupName: !Sub "/shop/${Api}"}
`
)

// After a backup is restored, newer resources are found by their tags.
func TestAnOlderCopyOfTheStoreMakesNothingTwice(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.file("shop.yaml", shopRole)
	w.exits(0, "deploy", "shop.yaml", "--yes", "--scope", scope)
	w.exits(0, "state", "backup", w.path("older"))
	w.file("shop.yaml", shopAPI)
	w.exits(0, "deploy", "shop.yaml", "--yes", "--scope", scope)
	must(t, os.Rename(w.path("older"), w.path(".reclaim/store.db")))
	wants(t, "check", w.exits(1, "state", "check").stdout, "events/")
	before := w.changes()
	if out := w.exits(4, "deploy", "shop.yaml", "--yes", "--scope", scope).stdout; !testtool.Says(out, words.OlderCopy.With()) {
		t.Errorf("the deploy does not notice the older copy:\n%s", out)
	}
	must(t, os.RemoveAll(w.path(".reclaim/events")))
	r := w.exits(4, "deploy", "shop.yaml", "--yes", "--scope", scope)
	if w.changes() != before {
		t.Errorf("%d changing calls were sent", w.changes()-before)
	}
	keep := "Api=reclaim:" + w.sim.State().Apis[0].ID
	wants(t, "deploy", r.stdout+r.stderr, "--decide "+keep)
	api := w.sim.State().Apis[0].ID
	wants(t, "deploy", r.stdout, "--decide Logs=reclaim")
	w.exits(0, "deploy", "shop.yaml", "--yes", "--scope", scope, "--decide", keep, "--decide", "Logs=reclaim:/shop/"+api)
	w.exits(0, "plan", "shop.yaml", "--detailed-exitcode")
	if s := w.sim.State(); len(s.Apis) != 1 || len(s.Roles) != 1 || len(s.LogGroups) != 1 {
		t.Errorf("the cloud holds %d APIs, %d roles and %d log groups, want one of each", len(s.Apis), len(s.Roles), len(s.LogGroups))
	}
}
