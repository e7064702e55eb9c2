package e2e

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	bolt "go.etcd.io/bbolt"

	"reclaim/store"
)

// burned is a stack of local files whose store the tests damage.
const burned = `Resources:
  First:
    Type: Std::FS::File
    Properties: {Path: out/first, Content: one}
  Second:
    Type: Std::FS::File
    Properties: {Path: out/second, Content: two}
`

// readers and changers are the commands that use the store.
var (
	readers = [][]string{{"status"}, {"status", "notes"}, {"state", "list"}, {"state", "show", "notes", "First"}, {"state", "check"}, {"state", "export"},
		{"history", "notes"}, {"drift", "notes"}, {"output", "notes"}, {"lock", "show", "notes"}, {"orphans"}}
	changers = [][]string{{"deploy", "notes.yaml", "--yes"}, {"destroy", "notes", "--yes", "--allow-delete", "*"}, {"recover", "notes", "--yes"},
		{"rollback", "EXECUTION", "--yes", "--allow-delete", "*"}, {"state", "forget", "notes", "First", "--allow-forget", "First", "--why", "test"}}
)

// noted deploys that stack and returns the run's ID.
func noted(t *testing.T) (*world, string) {
	t.Helper()
	w := newWorld(t)
	w.file("notes.yaml", burned)
	w.exits(0, "deploy", "notes.yaml", "--yes")
	return w, w.status().Last.ID
}

// with replaces the placeholder by a run's ID.
func with(execution string, args []string) []string {
	return strings.Split(strings.ReplaceAll(strings.Join(args, "\x00"), "EXECUTION", execution), "\x00")
}

