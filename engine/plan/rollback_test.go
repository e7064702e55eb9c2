package plan

import (
	"testing"

	"reclaim/engine/model/action"
)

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

// S24
func TestWhichItemsOfARollbackLetOtherStacksGoBack(t *testing.T) {
	for name, c := range map[string]struct {
		action action.Kind
		marks  Marks
		want   bool
	}{
		"an update":                          {action.Update, Marks{}, false},
		"a blocked item":                     {action.Blocked, Marks{}, false},
		"a setting":                          {action.Update, Marks{IsSetting: true}, true},
		"an update that would lose data":     {action.Update, Marks{MayKeepData: true}, true},
		"a replacement that would lose data": {action.Replace, Marks{MayKeepData: true}, false},
		"a stream that is still read":        {action.Blocked, Marks{MayKeepStream: true}, true},
		"the replacement of a served route":  {action.Replace, Marks{RestoresRoute: true}, true},
		"the create of a served route":       {action.Create, Marks{RestoresRoute: true}, false},
	} {
		it := Item{Action: c.action, Marks: c.marks}
		if got := it.LetsOtherStacksGoBack(); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
