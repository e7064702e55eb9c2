package store

import (
	"errors"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/store/teamlog"
)

// Logs reach a copy in any order, so a resource's new owner can arrive before its old owner gives it up.
// The index has one of them, and the others wait under this prefix of the meta bucket.
func waitingPrefix(claim string) string { return metaWaiting + claim + "\x00" }

// claimants returns the keys of all records in the copy that have a claim, the indexed one first.
func (v *view) claimants(claim string) (keys []string, err error) {
	first, err := v.claimed(claim)
	if err != nil || first == "" {
		return nil, err
	}
	keys = []string{first}
	err = v.scan(bucketMeta, waitingPrefix(claim), "", func(key string, _ []byte) error {
		keys = append(keys, strings.TrimPrefix(key, waitingPrefix(claim)))
		return nil
	})
	return keys, err
}

// reindex updates the index of claims for a change that is about to be replayed.
func (t *tx) reindex(stack record.StackID, c teamlog.Change) error {
	if c.Table != bucketRecords {
		return nil
	}
	key := stackKey(stack) + c.Key
	old, _, _ := t.headAt(key) // unreadable records are reported where they are used
	var now record.Head
	if !c.Delete {
		now, _ = record.DecodeHead(string(c.Value))
	}
	if old.Claim == now.Claim {
		return nil
	}
	return errors.Join(t.unindex(old.Claim, key), t.index(now.Claim, key))
}

func (t *tx) index(claim, key string) error {
	switch first, err := t.claimed(claim); {
	case err != nil || claim == "" || first == key:
		return err
	case first == "":
		return t.put(bucketClaims, claim, key)
	}
	return t.put(bucketMeta, waitingPrefix(claim)+key, true)
}

func (t *tx) unindex(claim, key string) error {
	switch keys, err := t.claimants(claim); {
	case err != nil || len(keys) == 0:
		return err
	case keys[0] != key:
		return t.remove(bucketMeta, waitingPrefix(claim)+key)
	case len(keys) == 1:
		return t.remove(bucketClaims, claim)
	default:
		return errors.Join(t.put(bucketClaims, claim, keys[1]), t.remove(bucketMeta, waitingPrefix(claim)+keys[1]))
	}
}
