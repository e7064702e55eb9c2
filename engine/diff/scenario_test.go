package diff_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/diff"
	"reclaim/engine/enginetest/fakes"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// A scenario is the life of one object of the type in scenario_schema_test.go. Each step returns a new scenario, so
// that several cases can share a beginning:
//
//	s := deployed(t, "Text: a").echoed()
//	s.when("the template is edited").declares("Text: b").wants("write Text")
//
// Params are the members of a YAML map, and are merged into the earlier params. A null removes a param, the string
// "later" is not known yet, and the template's "secret:x" is the secret x.
type scenario struct {
	t     *testing.T
	name  string
	in    diff.Input
	write diff.Write // the last write
}

// deployed returns an object that has the params of its template and its record. The record has no echo.
func deployed(t *testing.T, params string) scenario {
	in := diff.Input{Schema: schema, Sealer: fakes.Sealer(), Deployed: true, Stored: true,
		Observed: &resource.Observation{}}
	return scenario{t: t, in: in}.declares(params).recorded(params).reads(strings.ReplaceAll(params, "secret:", ""))
}

// found returns an object without a record.
func found(t *testing.T, params string) scenario {
	return deployed(t, "").declares(params).reads(params).with(func(in *diff.Input) { in.Deployed = false })
}

func parse(text string) value.Value {
	var parsed any
	if err := yaml.Unmarshal([]byte(text), &parsed); err != nil {
		panic(err)
	}
	return value.Of(parsed).Rewrite(func(v value.Value) value.Value {
		if secret, isSecret := strings.CutPrefix(v.Reveal(), "secret:"); isSecret {
			return value.Of(secret).AsSensitive()
		}
		if v.Reveal() == "later" {
			return value.Wait("Other.Arn")
		}
		return v
	})
}

func merged(params value.Map, changes string) value.Map {
	out := value.Map{}
	maps.Copy(out, params)
	maps.Copy(out, parse("{"+changes+"}").Fields())
	maps.DeleteFunc(out, func(_ string, v value.Value) bool { return v.IsNil() })
	return out
}

// when names a case in failure messages.
func (s scenario) when(name string) scenario {
	s.name = name
	return s
}

func (s scenario) with(change func(*diff.Input)) scenario {
	s.in.Observed = new(*s.in.Observed)
	change(&s.in)
	return s
}

func (s scenario) declares(params string) scenario {
	return s.with(func(in *diff.Input) { in.Desired = merged(in.Desired, params) })
}

func (s scenario) recorded(params string) scenario {
	return s.with(func(in *diff.Input) { in.Recorded = in.Sealer.SealMap(merged(in.Recorded, params)) })
}

// sending records an unfinished write.
func (s scenario) sending(params string) scenario {
	return s.with(func(in *diff.Input) { in.Sending = in.Sealer.SealMap(merged(in.Recorded, params)) })
}

func (s scenario) reads(params string) scenario {
	return s.with(func(in *diff.Input) { in.Observed.Params = merged(in.Observed.Params, params) })
}

// cannotRead adds a gap to the read.
func (s scenario) cannotRead(path value.Path, kind resource.GapKind) scenario {
	return s.with(func(in *diff.Input) {
		gaps := map[value.Path]resource.Gap{path: {Kind: kind}}
		maps.Copy(gaps, in.Observed.Gaps)
		in.Observed.Gaps = gaps
		in.Observed.Params = in.Observed.Params.Without(string(path))
	})
}

// echoed stores the present read as the read after the create.
func (s scenario) echoed() scenario {
	s.in.Echo = diff.FirstEcho(s.with(justCreated).in)
	return s
}

func (s scenario) ignoring(path value.Path) scenario {
	return s.with(func(in *diff.Input) { in.Managed = []resource.Managed{{Path: path, By: "reclaim.yaml"}} })
}

// accepted accepts the outside changes.
func (s scenario) accepted() scenario {
	for _, f := range s.fields() {
		s.in.Accepted = slices.Concat(s.in.Accepted, f.Marks)
	}
	return s
}

// writes deploys the template. The read afterwards differs from the read before in params.
func (s scenario) writes(params string, changes ...func(*diff.Write)) scenario {
	write := diff.Write{Input: s.in, Fields: s.fields()}
	s = s.reads(params)
	s.in.Observed.Gaps = nil
	write.After = new(*s.in.Observed)
	for _, change := range changes {
		change(&write)
	}
	s.write = write
	s.in.Recorded = s.in.Sealer.SealMap(s.in.Desired)
	s.in.Sending = nil
	s.in.Echo = write.Echo(s.in.Recorded)
	return s
}

func justCreated(in *diff.Input) { in.Own = diff.OwnsAll }

func justWritten(in *diff.Input) { in.Recent = true }

func withoutKey(in *diff.Input) { in.Sealer = value.Sealer{} }

func notAwaited(w *diff.Write) { w.After = nil }

func (s scenario) fields() []diff.Field { return diff.Compare(s.in).Fields }

// wants checks what a plan does with each field, or says about it. A match is not listed.
func (s scenario) wants(want string) scenario {
	s.t.Helper()
	var got []string
	for _, f := range s.fields() {
		if outcome := outcomeOf(f); outcome != "" {
			got = append(got, outcome+" "+string(f.Path))
		}
	}
	return s.equal(strings.Join(got, ", "), want)
}

func outcomeOf(f diff.Field) string {
	switch {
	case f.Replaces():
		return "replace"
	case f.Verdict == diff.Unknown:
		return "await"
	case f.Overwrites:
		return "overwrite"
	case f.Changes():
		return "write"
	case f.Outside:
		return "outside"
	case f.Verdict == diff.Match, f.By == diff.ByCloud:
		return ""
	}
	return string(f.Verdict)
}

// sends checks all params of an update.
func (s scenario) sends(params string) scenario {
	s.t.Helper()
	sent := diff.WithKept(s.in.Desired, s.in.Observed.Params, s.fields())
	return s.equal(fmt.Sprint(value.OfMap(sent).Plain()), fmt.Sprint(parse("{"+params+"}").Plain()))
}

// loses checks the paths at which the service has ignored the last write.
func (s scenario) loses(paths ...value.Path) scenario {
	s.t.Helper()
	return s.equal(fmt.Sprint(s.write.Unmoved(diff.Lost)), fmt.Sprint(paths))
}

// isStale checks the params whose read is from before the last write.
func (s scenario) isStale(params ...string) scenario {
	s.t.Helper()
	return s.equal(fmt.Sprint(diff.Compare(s.in).Late), fmt.Sprint(params))
}

// stores reports whether a saved plan or the record's echo would contain a string.
func (s scenario) stores(text string) bool {
	s.t.Helper()
	stored, err := json.Marshal([]any{s.fields(), s.in.Echo})
	if err != nil {
		s.t.Fatal(err)
	}
	return strings.Contains(string(stored), text)
}

func (s scenario) hides(text string) scenario {
	s.t.Helper()
	if s.stores(text) {
		s.t.Errorf("when %s: %q is stored", s.name, text)
	}
	return s
}

func (s scenario) shows(text string) scenario {
	s.t.Helper()
	if !s.stores(text) {
		s.t.Errorf("when %s: %q is hidden", s.name, text)
	}
	return s
}

func (s scenario) equal(got, want any) scenario {
	s.t.Helper()
	if got != want {
		s.t.Errorf("when %s: got %#v, want %#v", s.name, got, want)
	}
	return s
}
