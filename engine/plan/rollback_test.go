package plan

import "testing"

// S24
func TestWhichItemsOfARollbackPassASetting(t *testing.T) {
	setting := &Item{ID: "Jobs", Marks: Marks{IsSetting: true}}
	for name, c := range map[string]struct {
		item  Item
		other *Item
		want  bool
	}{
		"an update":                 {Item{}, setting, true},
		"a delete":                  {Item{Removal: true}, setting, false},
		"a step of that setting":    {Item{Serves: "Jobs"}, setting, false},
		"the other is no setting":   {Item{}, &Item{ID: "Jobs"}, false},
		"the plan lacks that other": {Item{}, nil, false},
	} {
		if got := c.item.Passes(c.other); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
