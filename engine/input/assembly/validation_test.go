package assembly

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func TestWhichStacksAValidationReportRefuses(t *testing.T) {
	const all = "Api Api/Edge Prod/Data"
	about := func(severity, construct string) string {
		return `'violations': [{'severity': '` + severity + `', 'violatingConstructs': [{'constructPath': '` + construct + `'}]}]`
	}
	const failure = `'conclusion': 'failure', `
	for name, c := range map[string]struct{ file, plugin, want string }{
		"error in a stack":           {reportName, failure + about("error", "Api/Queue"), "Api"},
		"error in an inner stack":    {reportName, failure + about("fatal", "Api/Edge/Queue"), "Api/Edge"},
		"error in a stage's stack":   {reportName, failure + about("error", "Prod/Data"), "Prod/Data"},
		"error on a stage":           {reportName, failure + about("error", "Prod"), all},
		"error on the app":           {reportName, failure + about("error", ""), all},
		"error without a construct":  {reportName, failure + `'violations': [{'severity': 'error'}]`, all},
		"crashed plugin":             {reportName, failure + `'metadata': {'error': 'out of memory'}`, all},
		"failure with only warnings": {reportName, failure + about("warning", "Api"), all},
		"warning on the app":         {reportName, `'conclusion': 'success', ` + about("warning", ""), ""},
		"legacy failure":             {legacyReportName, `'summary': {'status': 'failure'}`, all},
		"legacy success":             {legacyReportName, `'summary': {'status': 'success'}`, ""},
	} {
		t.Run(name, func(t *testing.T) {
			dir := folder(t, map[string]string{
				manifestName: `{'artifacts': {'Api': {STACK}, 'ApiEdge': {STACK, 'displayName': 'Api/Edge'},
					'prod': {'type': 'cdk:cloud-assembly', 'properties': {'directoryName': 'prod'}}}}`,
				"prod/" + manifestName: `{'artifacts': {'ProdData': {STACK, 'displayName': 'Prod/Data'}}}`,
				c.file:                 `{'pluginReports': [{` + c.plugin + `}]}`,
			})
			if got := refusedIn(t, dir); got != c.want {
				t.Errorf("refused %q, want %q", got, c.want)
			}
			if got := refusedIn(t, filepath.Join(dir, "prod")); (got != "") != strings.Contains(c.want, "Prod") {
				t.Errorf("the stage's own folder refuses %q", got)
			}
		})
	}
}

func refusedIn(t *testing.T, dir string) string {
	t.Helper()
	a, err := Read(dir)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(Paths(slices.DeleteFunc(a.Stacks, func(s *Stack) bool { return a.Check(s) == nil })), " ")
}
