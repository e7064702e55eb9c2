package describe

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/recovery"
)

func TestEachAnswerHasItsOwnKey(t *testing.T) {
	for offered, want := range map[string]string{
		"adopt abandon look later":              "2 abandon 6 adopt 0 later",
		"delete abandon look later":             "2 abandon 3 delete 0 later",
		"later retry enter-id abandon":          "2 abandon 5 retry 8 enter-id 0 later",
		"reclaim replace reclaim abandon later": "1 reclaim 1 reclaim 2 abandon 4 replace 0 later",
		"wait continue later":                   "1 continue 9 wait 0 later",
	} {
		var f recovery.Finding
		for choice := range strings.FieldsSeq(offered) {
			f.Offered = append(f.Offered, recovery.Option{Choice: action.Kind(choice)})
		}
		var got []string
		for _, a := range Answers(&f) {
			got = append(got, fmt.Sprintf("%d %s", a.Key, a.Option.Choice))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%s: got %q, want %s", offered, got, want)
		}
	}
}

func TestEveryKindOfOrphanHasARow(t *testing.T) {
	for _, kind := range recovery.OrphanKinds() {
		if orphanRows[kind] == "" {
			t.Error(kind)
		}
	}
}

func TestARunDiedOnlyWhereThatIsProven(t *testing.T) {
	for _, alive := range []resource.Tri{resource.Yes, resource.No, resource.Perhaps, ""} {
		if got := Lock(&record.Lock{Verb: "deploy"}, alive); strings.Contains(got.Row+got.Full, "died") != (alive == resource.No) {
			t.Errorf("alive %q: %q", alive, got)
		}
	}
}
