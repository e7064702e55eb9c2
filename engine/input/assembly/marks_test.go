package assembly

import (
	"path/filepath"
	"strings"
	"testing"

	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// markedApp writes an assembly in the CDK's order: stages first, and an inner stack before its outer stack. The app
// defines Z, X, X/In, Any, Y/B, Y/A and W/A. One of these stacks gets an error annotation.
func markedApp(t *testing.T, marked, annotation string) string {
	manifest := func(stages string, paths ...string) string {
		stacks := lists.Map(paths, func(path string) string {
			members := `STACK, 'properties': {'templateFile': 't.json'}`
			if path != "Any" {
				members += `, 'environment': 'aws://dev/r'`
			}
			if path == marked {
				members += `, 'metadata': {'/` + path + `': [{'type': 'aws:cdk:error', 'data': '` + annotation + `'}]}`
			}
			return `'` + path + `': {` + members + `}`
		})
		return `{'missing': [{'key': 'k', 'provider': 'ssm', 'props': {'account': 'dev'}}],
			'artifacts': {` + stages + strings.Join(stacks, ",") + `}}`
	}
	const stages = `'y': {'type': 'cdk:cloud-assembly', 'properties': {'directoryName': 'y'}},
		'w': {'type': 'cdk:cloud-assembly', 'properties': {'directoryName': 'w'}},`
	return folder(t, map[string]string{
		"t.json": `{}`, manifestName: manifest(stages, "Z", "X/In", "X", "Any"),
		"y/t.json": `{}`, "y/" + manifestName: manifest("", "Y/B", "Y/A"),
		"w/t.json": `{}`, "w/" + manifestName: manifest("", "W/A"),
	})
}

func TestOnlyStacksBeforeAMarkAreAllowed(t *testing.T) { // S52
	for name, c := range map[string]struct{ marked, stage, allowed string }{
		"no mark":                   {},
		"the first stack":           {marked: "Z"},
		"an outer stack":            {marked: "X", allowed: "Z"},
		"an inner stack":            {marked: "X/In", allowed: "Z"},
		"the first stage":           {marked: "Y/A", allowed: "Any X X/In Z Y/B"},
		"the last stage":            {marked: "W/A", allowed: "Any X X/In Z Y/A Y/B"},
		"an earlier stage's folder": {marked: "W/A", stage: "y", allowed: "Y/A Y/B"},
		"a later stage's folder":    {marked: "Y/A", stage: "w"},
	} {
		t.Run(name, func(t *testing.T) {
			a, err := Read(filepath.Join(markedApp(t, c.marked, "Reclaim found nothing for the lookup k"), c.stage))
			if err != nil {
				t.Fatal(err)
			}
			allowed := lists.Filter(a.Stacks, func(s *Stack) bool { return a.Check(s) == nil && s.CheckLookups("dev") == nil })
			if got := strings.Join(Paths(allowed), " "); got != c.allowed {
				t.Errorf("allowed %q, want %q", got, c.allowed)
			}
		})
	}
}

func TestTheMarkOfAnUnknownLookupStaysAnError(t *testing.T) {
	a, err := Read(markedApp(t, "Any", mark("other")))
	if err != nil {
		t.Fatal(err)
	}
	wantCode(t, a.Check(a.stackOf("Any")), words.AssemblyError)
}
