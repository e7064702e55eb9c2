package scenarios

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/app/prepare"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/signin"
	"reclaim/providers/aws/session"
)

// The function takes two calls, and the custom resource needs a signed URL.
const signInTemplate = `Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]
  Worker:
    Type: AWS::Lambda::Function
    Properties:
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.handler
      Code: {ZipFile: pass}
      ReservedConcurrentExecutions: 3
  Seed: {Type: Custom::Seed, Properties: {ServiceToken: !GetAtt Worker.Arn}}
  Jobs: {Type: AWS::SQS::Queue, DependsOn: Seed}
`

// deploy plans and runs the template. It returns the error or the advice of a deploy that stops, and otherwise "".
func (w *signInWorld) deploy() string {
	change, err := rig.Plan(w.ctx, w.App, rig.Request{Target: w.WriteFile("shop.yaml", signInTemplate)})
	if err != nil {
		return err.Error()
	}
	time.Sleep(50 * time.Second) // The user reads the plan, so the shortest-lived keys expire as the run begins.
	result, err := rig.Apply(w.ctx, w.App, change, rig.Approved(change), prepare.Control{})
	switch {
	case err != nil:
		return err.Error()
	case result.Exit != deploy.ExitDone:
		return w.json(result)
	}
	return ""
}

// effects lists the changes that the cloud has made, apart from those of Reclaim's own bucket.
func (w *signInWorld) effects() string {
	var operations []string
	for _, r := range w.Cloud.Log() {
		if r.Changing && r.Executed && r.Service != "s3" {
			operations = append(operations, r.Operation)
		}
	}
	slices.Sort(operations)
	return strings.Join(operations, " ")
}

// Each source's keys expire at several points of a deploy. The deploy either equals an undisturbed one, or stops with a
// next step, after which another deploy makes it equal. The world checks that no code or refresh token is used twice.
func TestADeployOutlastsItsKeysOrSaysHowToContinue(t *testing.T) {
	testtool.Long(t)
	var want string
	var length time.Duration
	synctest.Test(t, func(t *testing.T) {
		w := newSignInWorld(t, "keys", renews, time.Hour)
		began := time.Now()
		w.want("the undisturbed deploy", w.deploy(), "")
		length = time.Since(began)
		want = w.effects()
	})
	played, stopped := 0, 0
	for _, profile := range []string{"sso", "login", "process", "role", "mfa", "role-after-mfa"} {
		for _, mode := range []renewalMode{renews, repeatsKeys, failsOnce, isDown, refuses, isSlow} {
			step := 23 * time.Second
			switch {
			case mode == isSlow && profile == "process": // The simulated clock stands still while a process runs.
				continue
			case mode == isSlow && profile == "mfa": // The user is away before each call in turn.
				step = transitTime
			}
			for life := 61 * time.Second; life < length+time.Minute; life += step {
				t.Run(fmt.Sprintf("%s/%s/%s", profile, mode, life), func(t *testing.T) {
					synctest.Test(t, func(t *testing.T) {
						w := newSignInWorld(t, profile, mode, life)
						played++
						if report := w.deploy(); report != "" {
							stopped++
							w.continueAfter(report)
						}
						w.want("the changes", w.effects(), want)
						if (mode == renews || mode == isSlow) && w.codesTyped() > 2 {
							t.Errorf("two sessions took %d codes", w.codesTyped())
						}
					})
				})
			}
		}
	}
	testtool.WantPlayed(t, "deploys", played, 150)
	testtool.WantPlayed(t, "stopped deploys", stopped, 30)
}

// continueAfter checks the report of a stopped deploy, and deploys again with keys that work.
func (w *signInWorld) continueAfter(report string) {
	if w.mode == renews || w.mode == failsOnce || w.mode == isSlow {
		w.Errorf("the deploy stopped although its keys could be renewed: %s", report)
	}
	w.wantText(report, "next: ")
	if strings.Contains(report, "process-secret") {
		w.Errorf("the report has a secret key: %s", report)
	}
	time.Sleep(time.Hour)
	w.App.Profile = "keys"
	w.want("the next deploy", w.deploy(), "")
}

