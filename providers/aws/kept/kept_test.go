package kept

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

func parse(t *testing.T, text string) value.Map {
	t.Helper()
	v, err := value.ParseJSON([]byte(text))
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return v.Fields()
}

// editOf returns the edit of an object that is as it was deployed.
func editOf(deployed, template value.Map) resource.Edit {
	change := resource.Change{Desired: template, Recorded: deployed, Acknowledged: deployed, Observed: &resource.Observation{Params: deployed}}
	return resource.Edit{Change: change, Template: template}
}

func tableWith(t *testing.T, names ...string) value.Map {
	t.Helper()
	each := func(format string) string {
		return strings.Join(lists.Map(names, func(name string) string { return fmt.Sprintf(format, name) }), ", ")
	}
	return parse(t, fmt.Sprintf(`{"AttributeDefinitions": [%s], "GlobalSecondaryIndexes": [%s], "Replicas": [{"Region": "eu-west-1", "GlobalSecondaryIndexes": [%s]}]}`,
		each(`{"AttributeName": "%s", "AttributeType": "S"}`),
		each(`{"IndexName": "%[1]s", "KeySchema": [{"AttributeName": "%[1]s"}], "ProvisionedThroughput": {"ReadCapacityUnits": 1}}`),
		each(`{"IndexName": "%s"}`)))
}

func withAt(params value.Map, path value.Path, v value.Value) value.Map {
	return value.OfMap(params).WithAt(path, v).Fields()
}

// S98
func TestATableKeepsADroppedIndexIfItCan(t *testing.T) {
	many := func(n int) []string { return strings.Fields("a b c d e f g h i j k l m n o p q r s t")[:n] }
	scaled := withAt(tableWith(t, "old"), indexes+"[0].ProvisionedThroughput.ReadCapacityUnits", value.Of(40))
	for name, c := range map[string]struct {
		change func(*resource.Edit)
		want   value.Map
	}{
		"a rename":                 {func(*resource.Edit) {}, tableWith(t, "new", "old")},
		"nothing is dropped":       {func(e *resource.Edit) { *e = editOf(e.Recorded, tableWith(t, "new", "old")) }, nil},
		"it is gone already":       {func(e *resource.Edit) { e.Observed.Params = tableWith(t) }, nil},
		"somebody else's index":    {func(e *resource.Edit) { e.Observed.Params = tableWith(t, "old", "theirs") }, tableWith(t, "new", "old")},
		"the last free place":      {func(e *resource.Edit) { *e = editOf(e.Recorded, tableWith(t, many(19)...)) }, tableWith(t, append(many(19), "old")...)},
		"no free place":            {func(e *resource.Edit) { *e = editOf(e.Recorded, tableWith(t, many(20)...)) }, nil},
		"another billing mode":     {func(e *resource.Edit) { e.Write = []string{billing} }, nil},
		"unknown replicas":         {func(e *resource.Edit) { e.Template = e.Template.With(replicas, value.Wait("Key")) }, nil},
		"a secret among the names": {func(e *resource.Edit) { e.Recorded = e.Recorded.With(indexes, e.Recorded[indexes].AsSensitive()) }, nil},
		"its key gets another type": {func(e *resource.Edit) {
			e.Template = withAt(e.Template, attributes+"[0]", value.OfMap(parse(t, `{"AttributeName": "old", "AttributeType": "N"}`)))
		}, nil},
		"auto scaling has raised it": {func(e *resource.Edit) { e.Observed.Params = scaled },
			withAt(tableWith(t, "new", "old"), indexes+"[1].ProvisionedThroughput.ReadCapacityUnits", value.Of(40))},
	} {
		e := editOf(tableWith(t, "old"), tableWith(t, "new"))
		c.change(&e)
		if got := joinIndexes(e); len(got) != len(c.want) || (len(got) > 0 && !value.Equal(value.OfMap(got), value.OfMap(c.want))) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func policyFor(t *testing.T, buckets ...string) value.Map {
	t.Helper()
	statements := lists.Map(buckets, func(bucket string) string {
		return fmt.Sprintf(`{"Effect": "Allow", "Action": "s3:GetObject", "Resource": %q}`, bucket)
	})
	return parse(t, `{"PolicyDocument": {"Statement": [`+strings.Join(statements, ", ")+`]}}`)
}

// S98
func TestAPolicyKeepsOnlyGrantsThatATemplateHas(t *testing.T) {
	for name, c := range map[string]struct {
		live, pending []string
		users         []string
		want          string
	}{
		"a swap":                        {live: []string{"old"}, want: "[new old]"},
		"revoked by hand":               {live: []string{}, want: "[]"},
		"added by hand":                 {live: []string{"old", "theirs"}, want: "[]"},
		"added by hand, and now copied": {live: []string{"old", "new"}, want: "[old new]"},
		"added by an unfinished write":  {live: []string{"old", "tried"}, pending: []string{"old", "tried"}, want: "[new old tried]"},
		"a user has it too":             {live: []string{"old"}, users: []string{"ana"}, want: "[]"},
	} {
		e := editOf(policyFor(t, "old"), policyFor(t, "new").With("Users", value.Of(c.users)))
		e.Observed.Params = policyFor(t, c.live...)
		e.Pending = policyFor(t, c.pending...)
		got := lists.Map(joinDocument(e)[document].AllAt("Statement.Resource"), value.Value.Reveal)
		if fmt.Sprint(got) != c.want {
			t.Errorf("%s: got %v, want %s", name, got, c.want)
		}
	}
}

func TestTheSizeOfADocumentIsThatOfItsCompactJSON(t *testing.T) {
	known := policyFor(t, "old", `"quoted"`)[document]
	text, err := json.Marshal(known)
	if err != nil || sizeOf(known) != len(text) {
		t.Errorf("got %d for %s, %v", sizeOf(known), text, err)
	}
	for _, hidden := range []value.Value{value.Wait("Bucket.Arn"), value.Of("a").AsSensitive()} {
		if got := sizeOf(known.WithAt("Statement[0].Resource", hidden)); got < len(text)+200 {
			t.Errorf("%v counts as %d characters", hidden, got-len(text))
		}
	}
}
