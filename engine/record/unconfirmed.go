package record

// WhyUnconfirmed marks the tombstone of a delete that the service acknowledged and no read has confirmed yet (S21).
const WhyUnconfirmed = "deleted, to be confirmed"

// Unconfirmed reports whether the tombstone only waits for a read that confirms its delete. It is no orphan.
func (t Tombstone) Unconfirmed() bool { return t.Why == WhyUnconfirmed }

// SplitTombstones separates orphans from unconfirmed deletes.
func SplitTombstones(all []Tombstone) (orphans, unconfirmed []Tombstone) {
	for _, t := range all {
		if t.Unconfirmed() {
			unconfirmed = append(unconfirmed, t)
		} else {
			orphans = append(orphans, t)
		}
	}
	return orphans, unconfirmed
}
