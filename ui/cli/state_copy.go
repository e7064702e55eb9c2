package cli

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"reclaim/engine/app/repair"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

type copyJSON struct {
	Path    string   `json:"path"`
	Bytes   int64    `json:"bytes"`
	Store   string   `json:"store"` // its ID
	LeftOut []string `json:"leftOut"`
	Key     string   `json:"key,omitempty"` // path of the hash key beside it
}

type importedJSON struct {
	*repair.ImportedStore
	Next []string `json:"next"`
}

var stateBackupCommand = spec{
	use:   "backup [FILE]",
	short: "Copy the store",
	long: `Writes a consistent copy of store.db to FILE or into the store's folder, even
during a deploy. It never overwrites a file. The key that compares secrets goes
to FILE.key; in another folder, restore that as hash.key.

To restore it, stop everything that uses the store and copy it over store.db.
If a stack was deployed after the backup, plan warns, and you can only reclaim
resources that already exist.`,
	run: (*session).stateBackup,
}

func (s *session) stateBackup(ctx context.Context) error {
	st, err := s.app.Store()
	if err != nil {
		return err
	}
	if s.app.StoreCopy() != nil { // this machine's copy cannot be restored as it is, and lies in a cache
		return fmt.Errorf("to back up a team store, export it: %s. To restore that, use state import and then store move",
			s.app.Line("state", "export", "--out", "FILE"))
	}
	path := s.arg(0)
	if path != "" {
		path, err = filepath.Abs(path)
		if err != nil {
			return err
		}
	}
	path, err = st.Backup(ctx, path, "manual")
	if err != nil {
		return err
	}
	info, err := os.Stat(path)
	if err != nil {
		return fmt.Errorf("check the backup: %w", err)
	}
	j := &copyJSON{Path: path, Bytes: info.Size(), Store: st.ID(), LeftOut: []string{"hash.key", "event files and emergency files"}}
	s.rep.result = j
	s.printf("copied the store to %s (%d bytes).", path, info.Size())
	if len(s.args) == 0 { // it lies beside hash.key
		s.printf("hash.key is not in it: keep a copy of that too.")
		return nil
	}
	return s.saveKey(ctx, j)
}

// saveKey writes the key beside a backup or an export, and keeps both out of git.
func (s *session) saveKey(ctx context.Context, j *copyJSON) (err error) {
	s.app.HideFromGit(ctx, j.Path)
	j.Key, err = s.app.Repair.SaveKey(ctx, j.Path)
	if j.Key != "" {
		s.app.HideFromGit(ctx, j.Key)
		s.printf("Saved hash.key as %s. Keep it private, and take it along to another machine.", j.Key)
	}
	return err
}

var stateExportCommand = spec{
	use:   "export",
	short: "Write the store as JSON",
	long: `Prints all records, tombstones, journals and locks as one JSON document. The
same state always produces the same bytes. Secrets appear only as keyed hashes.
Plans and events are omitted. With --out, the hash key is saved as FILE.key.`,
	flags:    "out",
	flagHelp: flagHelp{"out": "write to the new `FILE`, readable only by you"},
	run:      (*session).stateExport,
}

func (s *session) stateExport(ctx context.Context) error {
	st, err := s.app.Store()
	if err != nil {
		return err
	}
	export, bad, err := st.Export(ctx)
	if err != nil {
		return err
	}
	b, err := export.Encode()
	if err != nil {
		return err
	}
	if bad > 0 {
		s.fail(fmt.Errorf("%s could not be exported; see leftOut. Next: %s", words.Count(bad, "record"), s.app.Line("state", "check")))
	}
	content := escapeJSON(string(b))
	if s.opt.out == "" {
		s.rep.result = export
		s.rep.text = content
		return nil
	}
	out, err := filepath.Abs(s.opt.out)
	if err != nil {
		return err
	}
	if err := fileutil.Create(out, []byte(content)); err != nil {
		return fmt.Errorf("write export: %w", err)
	}
	j := &copyJSON{Path: out, Bytes: int64(len(content)), Store: export.Store, LeftOut: export.LeftOut}
	s.rep.result = j
	s.printf("exported %s to %s (%d bytes). Left out:", words.Count(len(export.Stacks), "stack"), out, len(content))
	for _, what := range export.LeftOut {
		s.printf("  %s", what)
	}
	return s.saveKey(ctx, j)
}

var stateImportCommand = spec{
	use:   "import FILE",
	short: "Fill a new or empty store from an export",
	long: `Checks the whole export, then imports it in one transaction. The store gets a
new ID and remembers the old one. It takes the hash key from FILE.key. Without
that key, every secret is treated as changed on the next deploy.`,
	writes: true,
	run:    (*session).stateImport,
}

func (s *session) stateImport(ctx context.Context) error {
	imported, err := s.app.Repair.ImportStore(ctx, s.arg(0))
	if err != nil {
		return err
	}
	j := importedJSON{imported, []string{s.app.Line("state", "check"), s.app.Line("status")}}
	s.rep.result = j
	location, _, err := s.app.StoreLocation()
	s.printf("imported %s with %s into %s", words.Count(len(j.Stacks), "stack"), words.Count(j.Records, "record"), location)
	s.printf("store ID %s; ancestor %s", j.Store, j.Ancestors[0])
	for _, stack := range j.Locked {
		s.printf("%s is still locked, as it was in the export. See: %s", stack, s.app.Line("lock", "show"))
	}
	for _, line := range j.Next {
		s.printf("next: %s", line)
	}
	return err
}
