package stackinfo

import (
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
)

func TestWhichCommandRepeatsAStoredPlan(t *testing.T) {
	for why, c := range map[string]struct {
		edit func(*plan.Plan)
		want string
	}{
		"the file has the stack's name": {func(*plan.Plan) {}, "deploy /app/shop.yaml"},
		"it has another name":           {func(p *plan.Plan) { p.Stack.Name = "prod" }, "deploy /app/shop.yaml --stack prod"},
		"the shell has another region":  {func(p *plan.Plan) { p.Stack.Scope.Region = "us-east-1" }, "deploy /app/shop.yaml --region us-east-1"},
		"it was declared throwaway":     {func(p *plan.Plan) { p.Basis.Throwaway = true }, "deploy /app/shop.yaml --throwaway shop"},
		"it is of an earlier source":    {func(p *plan.Plan) { p.Basis.AsOf = "e-1" }, "deploy --as-of e-1"},
		"no reclaim.yaml here has its parameters": {func(p *plan.Plan) {
			p.Template.Listed = []string{"Size=2"}
			p.Template.Given = []string{"Stage=prod"}
		}, "deploy /app/shop.yaml --parameters Size=2 --parameters Stage=prod"},
		"samconfig.toml has its parameters": {func(p *plan.Plan) {
			p.Template.Listed = []string{"Size=2"}
			p.Template.ConfigEnv = "prod"
		}, "deploy /app/shop.yaml --stack shop --config-env prod"},
		"a CDK app runs again, for this stack alone": {func(p *plan.Plan) {
			p.Template.App = &plan.AppRef{Dir: "/app", Stack: "Prod/Shop", HasNeeds: true, Context: []string{"stage=prod"}}
		}, "deploy /app Prod/Shop --exclusively --context stage=prod"},
		"it takes over, selects and moves": {func(p *plan.Plan) {
			p.Items = []plan.Item{{ID: "Logs", Action: action.Adopt, Physical: "/shop"}}
			p.Selected = []string{"Logs"}
			p.Moves = []record.Move{{From: record.Address{ID: "A"}, To: record.Address{ID: "B"}}}
		}, "deploy /app/shop.yaml --take-over Logs=/shop --only Logs --move A=B"},
		"a destroy names the scope": {func(p *plan.Plan) { p.Verb = plan.VerbDestroy }, "destroy shop@1/eu-west-1"},
		"a rollback that only removes": {func(p *plan.Plan) {
			p.Verb = plan.VerbRollback
			p.RolledBackRun = "e-2"
		}, "rollback e-2 --undo-updates=false"},
		"a rollback to an earlier deploy": {func(p *plan.Plan) {
			p.Verb = plan.VerbRollback
			p.RolledBackRun = "e-2"
			p.Basis.AsOf = "e-1"
		}, "rollback e-2"},
	} {
		p := &plan.Plan{Stack: shop, Verb: plan.VerbDeploy, Template: plan.TemplateRef{Path: "/app/shop.yaml"}}
		c.edit(p)
		if got := strings.Join(ledgerOfShop(shopView{}).InvocationOf(p).Args(), " "); got != c.want {
			t.Errorf("%s: got %q, want %q", why, got, c.want)
		}
	}
}

func TestARetryDropsTheFlagsWhoseWorkIsDone(t *testing.T) {
	p := &plan.Plan{Schema: plan.FormatVersion, Stack: shop, Verb: plan.VerbDeploy}
	p.Template = plan.TemplateRef{Path: "shop.yaml", Reset: []string{"Size"}}
	p.NoRefresh = true // What it has not read may be why it failed, so no retry has that flag.

	p.Fingerprint, _ = plan.Fingerprint(p) // Encoding fails for the same reasons.
	stored, err := plan.Encode(p)
	if err != nil {
		t.Fatal(err)
	}
	ofApp := command.Invocation{Verb: command.Deploy, Targets: []string{"api", "data"}, Once: command.Once{Reset: []string{"data:Size"}}}
	none := command.Invocation{Once: command.Once{Moves: []string{"A=B", plan.MoveNone}}}
	for why, c := range map[string]struct {
		request              command.Invocation
		refused, cleanUpLeft bool
		pending              []record.StackID
		want                 string
	}{
		"the run has stored the reset":     {want: "shop.yaml"},
		"a refused run has stored nothing": {refused: true, want: "shop.yaml --reset-parameter Size"},
		"a rollback takes the reset back": {request: command.Invocation{Run: command.Run{OnFailure: command.Rollback}},
			want: "shop.yaml --on-failure rollback --reset-parameter Size"},
		"another stack may not have run":        {request: ofApp, want: "api data --reset-parameter data:Size"},
		"the release is unfinished":             {request: none, want: "shop.yaml --move A=B --move none"},
		"--move none would hide a later rename": {request: none, cleanUpLeft: true, want: "shop.yaml --move A=B"},
		"a stack that never started still needs --move none": {request: none, cleanUpLeft: true,
			pending: []record.StackID{{Name: "jobs"}}, want: "shop.yaml --move A=B --move none"},
	} {
		run := endedRun("e-1", record.VerbDeploy, deploy.ExitError)
		run.Refused = c.refused
		run.CleanUpLeft = c.cleanUpLeft
		run.Request = new(c.request.As(command.Deploy))
		run.Request.Region = shop.Scope.Region
		v := shopView{plan: stored}
		if got := strings.Join(ledgerOfShop(v).retryOf(v, &run, c.pending).Operands(), " "); got != c.want {
			t.Errorf("%s: got %q, want %q", why, got, c.want)
		}
	}
}

// S32
func TestOnlyASecretThatNothingElseGivesIsAskedFor(t *testing.T) {
	secret := value.Map{"Password": value.Of("hunter22").AsSensitive()}
	for why, c := range map[string]struct {
		basis record.Basis
		shell string // the value of every variable
		want  []string
	}{
		"a plain parameter keeps its value": {basis: record.Basis{Parameters: value.Map{"Size": value.Of("2")}}},
		"the store has only a hash":         {basis: record.Basis{Parameters: secret}, want: []string{"Password=…"}},
		"the store has it encrypted":        {basis: record.Basis{Parameters: secret, Encrypted: map[string][]byte{"Password": {1}}}},
		"the environment has it":            {basis: record.Basis{Parameters: secret}, shell: "hunter22"},
	} {
		si := ledgerOfShop(shopView{})
		si.Getenv = func(string) string { return c.shell }
		if got := si.SecretsToGive([]record.Run{{Verb: record.VerbDeploy, Basis: c.basis}}); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", why, got, c.want)
		}
	}
}
