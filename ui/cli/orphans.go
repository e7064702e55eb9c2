package cli

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"reclaim/engine/app/repair"
	"reclaim/engine/app/stackinfo"
	"reclaim/engine/deploy"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/verdict"
	"reclaim/engine/recovery"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

var orphansCommand = spec{
	use:   "orphans",
	short: "List resources that no template manages any more",
	long: `Lists, for all stacks: unfinished creates and deletes, old resources left by a
replacement or a destroy, resources that are no longer in the template, and
tombstones. A tombstone marks a resource that Reclaim stopped managing and that
may still exist. Without --check, the command reads only the store.`,
	flags:       "stack type status age check file parameters parallel",
	flagHelp:    orphanFlagHelp,
	run:         (*session).orphans,
	subcommands: []spec{resolveCommand},
}

var orphanFlagHelp = flagHelp{
	"stack":           "only orphans of this `STACK` or stage",
	"parameters":      "`NAME=VALUE` or file://FILE, for --file",
	"allow-unguarded": deletesInUse,
}

type orphanJSON struct {
	recovery.Orphan
	Stack string                `json:"stack"`
	Seen  *recovery.OrphanCheck `json:"seen"` // null without --check
	Next  []string              `json:"next"`
}

type orphansJSON struct {
	Checked     bool         `json:"looked"`
	Orphans     []orphanJSON `json:"orphans"`
	Hidden      int          `json:"hidden"`    // left out by filters
	Confirmed   int          `json:"confirmed"` // deletes that --check found to be done
	Unconfirmed int          `json:"unconfirmed"`
	Next        []string     `json:"next"`
}

func (s *session) orphans(ctx context.Context) error {
	list, err := s.findOrphans(ctx, s.opt.Stack)
	if err == nil && s.opt.check {
		err = cmp.Or(s.checkOrphans(ctx, list), s.app.Repair.ConfirmDeletes(ctx, list), s.app.Repair.FindDuplicates(ctx, list))
	}
	if err != nil {
		return err
	}
	deploys, err := s.unendedDeploys(ctx, list)
	if err != nil {
		return err
	}
	s.reportOrphans(ctx, list, s.opt.check, deploys)
	return nil
}

// unendedDeploys returns the deploys that the text of a list shows. A filter keeps those that have a matching create.
func (s *session) unendedDeploys(ctx context.Context, list *repair.OrphanList) ([]stackinfo.AdvisedDeploy, error) {
	deploys, err := s.app.StackInfo.UnendedDeploys(ctx, list.Stack)
	return lists.Filter(deploys, func(d stackinfo.AdvisedDeploy) bool {
		isOwnCreate := func(o repair.Orphan) bool { return o.IsUnfinishedIn(d.Run.Stack) }
		passesFilter := !s.opt.orphans.HasFilter() || slices.ContainsFunc(list.Orphans, isOwnCreate)
		return passesFilter && slices.Contains(list.Stacks, d.Run.Stack)
	}), err
}

func (s *session) findOrphans(ctx context.Context, stack string) (*repair.OrphanList, error) {
	q := s.opt.orphans
	typ, _ := s.Types.Find(q.Type)
	q.Type = cmp.Or(typ, q.Type)
	q.Stack = stack
	q.Parameters = s.opt.Parameters
	if q.File == "" && len(q.Parameters) > 0 {
		s.note("--parameters has no effect without --file")
	}
	switch q.Status {
	case "":
	case statusTombstone:
		q.Status = string(recovery.OrphanTombstone)
	default:
		if err := oneOf("--status", q.Status, orphanStatuses()...); err != nil {
			return nil, err
		}
	}
	return s.app.Repair.Orphans(ctx, q)
}