// prints lists a folder's files and their contents, except backups and the lock file.
func (w *world) prints(dir string) string {
	w.t.Helper()
	var out strings.Builder
	err := filepath.WalkDir(w.path(dir), func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || strings.HasSuffix(path, ".backup") || d.Name() == "store.wait" {
			return err
		}
		if !d.Type().IsRegular() {
			fmt.Fprintln(&out, path, d.Type())
			return nil
		}
		b, err := os.ReadFile(path)
		fmt.Fprintf(&out, "%s %x\n", path, sha256.Sum256(b))
		return err
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return out.String()
}

func TestEveryCommandNamesAStoreThatItCannotUseAndLeavesIt(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		spoil func(db string) error
		says  string
	}{
		"cut off":      {func(db string) error { return os.Truncate(db, 20000) }, "restore a backup"},
		"empty":        {func(db string) error { return os.Truncate(db, 0) }, "restore a backup"},
		"a pipe":       {func(db string) error { return errors.Join(os.Remove(db), syscall.Mkfifo(db, 0o600)) }, "restore a backup"},
		"a link":       {func(db string) error { return errors.Join(os.Rename(db, db+".far"), os.Symlink(db+".far", db)) }, "restore a backup"},
		"a header":     {func(db string) error { return flipAt(db, 40) }, "restore a backup"},
		"its own ID":   {func(db string) error { return putIn(db, "meta", "id", "\"0123456789\x01abcd") }, "restore a backup"},
		"from a newer": {func(db string) error { return putIn(db, "meta", "schema", "99") }, "use a newer reclaim"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w, execution := noted(t)
			db := w.path(".reclaim/store.db")
			if err := c.spoil(db); err != nil {
				t.Fatal(err)
			}
			before := w.prints(".")
			for _, args := range append(append([][]string{{"plan", "notes.yaml"}, {"state", "backup"}}, readers...), changers...) {
				r := w.run(with(execution, args)...)
				if r.code != 1 && r.code != 6 {
					t.Errorf("%v: exit %d, want 1 or 6", args, r.code)
				}
				wants(t, fmt.Sprint(args), r.stdout+r.stderr, db, c.says)
				if strings.Contains(r.stderr, "goroutine") {
					t.Errorf("%v panics: %s", args, r.stderr)
				}
			}
			if after := w.prints("."); after != before {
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
	file, err := bolt.Open(db, 0o600, nil)
	if err != nil {
		return err
	}
	err = file.Update(func(tx *bolt.Tx) error { return tx.Bucket([]byte(bucket)).Put([]byte(key), []byte(value)) })
	return errors.Join(err, file.Close())
}

// A damaged record blocks changes but not reads, and the remedy that state check prints works.
func TestAByteOfARecordThatChangedStopsOnlyChanges(t *testing.T) {
	t.Parallel()
	w, execution := noted(t)
	db := w.path(".reclaim/store.db")
	key := "notes/local/" + store.MachineID() + "///First/00000001"
	if err := editIn(db, "records", key, func(b []byte) { b[len(b)/2] ^= 4 }); err != nil {
		t.Fatal(err)
	}
	before := w.prints(".")
	for _, args := range [][]string{{"status", "notes"}, {"state", "list"}, {"history", "notes"}, {"lock", "show", "notes"}, {"orphans"}} {
		r := w.run(args...)
		wants(t, fmt.Sprint(args), fmt.Sprint("exit ", r.code, " ", r.stdout, r.stderr), "exit 0")
	}
	list := w.exits(0, "state", "list")
	wants(t, "the list", list.stdout+list.stderr, "Second", "checksum")
	check := w.exits(1, "state", "check")
	out := "reclaim state forget notes@local/" + store.MachineID() + " First --gen 1"
	wants(t, "check", check.stdout, "First", "checksum", out)
	for _, args := range changers[:4] {
		r := w.run(with(execution, args)...)
		if r.code == 0 {
			t.Errorf("%v: exit 0\n%s%s", args, r.stdout, r.stderr)
		}
		wants(t, fmt.Sprint(args), r.stdout+r.stderr, "First", "checksum")
	}
	if after := w.prints("out"); !strings.Contains(before, after) {
		t.Errorf("files were changed; before:\n%s\nafter:\n%s", before, after)
	}
	w.exits(0, "state", "forget", "notes", "First", "--gen", "1", "--allow-forget", "First", "--why", "its record was damaged")
	w.exits(0, "state", "check")
}

// editIn changes what is stored at a key.
func editIn(db, bucket, key string, change func([]byte)) error {
	file, err := bolt.Open(db, 0o600, nil)
	if err != nil {
		return err
	}
	err = file.Update(func(tx *bolt.Tx) error {
		b := bytes.Clone(tx.Bucket([]byte(bucket)).Get([]byte(key)))
		if len(b) == 0 {
			return fmt.Errorf("nothing is at %q", key)
		}
		change(b)
		return tx.Bucket([]byte(bucket)).Put([]byte(key), b)
	})
	return errors.Join(err, file.Close())
}

func TestAReadOnlyStoreCanBeRead(t *testing.T) {
	t.Parallel()
	w, execution := noted(t)
	db := w.path(".reclaim/store.db")
	if err := os.Chmod(db, 0o400); err != nil {
		t.Fatal(err)
	}
	before := w.prints(".")
	for _, args := range readers {
		if r := w.mortal(t, with(execution, args)...); r.code != 0 {
			t.Errorf("%v: exit %d\n%s%s", args, r.code, r.stdout, r.stderr)
		}
	}
	for _, args := range append([][]string{{"plan", "notes.yaml"}}, changers...) {
		r := w.mortal(t, with(execution, args)...)
		if args[0] == "recover" { // nothing is uncertain, so it writes nothing
			continue
		}
		if r.code == 0 {
			t.Errorf("%v: exit 0", args)
		}
		if args[0] == "plan" && (r.code != 6 || !strings.Contains(r.stdout, "No changes.")) {
			t.Errorf("the plan is not shown, or its exit code %d is not 6:\n%s%s", r.code, r.stdout, r.stderr)
		}
		wants(t, fmt.Sprint(args), r.stdout+r.stderr, db, "permission denied")
	}
	if after := w.prints("."); after != before {
		t.Errorf("something was changed; before:\n%s\nafter:\n%s", before, after)
	}
}

// mortal runs the program without root's power to ignore file permissions.
func (w *world) mortal(t *testing.T, args ...string) result {
	t.Helper()
	if os.Getuid() != 0 {
		return w.run(args...)
	}
	setpriv, err := exec.LookPath("setpriv")
	if err != nil {
		t.Skip("skipped: root passes over permissions, and setpriv is not there")
	}
	without := "-dac_override,-dac_read_search"
	return w.startAs(setpriv, append([]string{"--bounding-set", without, "--inh-caps", without, program}, args...)...).result()
}

// shop is a stack of a role and, later, of an API, for which a second create would make a second object.
const (
	shopRole = `Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Version: "2012-10-17", Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}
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
	if err := os.Rename(w.path("older"), w.path(".reclaim/store.db")); err != nil {
		t.Fatal(err)
	}
	wants(t, "check", w.exits(1, "state", "check").stdout, "events/", "no run that the store knows")
	before := w.changes()
	wants(t, "deploy", w.exits(4, "deploy", "shop.yaml", "--yes", "--scope", scope).stdout, "older copy")
	if err := os.RemoveAll(w.path(".reclaim/events")); err != nil {
		t.Fatal(err)
	}
	r := w.exits(4, "deploy", "shop.yaml", "--yes", "--scope", scope)
	if w.changes() != before {
		t.Errorf("%d changing calls were sent", w.changes()-before)
	}
	keep := "Api=reclaim:" + w.cloud.State().Apis[0].ID
	wants(t, "deploy", r.stdout+r.stderr, "--decide "+keep)
	api := w.cloud.State().Apis[0].ID
	wants(t, "deploy", r.stdout, "--decide Logs=reclaim")
	w.exits(0, "deploy", "shop.yaml", "--yes", "--scope", scope, "--decide", keep, "--decide", "Logs=reclaim:/shop/"+api)
	w.exits(0, "plan", "shop.yaml", "--detailed-exitcode")
	if s := w.cloud.State(); len(s.Apis) != 1 || len(s.Roles) != 1 || len(s.LogGroups) != 1 {
		t.Errorf("the cloud holds %d APIs, %d roles and %d log groups, want one of each", len(s.Apis), len(s.Roles), len(s.LogGroups))
	}
}

// S36: the run stops and writes its emergency file elsewhere. Recovery reads it, and creates nothing twice.
func TestADiskThatIsFullInTheMiddleOfADeploy(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	disk := w.path(".reclaim")
	if err := os.Mkdir(disk, 0o700); err != nil {
		t.Fatal(err)
	}
	if err := syscall.Mount("tmpfs", disk, "tmpfs", 0, "size=2m"); err != nil {
		t.Skipf("skipped: needs the right to mount a small disk: %v", err)
	}
	t.Cleanup(func() { syscall.Unmount(disk, syscall.MNT_DETACH) })
	p, release := w.waiting()
	filler := filepath.Join(disk, "filler")
	if err := fill(filler); err != nil {
		t.Fatal(err)
	}
	release()
	r := p.result()
	if r.code != 6 || w.sent("CreateRole") != 1 || w.sent("PutRolePolicy") != 0 {
		t.Fatalf("exit %d, CreateRole sent %d times, PutRolePolicy %d\n%s%s", r.code, w.sent("CreateRole"), w.sent("PutRolePolicy"), r.stdout, r.stderr)
	}
	path := w.emergency(r, "text")
	if filepath.Dir(path) != w.path("tmp") || !exists(path) {
		t.Errorf("the emergency file is %q, want one in the folder for temporary files", path)
	}
	wants(t, "the run", r.stdout+r.stderr, "no space left on device")
	said := w.exits(0, "status") // a full disk can still be read
	wants(t, "status", said.stderr, filepath.Base(path))
	if err := os.Remove(filler); err != nil {
		t.Fatal(err)
	}
	left := w.status()
	wants(t, "the evidence", w.exits(3, "recover", "checkout").stdout, "  yours  (")
	w.exits(0, "recover", "checkout", "--take-lock", left.Hold.Execution, "--yes", "--scope", scope)
	w.exits(0, "deploy", "checkout.yaml", "--yes", "--scope", scope)
	if !exists(path+".imported") || w.sent("CreateRole") != 1 || w.sent("CreateApi") != 1 {
		t.Errorf("imported: %v; CreateRole was sent %d times, CreateApi %d", exists(path+".imported"), w.sent("CreateRole"), w.sent("CreateApi"))
	}
	w.exits(0, "state", "check")
}

// fill writes to a file until the disk is full.
func fill(path string) error {
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	defer f.Close()
	for size := 64 << 10; size > 0; {
		if _, err := f.Write(make([]byte, size)); errors.Is(err, syscall.ENOSPC) {
			size /= 2
		} else if err != nil {
			return err
		}
	}
	return nil
}

// rewriteIn replaces text in a stored value and drops its checksum.
func rewriteIn(db, bucket, key, old, new string) error {
	file, err := bolt.Open(db, 0o600, nil)
	if err != nil {
		return err
	}
	err = file.Update(func(tx *bolt.Tx) error {
		b := tx.Bucket([]byte(bucket)).Get([]byte(key))
		if !bytes.Contains(b, []byte(old)) {
			return fmt.Errorf("%q at %q does not hold %q", b, key, old)
		}
		return tx.Bucket([]byte(bucket)).Put([]byte(key), bytes.Replace(b[:len(b)-5], []byte(old), []byte(new), 1))
	})
	return errors.Join(err, file.Close())
}
