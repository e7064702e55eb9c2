package past

import (
	"testing"

	"reclaim/engine/diff"
	"reclaim/engine/enginetest/drafts"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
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

// S24
func TestWhichValuesAreTheReleases(t *testing.T) {
	schema := new(*fakes.Named)
	schema.TagParam = "Tags"
	schema.Params = []resource.Field{{Name: "Note"}, {Name: "Tags"}, {Name: "Members", Shared: true}}
	written := func(path value.Path, before string) diff.Field {
		return diff.Field{Path: path, Verdict: diff.Differs, Desired: value.Of("new"), Observed: value.Of(before)}
	}
	for name, c := range map[string]struct {
		field diff.Field
		want  int
	}{
		"the release has written it": {written("Note", "old"), 1},
		"AWS showed it before":       {written("Note", "new"), 0},
		"it is a tag":                {written("Tags", "old"), 0},
		"others add to its list":     {written("Members", "old"), 0},
		"the type has no such param": {written("Hash", "old"), 0},
	} {
		it := drafts.Update("Targets")
		it.Physical = "targets"
		it.Fields = []diff.Field{c.field}
		plans := Plans{{run: record.Run{Verb: record.VerbDeploy}, Stored: drafts.New(it).Plan}}
		if got := NewWayBack("release", plans, nil).Released(&record.Record{Type: schema.Type, Physical: "targets"}, schema); len(got) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