func (s *session) reportOrphans(ctx context.Context, list *repair.OrphanList, checked bool, deploys []stackinfo.AdvisedDeploy) {
	j := orphansJSON{Checked: checked, Orphans: []orphanJSON{}, Hidden: list.Hidden, Next: []string{},
		Confirmed: list.Confirmed, Unconfirmed: len(list.Unconfirmed)}
	for _, o := range list.Orphans {
		j.Orphans = append(j.Orphans, orphanJSON{o.Orphan, o.Stack.String(), o.Seen, orEmpty(o.Next)})
		isUnknown := o.Seen != nil && o.Seen.State == verdict.Unknown
		if isUnknown && !o.IsOldDefaultID() { // Ordinary updates leave such IDs, and there is nothing to check.
			s.rep.shown(deploy.ExitError, o.ID, o.ID+": "+o.Seen.Summary)
		}
	}
	if !checked && len(list.Orphans) > 0 {
		j.Next = []string{s.app.Line(list.CheckArgs()...)}
	}
	if checked {
		j.Next = orEmpty(s.app.Repair.DeletesOfEmpty(list))
	}
	if list.Stack.Name != "" {
		s.rep.stack = list.Stack.String()
	}
	s.rep.result = j
	needsDecision := func(o repair.Orphan) bool { return !s.app.Repair.NeedsNoDecision(o) }
	saysNoOrphans := list.Hidden == 0 && !slices.ContainsFunc(list.Orphans, needsDecision)
	s.rep.text = s.orphansText(list, deploys, &j)
	if saysNoOrphans {
		for _, status := range s.app.Repair.StatusOfLeftReplacements(ctx, list.Stacks) {
			s.printf("%s", describe.LeftReplacement(status))
		}
	}
	s.reportRunningStacks(ctx, list)
	if j.Confirmed > 0 {
		s.printf("Confirmed: %s gone.", words.Plural(j.Confirmed, "deleted resource is", "deleted resources are"))
	}
	switch {
	case j.Unconfirmed > 0 && checked:
		s.printf("%s deleted, but not yet confirmed as gone. The next run checks again.",
			words.Plural(j.Unconfirmed, "resource is", "resources are"))
	case j.Unconfirmed > 0:
		s.printf("%s deleted. The next run checks that AWS has finished. To check without a run: %s",
			words.Plural(j.Unconfirmed, "resource is", "resources are"), s.app.Line(list.CheckArgs()...))
	}
}

// reportRunningStacks names the stacks whose records the list omits.
func (s *session) reportRunningStacks(ctx context.Context, list *repair.OrphanList) {
	var running []string
	for _, lock := range optional.Value(s.app.Locks(ctx, "")) {
		if slices.Contains(list.Stacks, lock.Stack) && lock.Alive == resource.Yes {
			running = append(running, lock.Stack.Name)
		}
	}
	if len(running) > 0 {
		s.printf("%s", describe.StillRunning(strings.Join(running, ", ")))
	}
}

// orphansText lists the orphans. Unless the user asks for a type, those that need no decision get one line for each type.
func (s *session) orphansText(list *repair.OrphanList, deploys []stackinfo.AdvisedDeploy, j *orphansJSON) string {
	isFolded := func(o repair.Orphan) bool { return s.opt.orphans.Type == "" && s.app.Repair.NeedsNoDecision(o) }
	folded := lists.Filter(list.Orphans, isFolded)
	listed := slices.DeleteFunc(list.Orphans, isFolded)
	cleared := lists.Filter(listed, repair.Orphan.Cleared)
	text := s.page().FoldedOrphans(folded, func(typ string) string { return s.app.Line(list.ArgsOfType(typ, j.Checked)...) })
	isAllFolded := len(folded) > 0 && len(listed)+len(deploys)+list.Hidden == 0
	if isAllFolded {
		return "No orphans need a decision.\n" + text
	}
	text += s.page().Orphans(slices.DeleteFunc(listed, repair.Orphan.Cleared), list.Hidden, j.Next, deploys...)
	return text + s.page().ClearedTombstones(cleared, len(cleared) == len(j.Orphans)+j.Hidden+j.Unconfirmed)
}

// statusTombstone is what users call recovery.OrphanTombstone.
const statusTombstone = "note"

// orphanStatuses lists what --status takes: the kinds of orphans, and the statuses of their records.
func orphanStatuses() (out []string) {
	for _, kind := range recovery.OrphanKinds() {
		if kind == recovery.OrphanTombstone {
			kind = statusTombstone
		}
		out = append(out, string(kind))
	}
	for _, status := range []record.Status{record.Creating, record.Adopting, record.Acknowledged, record.Created,
		record.Updating, record.Retired} {
		out = append(out, string(status))
	}
	return out
}

const progressInterval = 5 * time.Second

func (s *session) checkOrphans(ctx context.Context, list *repair.OrphanList) error {
	s.note("checking AWS")
	last := time.Now()
	return s.app.Repair.CheckOrphans(ctx, list, func(done int) {
		if time.Since(last) >= progressInterval {
			s.note("checked %d of %d", done, len(list.Orphans))
			last = time.Now()
		}
	})
}
