package text

import (
	"fmt"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/model/names"
	"reclaim/engine/redact"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

var standingTones = map[describe.Standing]tone{describe.ChangedOutside: bad, describe.NotCompared: warn, describe.NotFinished: warn,
	describe.AsDeployed: bold}

// Deployed lists a stack's resources, one line each, with those that need attention on top.
func (pg Page) Deployed(d *stackinfo.Deployed) string {
	d = redact.Apply(pg.Mask, d)
	w := pg.open()
	w.deployedHead(d)
	w.para(0, plain, words.Join(", ", words.Count(len(d.Resources), "resource"), describe.DeployedSummary(d)))
	for _, standing := range describe.Standings() {
		resources := lists.Where(d.Resources, func(r *stackinfo.Resource) bool { return describe.StandingOf(r) == standing })
		if len(resources) == 0 {
			continue
		}
		w.section(standingTones[standing], fmt.Sprint(standing.Title(), " ", len(resources)))
		for _, r := range resources {
			w.deployedRow(r, d.Names)
		}
	}
	w.sections(0, describe.OutputSection(d.Outputs))
	return w.String()
}

// deployedNameWidth fits most names. A longer one moves only its own row.
const deployedNameWidth = 40

func (w *page) deployedRow(r *stackinfo.Resource, table *names.Table) {
	about := words.Join(w.sign("  ", ", "), describe.Noun(r.Type), w.spoken(describe.DeployedRow(r, table)), describe.Unchecked(r).Full)
	w.line(plain, w.sign(describe.DeployedSign(r)+" "+fit(r.Name+" ", deployedNameWidth), r.Name+", "), about)
}

// Resources shows all that is known of some of a stack's resources.
func (pg Page) Resources(d *stackinfo.Deployed) string {
	d = redact.Apply(pg.Mask, d)
	w := pg.open()
	w.deployedHead(d)
	for i := range d.Resources {
		r := &d.Resources[i]
		w.blank()
		w.line(bold, r.Name, "  ", describe.Noun(r.Type))
		if standing := describe.StandingOf(r); standing != describe.AsDeployed {
			w.para(2, standingTones[standing], w.spoken(describe.DeployedRow(r, d.Names)))
		}
		w.sections(2, describe.DeployedSettings(r, d.Names, pg.All)...)
		w.sections(2, describe.DeployedUses(r, d.Names)...)
		w.sections(2, describe.DeployedHistory(r.History, words.Stamp)...)
	}
	return w.String()
}

func (w *page) deployedHead(d *stackinfo.Deployed) {
	source := "from the store; AWS was not read"
	if !d.CheckedAt.IsZero() {
		source = "compared with AWS"
	}
	w.line(bold, "resources  "+d.Stack.String(), "  ", source)
	w.notes(lists.Map(d.Notes, d.Names.In))
	for _, b := range d.Unreadable {
		w.para(0, bad, "unusable record "+b.Key+": "+b.Reason)
	}
}

func (w *page) sections(indent int, sections ...describe.Topic) {
	for _, s := range sections {
		if s.IsEmpty() {
			continue
		}
		title := bold
		if s.Warns {
			title = warn
		}
		w.blank()
		w.para(indent, title, w.spoken(s.Title))
		f := w.labelledLines(indent+2, s.LabelWidth(w.width()/2))
		for _, e := range s.Entries {
			if e.Text != "" {
				f.add(e.Label, w.spoken(e.Text))
				continue
			}
			w.para(f.indent, plain, e.Label)
		}
		w.details(detail{diff: s.Diff})
	}
}
