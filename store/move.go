package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// move is the state of a move, kept in its source.
type move struct {
	ID    string `json:"id"`
	To    string `json:"to"`
	Stage string `json:"stage"`

	// Rest lists the keys of the stacks that a destination refused. All others have arrived. Empty means all stacks.
	Rest string `json:"rest,omitempty"`
	// Stuck is set while none of Rest is on its way, so they may go to another destination.
	Stuck bool `json:"stuck,omitempty"`
}

const (
	moveChecking = "checking" // no new run starts; the seal can still be lifted
	moveCopying  = "copying"  // the destination may have stacks, so the move can no longer be cancelled
	moveDone     = "done"
)

// Move moves all stacks to another store and seals the source. Running it again finishes an interrupted move.
// A new destination takes over the source's ID. One that exists gets it as an ancestor (S4, S57).
func Move(ctx context.Context, from, to Place, log Logf) (record.Transfer, error) {
	source, err := from.openSealed(log)
	if err != nil {
		return record.Transfer{}, err
	}
	defer source.Close()
	m := &mover{transfer: transfer{source: source, to: to, log: log}}
	if err := m.begin(ctx); err != nil {
		return record.Transfer{}, err
	}
	result, err := m.copy(ctx, m.origin)
	if err == nil {
		err = m.advance(ctx, moveDone)
	}
	if refused, ok := errors.AsType[*refusedError](err); ok { // the seal stays, or the stacks that arrived would be in use twice
		stuck := m.state
		stuck.Rest = strings.Join(refused.stacks, " ")
		stuck.Stuck = true
		err = m.set(ctx, stuck)
		if err == nil {
			return result, fmt.Errorf("%w. Someone deployed to %s during the move. All other stacks have arrived. "+
				"Run store move with a new prefix or folder for the rest", refused.error, to)
		}
	}
	if err != nil {
		return result, fmt.Errorf("%w. The move is unfinished and nothing is lost: run the same command again", err)
	}
	return result, nil
}

// mover is a transfer that also seals its source.
type mover struct {
	transfer
	state move // as this process last saw it
}

// begin seals the source and checks that every stack can move. If one cannot, it lifts the seal.
func (m *mover) begin(ctx context.Context) (err error) {
	m.origin, err = m.source.manifest(ctx)
	if err != nil {
		return err
	}
	m.keys, err = m.source.keys(ctx)
	if err != nil {
		return err
	}
	m.state = m.origin.Move
	m.id = m.origin.Move.ID
	m.only = strings.Fields(m.origin.Move.Rest)
	boundElsewhere := m.state.Stage == moveCopying && m.state.To != m.to.String()
	switch {
	case m.state.Stuck:
		return m.redirect(ctx)
	case m.origin.Filling != "", m.state.Stage == moveDone, boundElsewhere:
		return m.origin.admits(Options{}) // the seal's own refusal says what to do
	case m.state.Stage == moveCopying:
		return nil
	}
	if err := m.to.prepare(ctx, m.log); err != nil {
		return err
	}
	m.id = randomID()
	if err := m.advance(ctx, moveChecking); err != nil {
		return err
	}
	if err := m.check(ctx); err != nil {
		return errors.Join(fmt.Errorf("nothing was moved: %w", err), m.set(context.WithoutCancel(ctx), move{}))
	}
	return m.advance(ctx, moveCopying)
}

// redirect continues a stuck move to a destination that takes the remaining stacks.
func (m *mover) redirect(ctx context.Context) error {
	if err := m.to.prepare(ctx, m.log); err != nil {
		return err
	}
	if err := m.checkDestination(ctx); err != nil {
		return err
	}
	return m.advance(ctx, moveCopying)
}

func (m *mover) advance(ctx context.Context, stage string) error {
	return m.set(ctx, move{ID: m.id, To: m.to.String(), Stage: stage, Rest: m.state.Rest})
}

// set stores the move's next state, unless another process has changed it meanwhile.
func (m *mover) set(ctx context.Context, next move) error {
	err := m.source.editManifest(ctx, func(now *manifest) error {
		if now.Move != m.state && now.Move != next {
			return errors.New("another store move is running")
		}
		now.Move = next
		return nil
	})
	m.state = next
	return err
}

// check returns an error unless every stack of the source can move now.
func (m *mover) check(ctx context.Context) error {
	if err := m.source.checkUnlocked(ctx); err != nil {
		return err
	}
	if err := m.source.ImportEmergency(ctx); err != nil { // no later run looks into this folder
		return fmt.Errorf("%w. Run state check", err)
	}
	if err := m.source.eachStack(ctx, checkReadable); err != nil {
		return err
	}
	if files, err := m.source.UnknownRuns(ctx, record.StackID{}); err != nil {
		return err
	} else if len(files) > 0 {
		return words.OlderCopyMoved.With(strings.Join(files, ", "))
	}
	return m.checkDestination(ctx)
}

func (m *mover) checkDestination(ctx context.Context) error {
	dest, err := m.to.openSealed(m.log)
	if errors.Is(err, record.ErrNoStore) {
		return nil
	}
	if err != nil {
		return err
	}
	defer dest.Close()
	switch there, err := dest.manifest(ctx); {
	case err != nil:
		return err
	case there.Move.ID == m.id:
		return fmt.Errorf("the store is already at %s", m.to)
	case there.Move.Stage == moveDone && dest.team == nil:
		// The store is moving back to a folder that it once left. The sealed file there becomes a backup.
		return os.Rename(dest.path, dest.backupPath("moved"))
	case there.seal != seal{}:
		return fmt.Errorf("%s is sealed by another move. Choose a new prefix or folder", m.to)
	case there.Schema < schemaOf(migrations):
		return fmt.Errorf("%s: %w. Run reclaim store upgrade on it first", m.to, record.ErrOlder)
	}
	return dest.readSnapshot(ctx, func(into *view) error {
		return m.eachStack(ctx, func(from *view, id record.StackID) error { return checkMerge(from, into, id) })
	})
}

func checkReadable(v *view, id record.StackID) error {
	if _, err := v.rows(id); err != nil {
		return err
	}
	_, bad, err := v.Records(id)
	if len(bad) > 0 {
		return fmt.Errorf("%w: %s has unreadable records. Run state check", record.ErrDamaged, id)
	}
	return err
}

// checkMerge returns an error unless a stack can join a store that is in use.
func checkMerge(from, into *view, id record.StackID) error {
	if used, err := from.inUse(id); err != nil || !used {
		return err
	}
	if used, err := into.inUse(id); err != nil || used {
		return cmp.Or(err, fmt.Errorf("%w. Choose a new prefix or folder", stackExists(id)))
	}
	records, _, err := from.Records(id)
	for _, r := range records {
		if r.Uncertain() && !r.Refused() { // under another store's ID its tags would prove nothing
			return fmt.Errorf("%s of %s may or may not exist. Run recover first", r.ID, id)
		}
		if by, err := into.claimed(r.Claim); err != nil {
			return err
		} else if err := into.claimedBy(r.Claim, by); err != nil {
			return fmt.Errorf("%s of %s: %w. Remove one of the two records with state forget", r.ID, id, err)
		}
	}
	return err
}
