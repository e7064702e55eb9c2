package store

import (
	"errors"
	"net/url"
	"strconv"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

// The buckets, all at the top level.
const (
	bucketMeta       = "meta"       // see the meta constants
	bucketRecords    = "records"    // stack, ID, generation → Record
	bucketJournal    = "journal"    // stack, sequence → Step; the bucket's sequence is the highest number
	bucketPlans      = "plans"      // stack, number, fingerprint → plan, as it was given
	bucketPlanIndex  = "planIndex"  // fingerprint → key of its newest plan
	bucketDecisions  = "decisions"  // stack, ID, generation, revision, time → Decision
	bucketLocks      = "holds"      // stack → Lock
	bucketEpochs     = "epochs"     // stack → last epoch given; never removed (S33)
	bucketEvidence   = "evidence"   // stack, number → Evidence
	bucketTombstones = "tombstones" // stack, ID, generation, sequence → Tombstone
	bucketRuns       = "executions" // stack, ID → Run
	bucketSources    = "sources"    // stack, digest → Source.Packed
	bucketClaims     = "claims"     // claim → key in records (S3)
)

var buckets = []string{bucketMeta, bucketRecords, bucketJournal, bucketPlans, bucketPlanIndex, bucketDecisions,
	bucketLocks, bucketEpochs, bucketEvidence, bucketTombstones, bucketRuns, bucketSources, bucketClaims}

// Keys of the meta bucket.
const (
	metaSchema    = "schema"    // number
	metaID        = "id"        // text
	metaAncestors = "ancestors" // list of text
	metaCreated   = "created"   // time
	metaSeal      = "seal"      // seal
	metaCopyOf    = "copyOf"    // URL of the team store

	// Prefixes in the copy of a team store. No stack's key begins with '#'.
	metaPosition = "#position/" // + stack: position
	metaWaiting  = "#waiting/"  // see waitingPrefix

	// These follow a stack's key, and move with the stack.
	metaKeyID    = "keyId"    // see keyOf
	metaTransfer = "transfer" // ID of the transfer that brought the stack
)

// stackKey is the prefix of a stack's keys. Each part is escaped and ends in a slash, so no stack's prefix starts with another's.
func stackKey(s record.StackID) string {
	var b strings.Builder
	parts := [...]string{s.Name, s.Scope.Partition, s.Scope.Account, s.Scope.Region, s.Scope.Endpoint}
	b.Grow(len(parts) + len(s.Name) + len(s.Scope.Partition) + len(s.Scope.Account) + len(s.Scope.Region) + len(s.Scope.Endpoint))
	for _, part := range parts {
		b.WriteString(url.PathEscape(part))
		b.WriteByte('/')
	}
	return b.String()
}

var errNoStack = errors.New("the key names no stack")

// splitKey returns the stack that a key names, and the rest of the key.
func splitKey(key string) (s record.StackID, rest string, err error) {
	parts := strings.SplitN(key, "/", 6)
	if len(parts) != 6 {
		return s, "", errNoStack
	}
	for i := range parts[:5] {
		parts[i], err = url.PathUnescape(parts[i])
		if err != nil {
			return s, "", errNoStack
		}
	}
	s = record.StackID{Name: parts[0], Scope: resource.Scope{Partition: parts[1], Account: parts[2], Region: parts[3],
		Endpoint: parts[4]}}
	if !strings.HasPrefix(key, stackKey(s)) {
		return s, "", errNoStack
	}
	return s, parts[5], nil
}

func recordKey(s record.StackID, id string, gen int) string {
	return stackKey(s) + resourceKey(id, gen)
}

func numberedKey(s record.StackID, n uint64) string { return stackKey(s) + number(n) }

func tombstoneKey(t record.Tombstone) string {
	return recordKey(t.Stack, t.ID, t.Gen) + "/" + number(t.Seq)
}

func decisionKey(d record.Decision) string {
	return recordKey(d.Stack, d.ID, d.Gen) + "/" + number(d.Rev) + "/" + number(uint64(d.At.UnixNano()))
}

// resourceKey pads the generation to eight digits.
func resourceKey(id string, gen int) string {
	n := strconv.Itoa(gen)
	return url.PathEscape(id) + "/" + "00000000"[:max(0, 8-len(n))] + n
}

func runKey(s record.StackID, id string) string { return stackKey(s) + id }

// splitRecordKey is the reverse of recordKey.
func splitRecordKey(key string) (s record.StackID, id string, gen int, err error) {
	s, rest, err := splitKey(key)
	if err != nil {
		return s, "", 0, err
	}
	id, number, _ := strings.Cut(rest, "/")
	gen, genErr := strconv.Atoi(number)
	id, idErr := url.PathUnescape(id)
	if genErr != nil || idErr != nil || gen < 1 {
		return s, id, gen, errors.New("the key does not identify a generation of a resource")
	}
	return s, id, gen, nil
}

// number formats n so that keys sort numerically.
func number(n uint64) string {
	// This is fmt's %016x, which is too slow for the key of every step.
	var b [16]byte
	for i := range b {
		b[i] = "0123456789abcdef"[n>>(60-4*i)&15]
	}
	return string(b[:])
}

// splitPlanKey returns the stack and fingerprint in a key of the plans bucket.
func splitPlanKey(key string) (record.StackID, string, error) {
	s, rest, err := splitKey(key)
	if err != nil {
		return s, "", err
	}
	_, fingerprint, _ := strings.Cut(rest, "/")
	return s, fingerprint, nil
}

func byStackKey(a, b record.StackID) int { return strings.Compare(stackKey(a), stackKey(b)) }