func (w *signInWorld) connect(region string) *session.Session {
	s, err := session.Open(w.ctx, session.Config{Profile: w.App.Profile, Region: region, Transport: w})
	w.Must(err)
	return s
}

func TestParallelConnectionsSpendOneCodeOrRefreshToken(t *testing.T) {
	for _, profile := range []string{"sso", "login", "mfa", "role-after-mfa"} {
		synctest.Test(t, func(t *testing.T) {
			w := newSignInWorld(t, profile, renews, 30*time.Second)
			var connections sync.WaitGroup
			for _, region := range []string{"eu-west-1", "us-east-1", "ap-south-1"} {
				s := w.connect(region)
				connections.Go(func() {
					if _, err := s.Verify(w.ctx); err != nil {
						t.Errorf("%s in %s: %v", profile, region, err)
					}
				})
			}
			connections.Wait()
			w.want("the codes and tokens of "+profile, len(w.spent), "1")
		})
	}
}

func TestAFailedSignInNamesItsCauseAndTheNextStep(t *testing.T) {
	for _, c := range []struct {
		profile string
		mode    renewalMode
		ending  string
		codes   int
	}{
		{"sso", refuses, "credentials: your SSO session has ended; next: aws sso login --profile sso", 0},
		{"sso", isDown, "next: check your network, and try again", 0},
		{"login", isDown, "next: check your network, and try again", 0},
		{"mfa", refuses, "mfa_serial and your device's clock, and try again", 3},
		{"mfa", isSlow, "two minutes; next: try again, and enter an MFA code", 0},
	} {
		synctest.Test(t, func(t *testing.T) {
			w := newSignInWorld(t, c.profile, c.mode, -time.Second)
			for _, region := range []string{"eu-west-1", "us-east-1"} {
				_, err := w.connect(region).Verify(w.ctx)
				if err == nil || !strings.HasSuffix(err.Error(), c.ending) || w.codesTyped() != c.codes {
					t.Errorf("%s, %s: got %v after %d codes", c.profile, c.mode, err, w.codesTyped())
				}
			}
		})
	}
}

func TestOnlyWorkThatNeedsNewKeysAsksForACode(t *testing.T) {
	for _, profile := range []string{"mfa", "role-after-mfa"} {
		synctest.Test(t, func(t *testing.T) {
			w := newSignInWorld(t, profile, renews, 10*time.Minute)
			s := w.connect("eu-west-1")
			_, err := s.Verify(w.ctx)
			w.Must(err)
			w.Must(s.AwaitRenewal(w.ctx, time.Hour))
			time.Sleep(time.Hour)
			s.RenewBefore(w.ctx, time.Hour)
			_, err = s.Verify(signin.InBackground(w.ctx))
			w.wantText(fmt.Sprint(err), signin.ErrNeedsPrompt.Error())
			w.want("the codes after early renewals and a poll", w.codesTyped(), "1")
			_, err = s.Verify(w.ctx)
			w.Must(err)
			w.want("the codes after a call", w.codesTyped(), "2")
		})
	}
}

func TestAPromptWaitsForTheCommandsOwnQuestion(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newSignInWorld(t, "mfa", renews, time.Hour)
		answer, err := signin.From(w.ctx).Reserve(w.ctx)
		w.Must(err)
		time.AfterFunc(10*time.Minute, func() {
			w.want("the codes during the question", w.codesTyped(), "0")
			answer()
		})
		_, err = w.connect("eu-west-1").Verify(w.ctx)
		w.Must(err)
	})
}

func TestAWithdrawnPromptLeavesTheOldKeysInUse(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newSignInWorld(t, "mfa", isSlow, 10*time.Minute)
		s := w.connect("eu-west-1")
		_, err := s.Verify(w.ctx)
		w.Must(err)
		time.Sleep(time.Until(w.expiry) - 8*time.Second)
		time.AfterFunc(time.Second, signin.From(w.ctx).Withdraw)
		_, err = s.Verify(w.ctx)
		w.Must(err)
		time.Sleep(time.Until(w.expiry))
		_, err = s.Verify(w.ctx)
		w.wantText(fmt.Sprint(err), signin.ErrWithdrawn.Error())
	})
}
