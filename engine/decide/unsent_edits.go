package decide

import (
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/value"
)

// unsentEdits returns the fields that get a new value although no call sends them. Recording such an edit would report
// it as deployed, and no later plan would show it again (S85). sent lists the params that the calls, or the rollout
// after them, write.
func (s *Subject) unsentEdits(fields []diff.Field, sent []string) (paths []value.Path) {
	for _, f := range fields {
		getsNewValue := f.Edited && !f.Desired.IsNil() && (f.Verdict == diff.Differs || f.Verdict == diff.Changed)
		if !getsNewValue || f.Immutable || f.AlreadySo {
			continue
		}
		//seed:unsent
		if s.Provider.Schema().NeedsCall(f.Path.Top()) && !slices.Contains(sent, f.Path.Top()) {
			paths = append(paths, f.Path)
		}
	}
	return paths
}
