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
	"regexp"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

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
				return nil, fmt.Errorf("line %d: the evidence belongs to store %q, and this is %s. Name that store with --store", n, e.Store, s.id)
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
