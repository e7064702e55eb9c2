package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"reclaim/engine/deploy"
	"reclaim/engine/record"
	"reclaim/engine/recovery"
	"reclaim/ui/app"
	"reclaim/ui/text"
)

type orphanJSON struct {
	recovery.Orphan
	Stack string             `json:"stack"`
	Seen  *recovery.Sighting `json:"seen"` // null without --check
	Next  []string           `json:"next"`
}

type orphansJSON struct {
	Checked     bool         `json:"looked"`
	Orphans     []orphanJSON `json:"orphans"`
	Hidden      int          `json:"hidden"`    // left out by filters
	Confirmed   int          `json:"confirmed"` // deletes that --check found to be done
	Unconfirmed int          `json:"unconfirmed"`
	Next        []string     `json:"next"`
}

func (s *session) orphansCommand() *cobra.Command {
	var q app.OrphanQuery
	var check bool
	c := &cobra.Command{
		Use:   "orphans",
		Short: "List resources that no template manages any more",
		Long: `Lists, for all stacks: unfinished creates and deletes, old resources left by a
replacement or a destroy, resources that the template no longer names, and notes
of resources that you let go. Without --check it reads only the store.`,
		Args: unknownCommand,
		RunE: s.reads(func(ctx context.Context, _ []string) error {
			_, err := s.orphans(ctx, q, check)
			return err
		}),
	}
	f := c.Flags()
	orphanFileFlags(f, &q)
	s.parallelFlag(f)
	f.StringVar(&q.Stack, "stack", "", "only those of `STACK`")
	f.StringVar(&q.Type, "type", "", "only those of `TYPE`")
	f.StringVar(&q.Status, "status", "", "only those with `STATUS`: creating, retired, note, unnamed, ...")
	f.DurationVar(&q.Age, "age", 0, "only those unchanged for this `TIME`, such as 72h")
	f.BoolVar(&check, "check", false, "ask AWS whether each one still exists")
	c.AddCommand(s.resolveCommand())
	return c
}

func orphanFileFlags(f *pflag.FlagSet, q *app.OrphanQuery) {
	f.StringVar(&q.File, "file", "", "compare with the template `FILE` instead of the last plan")
	f.StringArrayVar(&q.Parameters, "parameters", nil, "`NAME=VALUE` or file://FILE, for --file")
}

func (s *session) orphans(ctx context.Context, q app.OrphanQuery, check bool) ([]text.Orphan, error) {
	if typ, _ := s.Types.Find(q.Type); typ != "" {
		q.Type = typ
	}
	switch known := orphanStatuses(); {
	case q.Status == statusNote, q.Status == string(recovery.OrphanTombstone):
		q.Status = string(recovery.OrphanTombstone)
	case q.Status != "" && !slices.Contains(known, q.Status):
		return nil, fmt.Errorf("--status %s: expected one of %s%s", q.Status, strings.Join(known, ", "), app.DidYouMean(q.Status, known))
	}
	list, err := s.app.Orphans(ctx, q)
	if err == nil && check {
		err = cmp.Or(s.checkOrphans(ctx, list), s.app.ConfirmDeletes(ctx, list))
	}
	if err != nil {
		return nil, err
	}
	s.reportOrphans(list, check)
	return list.Orphans, nil
}

func (s *session) reportOrphans(list *app.OrphanList, checked bool) {
	j := orphansJSON{Checked: checked, Orphans: []orphanJSON{}, Hidden: list.Hidden, Next: []string{},
		Confirmed: list.Confirmed, Unconfirmed: len(list.Unconfirmed)}
	for _, o := range list.Orphans {
		j.Orphans = append(j.Orphans, orphanJSON{o.Orphan, o.Stack.String(), o.Seen, orEmpty(o.Next)})
		if o.Seen != nil && o.Seen.State == recovery.SightUnknown {
			s.rep.problem(Problem{Exit: deploy.ExitError, ID: o.ID, Message: o.ID + ": " + o.Seen.Summary, shown: true})
		}
	}
	if !checked && len(list.Orphans) > 0 {
		j.Next = []string{s.app.Line(list.CheckArgs()...)}
	}
	if list.Stack.Name != "" {
		s.rep.stack = list.Stack.String()
	}
	s.rep.result, s.rep.text = j, s.page().Orphans(list.Orphans, list.Hidden, j.Next)
	if j.Confirmed > 0 {
		s.printf("Confirmed: %s gone.", text.Plural(j.Confirmed, "deleted resource is", "deleted resources are"))
	}
	if j.Unconfirmed > 0 {
		s.printf("%s deleted, to be confirmed by the next run or, once AWS has caught up, by: %s",
			text.Plural(j.Unconfirmed, "resource is", "resources are"), s.app.Line(list.CheckArgs()...))
	}
}

// statusNote is what users call recovery.OrphanTombstone.
const statusNote = "note"

func orphanStatuses() (out []string) {
	for _, kind := range recovery.OrphanKinds() {
		if kind == recovery.OrphanTombstone {
			kind = statusNote
		}
		out = append(out, string(kind))
	}
	for _, status := range []record.Status{record.Creating, record.Adopting, record.Acknowledged, record.Made,
		record.Updating, record.Retired} {
		out = append(out, string(status))
	}
	return out
}

const progressInterval = 5 * time.Second

func (s *session) checkOrphans(ctx context.Context, list *app.OrphanList) error {
	s.note("checking %s", text.Plural(len(list.Orphans), "orphan", "orphans"))
	last := time.Now()
	return s.app.CheckOrphans(ctx, list, func(done int) {
		if time.Since(last) >= progressInterval {
			s.note("checked %d of %d", done, len(list.Orphans))
			last = time.Now()
		}
	})
}
