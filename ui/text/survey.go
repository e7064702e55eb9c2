package text

import (
	"strings"

	"reclaim/engine/plan"
	"reclaim/ui/text/clean"
)

// Survey shows what a rebuild would record. s has found something.
func (pg Page) Survey(s *plan.Survey) string {
	w := pg.open()
	w.labelled(0, 12, "stack", s.Stack.String(), bold)
	w.labelled(0, 12, "lost store", strings.Join(s.Stores, ", "), plain)
	if newest := s.Found[0]; !newest.CreatedAt.IsZero() {
		w.labelled(0, 12, "newest", newest.ID+", created "+Stamp(newest.CreatedAt), plain)
	}
	w.surveyed("Found by their tags:", s.Found)
	w.surveyed("No tags to find them by. Take over each one that is yours, or a deploy may create a second:", s.Untagged)
	w.surveyed("Not found. The next deploy creates them:", s.Missing)
	if len(s.Unnamed) > 0 {
		w.line()
		w.para(0, warn, "Tagged for this stack, but not matched to this template. They are left alone:")
		for _, arn := range s.Unnamed {
			w.para(2, plain, arn)
		}
	}
	w.line()
	w.para(0, warn, "If somebody still uses the old store, stop here: two stores would manage these resources.")
	return w.String()
}

func (p *page) surveyed(title string, list []plan.Surveyed) {
	if len(list) == 0 {
		return
	}
	var rows [][]string
	for _, s := range list {
		rows = append(rows, []string{clean.Clean(s.Type), clean.Clean(s.ID), clean.Clean(s.Physical)})
	}
	p.line()
	p.para(0, bold, title)
	p.table(2, rows)
}
