package awssim

import (
	"net/http"
	"net/url"
	"strings"
	"testing"
)

func TestStacksFollowCloudFormationsRules(t *testing.T) {
	_, at := newCloud(t, Config{})
	template := func(text string) string { return "&TemplateBody=" + url.QueryEscape(text) }
	with := func(v string) string {
		return template(`{"Resources": {"R": {"Type": "Custom::R", "Properties": {"V": ` + v + `}}}}`)
	}
	exporter := template(`{"Outputs": {"O": {"Value": {"Fn::Sub": "${!kept}"}, "Export": {"Name": "shared"}}}}`)
	for _, c := range []struct {
		why, action, body string
		status            int
		shows             string
	}{
		{"an export", "CreateStack", "StackName=a" + exporter, http.StatusOK, ""},
		{"an escaped variable", "ListExports", "", http.StatusOK, "${kept}"},
		{"a taken export", "CreateStack", "StackName=b" + exporter, http.StatusBadRequest, "shared"},
		{"a cycle", "CreateStack", "StackName=c" + with(`{"Ref": "R"}`), http.StatusBadRequest, "ValidationError"},
		{"no import", "CreateStack", "StackName=d" + with("1"), http.StatusOK, ""},
		{"a proposed import", "CreateChangeSet", "StackName=d&ChangeSetName=s" + with(`{"Fn::ImportValue": "shared"}`), http.StatusOK, ""},
		{"a change set imports nothing", "ListImports", "ExportName=shared", http.StatusBadRequest, "ValidationError"},
	} {
		status, answer := say(t, at, step{service: "cloudformation", ask: c.action, body: c.body})
		if status != c.status || !strings.Contains(answer, c.shows) {
			t.Errorf("%s: %d %s", c.why, status, answer)
		}
	}
}
