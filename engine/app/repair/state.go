package repair

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/words"
)

// StoreCheck is the result of CheckStore.
type StoreCheck struct {
	Flaws           []record.Flaw
	Stacks, Records int
}

// CheckStore finds inconsistencies in the store and its plans. A store that is damaged or too new is a flaw, not an error.
func (rp *Repair) CheckStore(ctx context.Context) (StoreCheck, error) {
	st, err := rp.Store()
	unopened := func(f record.Flaw) (StoreCheck, error) { return StoreCheck{Flaws: []record.Flaw{f}}, nil }
	switch {
	case errors.Is(err, record.ErrNewer):
		return unopened(record.Flaw{Kind: record.FlawNewer, Text: err.Error(), Remedy: words.RemedyNewerVersion.With().String()})
	case errors.Is(err, record.ErrDamaged):
		return unopened(record.Flaw{Kind: record.FlawDamaged, Text: err.Error(), Remedy: words.RemedyRestore.With().String()})
	case err != nil:
		return StoreCheck{}, err
	}
	flaws, err := st.Check(ctx, rp.Types.Usable)
	if err != nil {
		return StoreCheck{}, err
	}
	for i := range flaws {
		for _, args := range flaws[i].Fixes {
			flaws[i].Next = append(flaws[i].Next, rp.Line(args...))
		}
	}
	return rp.Read(ctx, func(v record.View) (StoreCheck, error) {
		ids, err := v.Stacks()
		c := StoreCheck{Flaws: flaws, Stacks: len(ids)}
		for _, id := range ids {
			records, _, recordErr := v.Records(id)
			c.Records += len(records)
			c.Flaws = append(c.Flaws, planFlaws(v, id)...)
			err = cmp.Or(err, recordErr)
		}
		return c, err
	})
}

func planFlaws(v record.View, id record.StackID) []record.Flaw {
	f := record.Flaw{Kind: record.FlawPlan, Stack: id.String(), Remedy: words.RemedyPlanAgain.With().String()}
	switch p, err := plan.Last(v, id); {
	case err != nil:
		f.Text = words.LastPlanUnreadable.With(err).String()
	case p == nil || p.Stack == id:
		return nil
	default:
		f.Where = p.Fingerprint
		f.Text = words.LastPlanOfOther.With(p.Stack).String()
	}
	return []record.Flaw{f}
}

// ImportedStore describes a store after ImportStore.
type ImportedStore struct {
	Store     string   `json:"store"` // its new ID
	Ancestors []string `json:"ancestors"`
	Stacks    []string `json:"stacks"`
	Records   int      `json:"records"`
	Locked    []string `json:"held"`
}

// maxExportSize limits the files that ImportStore reads, so that a wrong file cannot exhaust the memory.
const maxExportSize = 1 << 30

// ImportStore fills an empty or new store from an export. It checks the whole file first.
func (rp *Repair) ImportStore(ctx context.Context, file string) (*ImportedStore, error) {
	b, err := fileutil.ReadAtMost(file, maxExportSize)
	if err != nil {
		return nil, fmt.Errorf("read export: %w", err)
	}
	if bytes.IndexByte(b, 0) >= 0 {
		return nil, words.ExportNotJSON.With(file)
	}
	export, err := record.DecodeExport(b)
	if err != nil {
		return nil, fmt.Errorf("import %s: %w. Nothing was changed", file, err)
	}
	keys, err := rp.keyOfExport(file, export)
	if err != nil {
		return nil, err
	}
	st, err := rp.CreateStore(true)
	if err != nil {
		return nil, err
	}
	if err := st.Import(ctx, export, keys); err != nil {
		return nil, fmt.Errorf("%w. Specify an empty or new store with --store", err)
	}
	return rp.Read(ctx, func(v record.View) (*ImportedStore, error) {
		ids, err := v.Stacks()
		out := &ImportedStore{Store: v.StoreID(), Ancestors: v.Ancestors(), Stacks: []string{}, Locked: []string{}}
		for _, id := range ids {
			records, _, recordErr := v.Records(id)
			_, locked, lockErr := v.Lock(id)
			out.Stacks = append(out.Stacks, id.String())
			out.Records += len(records)
			if locked {
				out.Locked = append(out.Locked, id.String())
			}
			err = cmp.Or(err, recordErr, lockErr)
		}
		return out, err
	})
}

// keySuffix is added to the path of a store export or backup to name its hash key file. The key is kept separate so that
// the export can be shared (S32).
const keySuffix = ".key"

// SaveKey writes the store's hash key beside an export or backup. It returns the key file's path, or "" if no key is
// available.
func (rp *Repair) SaveKey(ctx context.Context, beside string) (string, error) {
	st, err := rp.Store()
	if err != nil {
		return "", err
	}
	if c := rp.StoreCopy(); c != nil && c.Problem != "" { // the key is only in the bucket
		return "", nil
	}
	keys, err := st.ExportKeys(ctx)
	if keys == nil {
		return "", err
	}
	path := beside + keySuffix
	header := []byte(record.KeyFileHeader)
	if existing, err := os.ReadFile(path); err == nil && bytes.Equal(bytes.TrimPrefix(existing, header), keys) {
		return path, nil
	}
	if err := fileutil.Create(path, slices.Concat(header, keys)); err != nil {
		return "", fmt.Errorf("save the hash key: %w", err)
	}
	return path, nil
}

// keyOfExport reads the hash key file beside a store export. If that file is missing, it returns nil. It then warns if
// the export has hashed secrets and the destination is a local store without a key.
func (rp *Repair) keyOfExport(file string, export *record.Export) ([]byte, error) {
	keys, err := fileutil.ReadAtMost(file+keySuffix, maxExportSize)
	if !errors.Is(err, fs.ErrNotExist) {
		return keys, err
	}
	dir, _, err := rp.StoreLocation()
	_, statErr := os.Stat(filepath.Join(dir, "hash.key"))
	lacksKey := statErr != nil && !project.IsURL(dir)
	if lacksKey && slices.ContainsFunc(export.Stacks, hasSecrets) {
		rp.Tell(words.StoreKeyMissing.With(file, keySuffix, dir))
	}
	return nil, err
}

func hasSecrets(s record.StackExport) bool {
	return slices.ContainsFunc(s.Records, func(r record.Record) bool { return value.OfMap(r.Params).HasHash() })
}
