package past

import (
	"testing"

	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
)

// S24
func TestTheFirstUpdateShowsWhatAReleaseDisplaced(t *testing.T) {
	deployThatFound := func(earlier string) Plan {
		it := drafts.Update("Targets")
		it.Physical = "targets"
		it.Displaces = value.Map{"Path": value.Of(earlier)}
		return Plan{run: record.Run{Verb: record.VerbDeploy}, Stored: drafts.New(it).Plan}
	}
	refused := deployThatFound("/refused")
	refused.run.Refused = true
	lost := Plan{run: record.Run{Verb: record.VerbDeploy}}
	for name, c := range map[string]struct {
		plans Plans
		want  string
	}{
		"a retry finds the first try's value": {Plans{deployThatFound("/"), deployThatFound("/health")}, "/"},
		"a refused run sent nothing":          {Plans{refused, deployThatFound("/")}, "/"},
		"a lost plan may have sent anything":  {Plans{lost, deployThatFound("/health")}, ""},
	} {
		updates := NewWayBack("release", c.plans, nil).UpdatesOf(&record.Record{Type: fakes.Named.Type, Physical: "targets"})
		if got := DisplacedBy(updates).Text("Path"); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
