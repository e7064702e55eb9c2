package describe

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/aws/aws-sdk-go-v2/aws/arn"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/diff"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file words the list of a stack's deployed resources. Each resource is listed under its Standing:
//
//	CHANGED BY SOMEONE 2
//	≠ CatalogFirewall  security group  + in tcp 22 from EVERYONE (0.0.0.0/0)
//	AS DEPLOYED 69
//	= Covers           bucket          library-covers71886580-f0749a5a
//
// A resource's Drift is nil unless AWS was read.

// Standing sorts deployed resources by what they need. The most urgent comes first.
type Standing int

const (
	ChangedOutside Standing = iota // somebody changed or deleted it
	NotCompared                    // AWS was asked, and gave no usable answer
	NotFinished                    // a run left it half way, or replaced it and has not deleted it
	AsDeployed
)

// Standings lists all in that order.
func Standings() []Standing { return []Standing{ChangedOutside, NotCompared, NotFinished, AsDeployed} }

// Title heads the resources of a standing.
func (s Standing) Title() string {
	return [...]string{"CHANGED BY SOMEONE", "COULD NOT BE READ", "UNFINISHED", "AS DEPLOYED"}[s]
}

// StandingOf says how a resource stands.
func StandingOf(r *stackinfo.Resource) Standing {
	switch {
	case r.Drift != nil && r.Drift.Drifted():
		return ChangedOutside
	case r.Status != record.Created || r.Record.RolledBack:
		return NotFinished
	case r.Drift != nil && (r.Drift.State != verdict.DriftNone || HasUnreadDrift(r.Drift)):
		return NotCompared
	}
	return AsDeployed
}

// DeployedSign marks a resource's row. Only a read of AWS earns the equals sign.
func DeployedSign(r *stackinfo.Resource) string {
	if standing := StandingOf(r); standing != AsDeployed {
		return [...]string{"≠", "!", "?"}[standing]
	}
	if r.Drift == nil {
		return " "
	}
	return "="
}

// DeployedRow says what is wrong with a resource, or else what AWS calls it.
func DeployedRow(r *stackinfo.Resource, table *names.Table) string {
	switch StandingOf(r) {
	case ChangedOutside:
		return driftRow(r.Drift, table)
	case NotCompared:
		if r.Drift.State == verdict.DriftNone {
			return unreadRow(r.Drift)
		}
		return table.In(r.Drift.Detail)
	case NotFinished:
		return words.Join(": ", RecordStatus(r.Record), r.Physical)
	}
	if parsed, err := arn.Parse(r.Physical); err == nil {
		return parsed.Resource // the rest is the same for the whole stack
	}
	return r.Physical
}

// driftRow names what somebody has changed. Access that was opened matters more than the rest.
func driftRow(it *plan.DriftItem, table *names.Table) string {
	changes := append(DriftChanges(it.Fields), OutsideChanges(it.Fields, false)...)
	if opened := AccessRow(&plan.Item{Access: it.Access}, "", table.Of); opened != "" {
		if more := len(changes) - len(it.Access); more > 0 {
			return opened + ", and " + words.Count(more, "other change")
		}
		return opened
	}
	return cmp.Or(strings.Join(lists.Map(changes, func(c Change) string { return c.Row }), ", "), table.In(it.Detail))
}

// Uncompared stands for "updating" where nothing is being written.
const Uncompared = "to be compared"

// RecordStatus is a record's status, with what else is unusual about it.
func RecordStatus(r *record.Record) string {
	parts := []string{Status(r.Status)}
	if r.Uncompared() {
		parts[0] = Uncompared
	}
	if r.Origin == record.Presumed {
		parts = append(parts, Origin(r.Origin))
	}
	if r.RolledBack {
		parts = append(parts, "rolled back")
	}
	return strings.Join(parts, ", ")
}

// DriftChanges lists what somebody changed, from what was deployed to what is there now: the reverse of a plan.
func DriftChanges(fields []diff.Field) []Change {
	var changes []Change
	for _, c := range FieldChanges(fields) {
		changes = append(changes, reversed(*c.Field))
	}
	return changes
}

// reversed describes a field as a change from its recorded value to its value in AWS.
func reversed(f diff.Field) Change {
	f.Desired = shownRead(&f)
	f.Observed = f.Recorded
	f.Normalized = value.Value{}
	return ChangeOf(&f)
}

// hidden stands for a value that somebody else has set, and that may be a secret.
const hidden = "(hidden)"

// OutsideChanges lists what somebody set where the template says nothing. Unless reveal is set, it hides what may be a secret.
func OutsideChanges(fields []diff.Field, reveal bool) []Change {
	return lists.Map(plan.Outside(fields), func(f diff.Field) Change {
		f.Verdict = diff.Differs
		if !reveal && MayBeSecret(&f) {
			f.Observed = value.Of(cmp.Or(ObservedRule(&f), hidden))
		}
		return reversed(f)
	})
}

// DeployedSummary counts a stack's resources, and those that need attention.
func DeployedSummary(d *stackinfo.Deployed) string {
	counts := map[Standing]int{}
	for i := range d.Resources {
		counts[StandingOf(&d.Resources[i])]++
	}
	var parts []string
	for _, standing := range Standings() {
		if n := counts[standing]; n > 0 && standing != AsDeployed {
			parts = append(parts, fmt.Sprint(n, " ", strings.ToLower(standing.Title())))
		}
	}
	if len(parts) == 0 && !d.CheckedAt.IsZero() {
		return "no drift"
	}
	return strings.Join(parts, ", ")
}

// Unchecked counts the settings that a read of AWS could not compare: "1 field blocked, 2 unverified". Row has both
// counts too.
func Unchecked(resources ...*stackinfo.Resource) Text {
	var blocked, unverified int
	for _, r := range resources {
		if r.Drift != nil {
			blocked += len(BlockedFields(r.Drift.Fields))
			unverified += len(Unverified(r.Drift.Fields))
		}
	}
	return uncheckedCounts(blocked, unverified)
}

func uncheckedCounts(blocked, unverified int) Text {
	var counts []string
	if blocked > 0 {
		counts = append(counts, words.Count(blocked, "field")+" blocked")
	}
	if unverified > 0 {
		counts = append(counts, fmt.Sprint(unverified, " unverified"))
	}
	t := Text{Row: cmp.Or(counts...), Full: strings.Join(counts, ", ")}
	if len(counts) > 1 {
		t.Row = fmt.Sprintf("%d blocked, %d unverified", blocked, unverified)
	}
	return t
}
