//go:build cdkhandlers

package cdkhandlers

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/awssim"
)

// A runtime says how to start the handlers of one language.
type runtime struct{ program, extension string }

var (
	node   = runtime{"node", ".js"}
	python = runtime{"python3", ".py"}
)

// A handler is the code of a Lambda function.
type handler struct {
	runtime
	folder string
	entry  string // MODULE.FUNCTION
}

// handlersOf returns the handler of each custom resource type in an assembly.
func handlersOf(t *testing.T, assembly string) map[string]handler {
	handlers := map[string]handler{}
	for _, file := range must(filepath.Glob(filepath.Join(assembly, "*.template.json"))) {
		resources := must(value.ParseJSON(must(os.ReadFile(file)))).Get("Resources").Fields()
		for _, r := range resources {
			if token := r.Get("Properties").Get(resource.ServiceToken); token.IsSet() {
				function := resources[token.Get("Fn::GetAtt").Items()[0].Reveal()]
				handlers[r.Fields().Text("Type")] = codeOf(t, assembly, function.Get("Properties").Fields())
			}
		}
	}
	return handlers
}

func codeOf(t *testing.T, assembly string, function value.Map) handler {
	language := node
	if strings.HasPrefix(function.Text("Runtime"), "python") {
		language = python
	}
	code := function["Code"].Fields()
	if source := code.Text("ZipFile"); source != "" {
		return inlineHandler(t, language, source)
	}
	asset := "asset." + strings.TrimSuffix(code.Text("S3Key"), ".zip")
	return handler{language, filepath.Join(assembly, asset), function.Text("Handler")}
}

func inlineHandler(t *testing.T, language runtime, source string) handler {
	h := handler{language, t.TempDir(), "index.handler"}
	check(t, os.WriteFile(filepath.Join(h.folder, "index"+h.extension), []byte(source), 0o600))
	return h
}

// invoke runs the handler in a new process, and returns its log.
func (h handler) invoke(endpoint, region string, r *awssim.CustomRequest) (string, error) {
	event := must(value.ParseJSON(must(json.Marshal(r)))).Fields()
	if r.RequestType == "Create" {
		event = event.Without(resource.PhysicalID)
	}
	if r.RequestType != "Update" {
		event = event.Without("OldResourceProperties")
	}
	cmd := exec.Command(h.program, "testdata/launch"+h.extension, h.folder, h.entry)
	cmd.Env = environment(endpoint, region)
	cmd.Stdin = bytes.NewReader(must(json.Marshal(value.OfMap(event).Plain())))
	log, err := cmd.CombinedOutput()
	return string(log), err
}

func TestALauncherRefusesOtherConnections(t *testing.T) {
	cloud := httptest.NewServer(http.NotFoundHandler())
	defer cloud.Close()
	other := httptest.NewServer(http.NotFoundHandler())
	defer other.Close()
	for language, source := range map[runtime]string{
		node:   "exports.handler = () => fetch(%q)",
		python: "import urllib.request\ndef handler(*_): urllib.request.urlopen(%q)",
	} {
		h := inlineHandler(t, language, fmt.Sprintf(source, other.URL))
		log, err := h.invoke(cloud.URL, homeRegion, &awssim.CustomRequest{})
		if err == nil || !strings.Contains(log, "the launcher refuses") {
			t.Errorf("%s: %v\n%s", language.program, err, log)
		}
	}
}
