package pipeline

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/support/command"
)

// jobWith returns a job of production that also has some variables, as NAME=VALUE.
func jobWith(assignments string) *Job {
	variables := map[string]string{environmentVariable: Production, "CI_PROJECT_URL": "https://gitlab.com/acme/shop", "CI_DEFAULT_BRANCH": "main"}
	for assignment := range strings.FieldsSeq(assignments) {
		name, value, _ := strings.Cut(assignment, "=")
		variables[name] = value
	}
	return CurrentJob(func(name string) string { return variables[name] })
}

func TestAJobSuggestsInputs(t *testing.T) {
	const (
		deploy   = "gh workflow run reclaim-deploy-production.yml"
		maintain = "gh workflow run reclaim-maintain-production.yml -f action="
		back     = maintain + "roll-back-release -f run="
		inBack   = "ACTION=roll-back-release RUN=e-1 WHY=slow"
	)
	for _, c := range []struct{ variables, text, want string }{
		{"", "next: reclaim deploy --plan ci.plan --yes --allow-delete 'Api/*',Jobs", "next: " + deploy + " -f 'delete=Api/*,Jobs'"},
		{"", "  reclaim plan . --move A=B --move C=D --out ci.plan  # if renamed", "  " + deploy + " -f 'move=A=B C=D'  # if renamed"},
		{"ONLY=Api SKIP_WAIT=true DELETE=Old", "reclaim deploy --allow-delete New", deploy + " -f skip-wait=true -f only=Api -f delete=New"},
		{"SKIP_WAIT=false", "Stale. Next: reclaim plan\nmore", "Stale. Next: " + deploy + "\nmore"},
		{"DELETE=Old", "reclaim rollback e-2 Prod --release", back + "e-2"},
		{inBack, "reclaim rollback e-2 --release", back + "e-2 -f why=slow"},
		{inBack, "reclaim rollback e-2 --release --take-lock e-3", back + "e-1 -f why=slow -f take-lock=true"},
		{inBack, "reclaim deploy --finish e-2 --take-lock e-2", maintain + "finish -f run=e-2"},
		{"", "reclaim recover Api --take-lock e-2", maintain + "take-lock -f stack=Api -f run=e-2"},
		{"", "reclaim destroy Api --allow-delete '*'", maintain + "destroy -f stack=Api -f 'delete=*'"},
		{"GITLAB_CI=true", "reclaim deploy --move 'A&=B'",
			"https://gitlab.com/acme/shop/-/pipelines/new?ref=main&var[MOVE]=A%26%3DB&var[INPUTS_FOR]=production"},
		{"GITLAB_CI=true", "reclaim rollback e-2", "start the job reclaim-maintain-production with ACTION=roll-back-release RUN=e-2"},

		// No inputs do the same, or this is no suggestion, or no generated workflow runs.
		{"", "reclaim destroy Api --only Jobs", ""},
		{"", "reclaim destroy Api Data", ""},
		{"", "reclaim rollback e-2 --undo-updates=false", ""},
		{"", "reclaim deploy --parameters Size=2", ""},
		{"", "reclaim deploy --take-lock e-2", ""},
		{"", "To see it: reclaim plan Api, and then deploy", ""},
		{"", "### reclaim deploy: Api", ""},
		{environmentVariable + "=", "reclaim deploy", ""},
	} {
		if c.want == "" {
			c.want = c.text
		}
		if got := jobWith(c.variables).Rewrite(c.text); got != c.want {
			t.Errorf("%s with %s:\n got %s\nwant %s", c.text, c.variables, got, c.want)
		}
	}
}

func TestThePlanJobHasTheFlagsOfTheDeployJob(t *testing.T) {
	const always = "--yes --all-or-nothing --allow-revisions"
	for variables, want := range map[string]string{
		"DELETE=A,B END_HOLD=e-1 ONLY=C":  always + " --allow-delete A --allow-delete B --end-hold e-1",
		"AFTER_STACKS=Dev":                always + " --promote-from Dev",
		"AFTER_STACKS=Dev SKIP_WAIT=true": always,
	} {
		if got := command.Shell(jobWith(variables).ApprovalFlags()...); got != want {
			t.Errorf("%s: got %s", variables, got)
		}
	}
}

func TestTheWorkflowsHaveEverySuggestedInput(t *testing.T) {
	for action, names := range inputsOfAction {
		file := "github-maintain.yml"
		if action == "" {
			file = "github-deploy.yml"
		}
		gitHub, gitLab := selectLines(file, []string{"after"}), selectLines("gitlab-deploy.yml", []string{"after"})
		for name := range strings.FieldsSeq(names) {
			variable := variableOf(name)
			if !strings.Contains(gitHub, variable+": ${{ inputs."+name+" }}") || !strings.Contains(gitLab, "$"+variable) {
				t.Errorf("a workflow does not read %s", name)
			}
			_, cleared, _ := strings.Cut(gitLab, "unset ONLY")
			cleared, _, _ = strings.Cut(cleared, "\n")
			if action == "" && !slices.Contains(strings.Fields("SKIP_WAIT ONLY"+cleared), variable) {
				t.Errorf("%s reaches the other environments in spite of INPUTS_FOR", variable)
			}
		}
	}
}
