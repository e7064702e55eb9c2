package store

import (
	"bufio"
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// AddEvidence appends evidence. It is numbered separately from the journal.
func (s *Store) AddEvidence(ctx context.Context, e record.Evidence) error {
	if e.Stack.IsZero() {
		return errors.New("add evidence: it needs a stack")
	}
	err := s.writeUnlocked(&job{ctx: ctx, stack: e.Stack, f: func(t *tx) error { return t.addEvidence(e) }})
	if err == nil && s.team != nil {
		return s.team.checkManifest(ctx) // evidence that arrives after a move would be lost
	}
	return err
}

func (t *tx) addEvidence(e record.Evidence) (err error) {
	e.Seq, err = t.next(bucketEvidence)
	if err != nil {
		return err
	}
	key := numberedKey(e.Stack, e.Seq)
	if err := t.checkUnused(bucketEvidence, key); err != nil {
		return err
	}
	return t.put(bucketEvidence, key, e)
}

// importEvidence adds the evidence that the store lacks, so an import can be repeated after a crash or from another source.
func (s *Store) importEvidence(ctx context.Context, list []record.Evidence, source string) error {
	byStack := map[record.StackID][]record.Evidence{}
	for _, e := range list {
		if e.Stack.IsZero() {
			return errors.New("the evidence names no stack")
		}
		e.Source = source
		byStack[e.Stack] = append(byStack[e.Stack], e)
	}
	for id, list := range byStack {
		if err := s.commits.do(&job{ctx: ctx, stack: id, f: func(t *tx) error { return t.addNewEvidence(id, list) }}); err != nil {
			return err
		}
	}
	return nil
}

func (t *tx) addNewEvidence(id record.StackID, list []record.Evidence) error {
	known, err := t.Evidence(id)
	if err != nil {
		return err
	}
	for _, e := range list {
		if slices.ContainsFunc(known, func(k record.Evidence) bool { return sameEvidence(k, e) }) {
			continue
		}
		if err := t.addEvidence(e); err != nil {
			return err
		}
		known = append(known, e)
	}
	return nil
}

// sameEvidence reports whether two pieces of evidence tell of the same answer, wherever each was imported from.
func sameEvidence(a, b record.Evidence) bool {
	sameRecord := a.ID == b.ID && a.Gen == b.Gen
	sameRequest := a.Nonce == b.Nonce && a.RunID == b.RunID
	sameAnswer := a.At.Equal(b.At) && maps.Equal(a.Key, b.Key)
	return sameRecord && sameRequest && sameAnswer
}

// Evidence returns the stack's evidence, in the order it arrived.
func (v *view) Evidence(s record.StackID) ([]record.Evidence, error) {
	return list(v, bucketEvidence, s, "", 0, func(e *record.Evidence) record.StackID { return e.Stack })
}

// A CI system adds prefixes, mixes in other output and masks account IDs. So each piece of evidence is one base64 word.
const evidenceMark = "RECLAIM-EVIDENCE:"

var evidenceWord = regexp.MustCompile(evidenceMark + `([\w-]+)`)

type loggedEvidence struct {
	Store    string          `json:"store"`
	Evidence record.Evidence `json:"evidence"`
}

// logEvidence prints evidence, because a file would vanish with a CI runner. Evidence has no sensitive values.
func (s *Store) logEvidence(list []record.Evidence) {
	s.opts.Log("these results could not be stored. Save this log, and when the store is back, use the command state evidence --from LOG")
	for _, e := range list {
		b, _ := json.Marshal(loggedEvidence{s.id, e}) // Emergency has just encoded the same values
		s.opts.Log("%q %s%s", e.ID, evidenceMark, base64.RawURLEncoding.EncodeToString(b))
	}
}

// ImportLog stores the evidence that a run printed into its log, and returns it. Importing a log twice adds nothing.
// A runner can die while it prints, so a broken line is reported only after the others are stored.
func (s *Store) ImportLog(ctx context.Context, log io.Reader) (found []record.Evidence, err error) {
	ours := []string{s.id}
	if err := s.Read(ctx, func(v record.View) error { ours = append(ours, v.Ancestors()...); return nil }); err != nil {
		return nil, err
	}
	var broken error
	lines := bufio.NewScanner(log)
	lines.Buffer(nil, maxEmergencyFile)
	for n := 1; lines.Scan(); n++ {
		for _, word := range evidenceWord.FindAllSubmatch(lines.Bytes(), -1) {
			var e loggedEvidence
			b, err := base64.RawURLEncoding.AppendDecode(nil, word[1])
			if errors.Join(err, json.Unmarshal(b, &e)) != nil {
				broken = cmp.Or(broken, fmt.Errorf("line %d: the evidence is cut off or changed. Download the raw log", n))
				continue
			}
			if !slices.Contains(ours, e.Store) {
				return nil, fmt.Errorf("line %d: the evidence belongs to store %q, and this is %s. Specify that store with --store", n, e.Store, s.id)
			}
			found = append(found, e.Evidence)
		}
	}
	if err := lines.Err(); err != nil {
		return nil, err
	}
	if len(found) == 0 && broken == nil {
		return nil, fmt.Errorf("no line contains %s. A run prints such lines only when it cannot store a result", evidenceMark)
	}
	if broken != nil && len(found) > 0 {
		broken = fmt.Errorf("%w. Stored %s from other lines", broken, words.Plural(len(found), "result", "results"))
	}
	return found, cmp.Or(s.importEvidence(ctx, found, "job log"), broken)
}
