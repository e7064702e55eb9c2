package scenarios

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
)

// A badRelease is a release of the stack shop, which the command line rolls back.
type badRelease struct {
	rollbackWorld
	release  string // the bad run
	goodCode string // the hash of the first function's code before it
}

func withBadRelease(t *testing.T, test func(*badRelease)) {
	inRollbackWorld(t, func(w rollbackWorld) { test(&badRelease{rollbackWorld: w}) })
}

// inSequence is withBadRelease for a part of a test that must end before the rest starts.
func inSequence(t *testing.T, test func(*badRelease)) {
	synctest.Test(t, func(t *testing.T) { test(&badRelease{rollbackWorld: rollbackWorld{world{library.New(t)}}}) })
}

// api returns a role, and the function Api with some code. It has a variable with a value, which may refer to other resources.
func api(code, variable string) string {
	return fmt.Sprintf(`
  Role: {Type: AWS::IAM::Role, Properties: {RoleName: runner, AssumeRolePolicyDocument: {Statement: [
    {Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}}}
  Api: {Type: AWS::Lambda::Function, Properties: {FunctionName: api, Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.run,
    Code: {ZipFile: %s}, Environment: {Variables: {USES: %s}}}}`, code, variable)
}

// attempt runs a command with --yes, and returns its exit code and output.
func (w *badRelease) attempt(args ...string) (exit int, out string) {
	return w.try(0, slices.Concat(args, []string{"--yes", "--scope", "123456789012/eu-west-1"})...)
}

func (w *badRelease) exits(want int, args ...string) (out string) {
	w.Helper()
	exit, out := w.attempt(args...)
	if exit != want {
		w.Fatalf("exit %d, want %d:\n%s", exit, want, out)
	}
	return out
}

// deploys deploys a template, which may be only its resources.
func (w *badRelease) deploys(exit int, template string, flags ...string) (out string) {
	w.Helper()
	if strings.HasPrefix(template, "\n") {
		template = "Resources:" + template
	}
	return w.exits(exit, slices.Concat([]string{"deploy", w.WriteFile("shop.yaml", template)}, flags)...)
}

func (w *badRelease) deploysGood(template string, flags ...string) {
	w.Helper()
	w.deploys(deploy.ExitDone, template, flags...)
	if functions := w.Cloud.State().Functions; len(functions) > 0 {
		w.goodCode = functions[0].CodeSha256
	}
}

func (w *badRelease) deploysBad(template string, flags ...string) {
	w.Helper()
	w.release = startedRun.FindStringSubmatch(w.deploys(deploy.ExitDone, template, flags...))[1]
}

func (w *badRelease) releases(good, bad string, flags ...string) {
	w.Helper()
	w.deploysGood(good)
	w.deploysBad(bad, flags...)
}

var planHeading = regexp.MustCompile(`(?m)^plan ([0-9a-f]{12})  shop@`)

func (w *badRelease) rollsBack(exit int, flags ...string) (out string) {
	w.Helper()
	out = w.exits(exit, slices.Concat([]string{"rollback", w.release}, flags)...)
	if printed := planHeading.FindStringSubmatch(out); printed != nil {
		if exit, problem := w.try(0, "show", printed[1]); exit != deploy.ExitDone {
			w.Errorf("the stored plan cannot be read:\n%s", problem)
		}
	}
	return out
}

func (w *badRelease) hasGoodCode() bool { return w.Cloud.State().Functions[0].CodeSha256 == w.goodCode }

func (w *badRelease) wantGoodCode() {
	w.Helper()
	if !w.hasGoodCode() {
		w.Error("the earlier code is not live")
	}
}

// model returns a property of the only object of a type.
func (w *badRelease) model(typ, property string) string {
	return strings.Trim(w.json(w.objects(typ)[0].Model[property]), `"`)
}

func (w *badRelease) wantMessage(out string, want ...words.Message) {
	w.Helper()
	for _, m := range want {
		if !testtool.Says(out, m) {
			w.Errorf("%q is missing from:\n%s", m, out)
		}
	}
}

// wantNamedOnce checks that a rollback's result starts with the earlier code of Api being live, and then names a value in
// one line.
func (w *badRelease) wantNamedOnce(out, value string) {
	w.Helper()
	_, result, isLive := strings.Cut(out, words.EarlierCodeIsLive.With("Api").String())
	remarks := strings.Split(strings.NewReplacer("\nnote:", "\x00", "\ncaveat:", "\x00").Replace(result), "\x00")[1:]
	naming := slices.DeleteFunc(remarks, func(remark string) bool { return !strings.Contains(remark, value) })
	if !isLive || len(naming) != 1 {
		w.Errorf("the result must start with the live code, and name %s once:\n%s", value, out)
	}
}
