package e2e

import (
	"os"
	"strings"
	"testing"
)

const needsParameters = `Parameters:
  Stage: {Type: String, AllowedValues: [dev, prod]}
  Key: {Type: String, NoEcho: true}
Resources:
  Page: {Type: Std::FS::File, Properties: {Path: ./page, Content: !Sub "${Stage} ${Key}"}}
`

func TestADeployAsksForParametersAndHidesSecrets(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.file("site.yaml", needsParameters)
	s := w.terminal(120, 60)
	s.command("reclaim deploy site.yaml --parameters Stage=dev")
	s.asks("Parameter Key", "")
	s.press("C-c")
	s.restored(130)

	s.command("reclaim deploy site.yaml")
	s.asks("Parameter Stage", "")
	s.command("test")
	s.asks("Parameter Stage", "prod")
	s.command("prod")
	s.asks("Parameter Key", "")
	s.command("swordfish")
	if text := s.shows("type yes"); strings.Contains(text, "swordfish") {
		t.Errorf("the secret is on the screen:\n%s", text)
	}
	s.command("yes")
	s.restored(0)
	if got, err := os.ReadFile(w.path("page")); string(got) != "prod swordfish" {
		t.Errorf("the page has %q: %v", got, err)
	}
}

func TestUnattendedDeploysAskForNoParameter(t *testing.T) {
	dir := t.TempDir()
	file := write(t, dir, "site.yaml", needsParameters)
	for flag, ci := range map[string]string{"--yes": "", "--json": "", "--plain": "true"} {
		code, _, asked := atTerminal(dir, ci, []string{"dev", "swordfish", "yes"}, "deploy", file, flag)
		if code != 1 || strings.Contains(asked, "Parameter Stage") {
			t.Errorf("%s, CI=%s: exit %d\n%s", flag, ci, code, asked)
		}
	}
}

func TestLineModeAsksForASavedPlansSecret(t *testing.T) {
	for why, c := range map[string]struct {
		typed string
		plans int
	}{
		"refresh, with a typo": {"1 1 1 sardine 1 swordfish 3 yes", 2},
		"deploy, with a typo":  {"1 1 3 sardine 3 swordfish yes", 1},
	} {
		dir := t.TempDir()
		_, planned, _ := person(t, dir, []string{"dev", "swordfish"}, "plan", write(t, dir, "site.yaml", needsParameters))
		wants(t, "the next command", planned, "Stage=dev", "Key=")
		_, out := byLines(t, dir, strings.Fields(c.typed)...)
		if !exists(dir+"/page") || strings.Contains(planned+out, "swordfish") || strings.Count(out, "Content") != c.plans {
			t.Errorf("%s: want a deploy, no secret and %d plans:\n%s%s", why, c.plans, planned, out)
		}
	}
}
