package recovery

import "reclaim/engine/record"

// Resolution is what can be done about an orphan.
type Resolution string

const (
	ToReclaim Resolution = "reclaim" // keep its object as the record's; a tombstone becomes a record again
	ToAbandon Resolution = "abandon" // let an unfinished create go; a tombstone stays
	ToDelete  Resolution = "delete"  // delete its object, and the record
	ToForget  Resolution = "forget"  // drop a tombstone whose object is gone
)

// Resolutions lists what can be done about an orphan. seen is nil before a check. Only deleting a record needs none: its plan checks by
// itself.
func (o *Orphan) Resolutions(seen *Sighting) []Resolution {
	if o.Tombstone != nil {
		return o.afterTombstone(seen)
	}
	var out []Resolution
	for _, to := range []Resolution{ToReclaim, ToAbandon} {
		if _, ok := o.Option(to, seen); ok {
			out = append(out, to)
		}
	}
	return append(out, ToDelete)
}

func (o *Orphan) afterTombstone(seen *Sighting) []Resolution {
	switch {
	case seen == nil:
		return nil
	case seen.State == SightFound:
		return []Resolution{ToReclaim, ToDelete}
	case seen.State == SightAbsent, seen.State == SightClaimed, seen.State == SightAnother:
		return []Resolution{ToForget}
	}
	return nil
}

// finding is the verdict of an unfinished create, nil without one.
func (o *Orphan) finding(seen *Sighting) *Finding {
	if seen == nil || o.Kind != OrphanUnfinished {
		return nil
	}
	return seen.Finding
}

// only returns the option for a choice if there is exactly one.
func (f *Finding) only(c record.Choice) (Option, bool) {
	var out Option
	n := 0
	for _, o := range f.Offered {
		if o.Choice == c {
			out, n = o, n+1
		}
	}
	return out, n == 1
}

// Option returns the finding's option for a resolution, if it offers one.
func (o *Orphan) Option(to Resolution, seen *Sighting) (Option, bool) {
	choice, ok := map[Resolution]record.Choice{ToReclaim: record.Reclaim, ToAbandon: record.Abandon}[to]
	f := o.finding(seen)
	if !ok || f == nil {
		return Option{}, false
	}
	return f.only(choice)
}

// Decision turns a resolution into a decision bound to the check's revision and facts (S17). The caller fills in Who and At.
func (o *Orphan) Decision(to Resolution, seen *Sighting) (record.Decision, bool) {
	opt, ok := o.Option(to, seen)
	if !ok {
		return record.Decision{}, false
	}
	f := seen.Finding
	return record.Decision{Stack: f.Stack, ID: f.ID, Gen: f.Gen, Rev: f.Rev, Facts: f.Facts, Verdict: string(f.Verdict), Choice: opt.Choice,
		Physical: opt.Physical, Entered: f.Entered, Looks: f.Looks}, true
}
