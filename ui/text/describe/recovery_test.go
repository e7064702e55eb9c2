package describe

import (
	"strings"
	"testing"

	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/recovery"
)

func TestAnswersAreListedInTheOrderOfTheirPurposes(t *testing.T) {
	for offered, want := range map[string]string{
		"adopt abandon look later":              "abandon adopt later",
		"delete abandon look later":             "abandon delete later",
		"later retry enter-id abandon":          "retry abandon enter-id later",
		"reclaim replace reclaim abandon later": "reclaim reclaim replace abandon later",
		"wait continue later":                   "continue wait later",
	} {
		var f recovery.Finding
		for choice := range strings.FieldsSeq(offered) {
			f.Offered = append(f.Offered, recovery.Option{Choice: action.Kind(choice)})
		}
		var got []string
		for _, a := range Answers(&f) {
			got = append(got, string(a.Option.Choice))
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
