package store

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"reclaim/engine/model/record"
	"reclaim/store/bucket"
	"reclaim/store/teamlog"
)

const manifestName = "store.json"

// sealedSchema replaces the schema of a file that is moving. Only such a file has a seal to read.
const sealedSchema = 1000

// manifest identifies a store. A team store keeps it in store.json, a local one in its meta bucket.
type manifest struct {
	Format    int      `json:"reclaimStore"`
	Schema    int      `json:"schema"`
	ID        string   `json:"id"`
	Ancestors []string `json:"ancestors"`
	seal
}

// seal keeps runs out of a store that is the source or the unfinished destination of a transfer (S57).
type seal struct {
	Move    move   `json:"move,omitzero"`
	Filling string `json:"filling,omitempty"` // ID of the transfer that is filling this new store
}

func newManifest() manifest {
	return manifest{Format: teamlog.Format, Schema: schemaOf(migrations), ID: randomID(), Ancestors: []string{}}
}

// admits returns an error unless a store with this seal may be used with these options.
func (s seal) admits(o Options) error {
	switch {
	case o.transfer:
		return nil
	case s.Filling != "":
		return fmt.Errorf("%w: a store move or store restore into it has not finished. Run that command again", record.ErrLocked)
	case s.Move.Stage == moveDone:
		return fmt.Errorf("%w to %s. Specify that store with --store, RECLAIM_STORE, or store: in reclaim.yaml", record.ErrMoved, s.Move.To)
	case s.Move.Stuck && !o.ReadOnly:
		return fmt.Errorf("%w in part to %s. Run store move with a new prefix or folder for the rest", record.ErrMoved, s.Move.To)
	case s.Move.Stage != "" && !o.ReadOnly:
		return fmt.Errorf("%w in part. To finish, run store move to %s again", record.ErrMoved, s.Move.To)
	}
	return nil
}

func (v *view) seal() (s seal, err error) {
	_, err = v.read(bucketMeta, metaSeal, &s)
	return s, err
}

func (v *view) manifest() (m manifest, err error) {
	m = manifest{Schema: schemaOf(migrations), ID: v.StoreID(), Ancestors: emptyNotNil(v.Ancestors())}
	m.seal, err = v.seal()
	return m, err
}

func (t *tx) putManifest(m manifest) error {
	// A sealed file hides its schema, so one that an older version sealed was not migrated.
	err := errors.Join(addSources(t.tx), t.put(bucketMeta, metaID, m.ID), t.put(bucketMeta, metaAncestors, m.Ancestors))
	if m.seal == (seal{}) {
		return errors.Join(err, t.put(bucketMeta, metaSchema, schemaOf(migrations)), t.remove(bucketMeta, metaSeal))
	}
	return errors.Join(err, t.put(bucketMeta, metaSchema, sealedSchema), t.put(bucketMeta, metaSeal, m.seal))
}

func (s *Store) manifest(ctx context.Context) (m manifest, err error) {
	if s.team != nil {
		return s.team.manifest(ctx)
	}
	err = s.live.read(func(v *view) (err error) { m, err = v.manifest(); return err })
	return m, err
}

// editManifest changes the manifest atomically. edit may run more than once, also on its own result.
func (s *Store) editManifest(ctx context.Context, edit func(*manifest) error) error {
	if s.team != nil {
		return bucket.Update(ctx, s.team.bucket, manifestName, func(old []byte) ([]byte, error) {
			m, err := decodeManifest(old)
			if err == nil {
				err = edit(&m)
			}
			return m.encode(), err
		})
	}
	return s.commits.do(&job{ctx: ctx, f: func(t *tx) error {
		m, err := t.manifest()
		if err != nil {
			return err
		}
		return errors.Join(edit(&m), t.putManifest(m))
	}})
}

func (m manifest) encode() []byte {
	b, _ := json.MarshalIndent(m, "", "  ") // only strings and numbers
	return append(b, '\n')
}

func decodeManifest(b []byte) (m manifest, err error) {
	err = json.Unmarshal(b, &m)
	complete := m.Format >= 1 && m.Schema >= 1 && m.ID != ""
	switch {
	case m.Format > teamlog.Format || m.Schema > schemaOf(migrations):
		return m, fmt.Errorf("%w: it has format %d and schema %d. Update reclaim", record.ErrNewer, m.Format, m.Schema)
	case err != nil || !complete:
		return m, fmt.Errorf("%s: %w. Restore its previous version in the bucket", manifestName, teamlog.ErrCorrupt)
	}
	return m, nil
}
