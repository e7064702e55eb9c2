package e2e

import (
	"os"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

func TestInlineHandlersRespondThroughTheirModulesOnMinistack(t *testing.T) {
	t.Parallel()
	testtool.Need(t, "node")
	testtool.Need(t, "aws")
	s := onMinistack(t, testtool.Ministack(t), "modules")
	template, err := os.ReadFile("../../../testdata/handler/modules.yaml")
	if err != nil {
		t.Fatal(err)
	}
	s.file("modules.yaml", string(template))
	const scope = "--scope=000000000000/us-east-1"
	deploy := func(exit int, text string) result {
		return s.exits(exit, "deploy", "modules.yaml", "--parameters", "Text="+text, "--yes", scope)
	}

	// The texts have more bytes than characters, which would show a wrong Content-Length.
	for _, step := range []struct{ request, text string }{{"Create", "payload-ä"}, {"Update", "payload-ö"}} {
		deploy(0, step.text)
		echoes := s.exits(0, "output", "modules", "Echoes").stdout
		if strings.Count(echoes, step.request+" "+step.text) != 3 {
			t.Errorf("after the %s, the handlers' attributes are %s", step.request, echoes)
		}
		s.exits(0, "plan", "modules.yaml", "--detailed-exitcode")
	}
	listed := s.exits(0, "orphans", "--check").stdout
	if !strings.Contains(listed, "Python") || !strings.Contains(listed, "Callback") {
		t.Errorf("the old default IDs are not listed:\n%s", listed)
	}
	if r := deploy(1, "invalid"); !strings.Contains(r.stdout+r.stderr, "text rejected") {
		t.Errorf("the handler's reason is missing:\n%s%s", r.stdout, r.stderr)
	}

	for _, function := range []string{"python", "async"} {
		log := s.startAs("aws", "logs", "filter-log-events", "--log-group-name", "/aws/lambda/"+function,
			"--endpoint-url", s.url).result().stdout
		leaks := strings.Contains(log, "payload") || strings.Contains(log, "X-Amz-")
		if leaks || !strings.Contains(log, "Sent the response") {
			t.Errorf("want a confirmation without the data or the URL in the log of %s:\n%s", function, log)
		}
	}

	s.exits(0, "destroy", "modules", "--yes", scope, "--allow-delete", "*",
		"--allow-data-loss", "Python", "--allow-data-loss", "Async", "--allow-data-loss", "Callback")
}
