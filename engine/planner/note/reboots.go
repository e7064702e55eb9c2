package note

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/planner/pass"
	"reclaim/engine/words"
)

// Reboots adds a note for each edit that may take effect only after a reboot. CloudFormation reboots an RDS instance
// after its parameter group has changed, but Reclaim leaves the time of that outage to the user.
func Reboots(d *pass.Draft) {
	p := d.Plan
	for i := range p.Items {
		it := &p.Items[i]
		writesInPlace := it.Action == action.Update || it.Action == action.Adopt || it.Action == action.Reclaim
		if !writesInPlace || it.Unread {
			continue
		}
		needsReboot := func(f diff.Field) bool { return f.Changes() && f.Path.Top() == d.SchemaOf(it.Type).NeedsReboot }
		if slices.ContainsFunc(it.Fields, needsReboot) {
			p.Note(words.NeedsReboot.With(it.ID))
		}
	}
}
