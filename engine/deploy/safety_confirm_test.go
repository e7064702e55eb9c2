package deploy

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

// tombstoneStore notes the changes of tombstones as sent calls. It has at most one claim.
type tombstoneStore struct {
	situationStore
	tx *tombstoneTx
}

type tombstoneTx struct {
	record.Tx
	s                 *situation
	claimant          *record.Record
	claimErr, dropErr error
}

func (s tombstoneStore) Read(_ context.Context, read func(record.View) error) error {
	return read(s.tx)
}

func (s tombstoneStore) Write(_ context.Context, _ record.Fence, write func(record.Tx) error) error {
	return write(s.tx)
}

func (tx *tombstoneTx) Claimant(string) (record.Record, bool, error) {
	if tx.claimant == nil {
		return record.Record{}, false, tx.claimErr
	}
	return *tx.claimant, true, nil
}

func (tx *tombstoneTx) DropTombstone(record.Tombstone, record.Step) error {
	if tx.dropErr == nil {
		tx.s.sent = append(tx.s.sent, "dropped")
	}
	return tx.dropErr
}

func (tx *tombstoneTx) PutTombstone(record.Tombstone, record.Step) error {
	tx.s.sent = append(tx.s.sent, "orphan")
	return nil
}

func ifTombstoneStore(tx tombstoneTx) premise {
	return ifSoFar(func(s *situation) {
		tx.s = s
		s.env.Store = tombstoneStore{tx: &tx}
	})
}

// S21
func TestTheTombstoneOfADeleteStaysUntilSomethingConfirmsIt(t *testing.T) {
	const stays = ""
	gone := ifReads(reading{fails: resource.NotFound})
	unreadable := ifReads(reading{fails: resource.AccessDenied})
	atOnce := safetyRule(t, func(s *situation) string {
		s.endAtAcknowledgement(s.ctx, s.record(), fakes.Now)
		return strings.Join(s.sent, ", ")
	}, ifRecorded("Orders"), ifTombstoneStore(tombstoneTx{}))
	atOnce("the object is gone", "dropped", gone)
	atOnce("the read fails", stays, unreadable)

	claimedBy := func(status record.Status) premise {
		return ifTombstoneStore(tombstoneTx{claimant: &record.Record{Status: status}})
	}
	unsupported := func(s *situation) { ofUnsupportedType(&s.stored[0]) }
	deletedEarlier := func(s *situation) *record.Tombstone {
		tombstone := s.tombstone(s.record(), record.WhyUnconfirmed, "")
		tombstone.At = fakes.Now.Add(-time.Hour)
		return tombstone
	}
	later := safetyRule(t, func(s *situation) string {
		s.atStart.Unconfirmed = []record.Tombstone{*deletedEarlier(s)}
		s.confirmDeletes(s.ctx)
		return strings.Join(s.sent, ", ")
	}, ifRecorded("Orders"), ifTombstoneStore(tombstoneTx{}))
	later("the object is gone", "dropped", gone)
	later("the object is still there", "dropped, orphan")
	later("another run has confirmed the delete", stays, ifTombstoneStore(tombstoneTx{dropErr: record.ErrConflict}))
	later("the read fails", stays, unreadable)
	later("a new object has the key", "dropped", claimedBy(record.Created))
	later("an unfinished create claims the key", stays, claimedBy(record.Creating))
	later("the claims cannot be read", stays, ifTombstoneStore(tombstoneTx{claimErr: errors.New("disk error")}))
	later("the run is stopping", stays, gone, ifDraining(whyInterrupted))
	later("the type is unsupported", stays, gone, unsupported)

	offered := safetyRule(t, func(s *situation) bool { return Confirmable(s.env.Cloud, deletedEarlier(s), fakes.Now) },
		ifRecorded("Orders"))
	offered("the visibility delay has passed", true)
	offered("the type is unsupported", false, unsupported)
}
