package e2e

import (
	"regexp"
	"testing"

	"reclaim/ui/cli"
)

func TestTheWarningAboutASecondStackStandsDirectlyAboveTheQuestion(t *testing.T) {
	w := newWorld(t).enter()
	t.Chdir(w.dir)
	w.file("reclaim.yaml", "stacks: {prod: {template: app.yaml}, test: {template: app.yaml}}")
	w.file("app.yaml", "Resources: {News: {Type: AWS::SNS::Topic}}")
	a, screen, _ := inDir(w.dir)
	a.Stderr = screen
	a.Terminal = cli.Terminal{In: true, Out: true, Err: true, Together: true, Width: 200}
	a.Run(t.Context(), []string{"deploy", "app.yaml", "--plain"})
	if !regexp.MustCompile(`app is a new stack.*\s+Deploy 1 `).MatchString(screen.String()) {
		t.Errorf("the question does not follow the warning:\n%s", screen)
	}
}
