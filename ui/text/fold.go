package text

import (
	"fmt"
	"strings"

	"reclaim/engine/recovery"
	"reclaim/ui/text/clean"
)

// foldFrom is how many like findings it takes to fold them.
const foldFrom = 4

// foldFindings groups similar findings by index. One that needs a decision stays alone, with its own evidence.
func foldFindings(list []recovery.Finding) (groups [][]int) {
	kind := func(i int) [3]string { return [3]string{list[i].Type, list[i].Row, string(list[i].Default)} }
	folds := func(i int) bool {
		f := &list[i]
		return f.Auto && f.Incomplete == "" && len(f.Candidates) <= 1 && len(f.Namesakes) == 0
	}
	like := map[[3]string][]int{}
	for i := range list {
		if folds(i) {
			like[kind(i)] = append(like[kind(i)], i)
		}
	}
	for i := range list {
		switch group := like[kind(i)]; {
		case !folds(i) || len(group) < foldFrom:
			groups = append(groups, []int{i})
		case group[0] == i:
			groups = append(groups, group)
		}
	}
	return groups
}

// likeFindings names the findings that the one above stands for.
func (w *page) likeFindings(list []recovery.Finding, rest []int) {
	if len(rest) == 0 {
		return
	}
	var ids []string
	for _, i := range rest {
		ids = append(ids, clean.Clean(list[i].ID))
	}
	w.para(0, bold, fmt.Sprintf("%d more have the same type and finding (--json has the evidence of each):", len(rest)))
	w.para(2, faint, strings.Join(ids, ", "))
}
