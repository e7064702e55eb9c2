package e2e

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/creack/pty"

	"reclaim/engine/enginetest/testtool"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
	"reclaim/ui/cli"
)

const promptingProfiles = `[profile keys]
aws_access_key_id = simulated
aws_secret_access_key = x
[profile admin]
source_profile = keys
role_arn = arn:aws:iam::123456789012:role/admin
mfa_serial = arn:aws:iam::123456789012:mfa/ops
[profile vault]
credential_process = sh vault.sh
[profile behind-vault]
source_profile = vault
role_arn = arn:aws:iam::123456789012:role/deploy
`

const vaultScript = `printf 'Passphrase: ' >&2
read -r answer </dev/tty
test "$answer" = sesame &&
  echo '{"Version": 1, "AccessKeyId": "simulated", "SecretAccessKey": "vault-secret"}'
`

// The code chooses the response to AssumeRole.
const (
	goodCode    = "100001"
	wrongCode   = "100002"
	briefCode   = "100003" // Its session lasts for briefSession.
	revokedCode = "100004" // The cloud rejects its keys.

	briefSession = 5 * time.Second
	mfaPrompt    = "MFA code for arn:aws:iam::123456789012:mfa/ops:"
)

// withPromptingProfiles puts an STS that checks MFA codes before the world's cloud, and returns the new variables.
func (w *world) withPromptingProfiles() map[string]string {
	var used sync.Map
	sts := httptest.NewServer(http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			return
		}
		form, err := url.ParseQuery(string(body))
		if err != nil || form.Get("Action") != "AssumeRole" {
			r.Body = io.NopCloser(bytes.NewReader(body))
			w.serve(rw, r)
			return
		}
		code := form.Get("TokenCode")
		_, wasUsed := used.LoadOrStore(code, true)
		if wasUsed && code != "" {
			w.t.Errorf("the code %s was sent twice", code)
		}
		switch code {
		case wrongCode:
			http.Error(rw, providertest.WrongMFACode, http.StatusForbidden)
		case briefCode:
			fmt.Fprint(rw, providertest.AssumedRole("simulated", "brief", time.Now().Add(briefSession)))
		case revokedCode:
			fmt.Fprint(rw, providertest.AssumedRole("EXPIRED", "revoked", time.Now().Add(time.Hour)))
		default:
			fmt.Fprint(rw, providertest.AssumedRole("simulated", "good", time.Now().Add(time.Hour)))
		}
	}))
	w.t.Cleanup(sts.Close)
	w.file("vault.sh", vaultScript)
	w.file("app.yaml", teamTemplate)
	variables := map[string]string{"AWS_CONFIG_FILE": w.file("config", promptingProfiles)}
	for _, service := range []string{"", "_SSO", "_SSO_OIDC", "_SIGNIN"} {
		variables["AWS_ENDPOINT_URL"+service] = sts.URL
	}
	for name, value := range variables {
		w.env = append(w.env, name+"="+value)
	}
	return variables
}

func (w *world) withTeamStore() {
	w.file("reclaim.yaml", "store: {url: 's3://team-store/app'}\n")
	w.exits(0, "store", "init", "--yes")
}

// awaitsAnswer waits until the screen ends with a question.
func (s *screen) awaitsAnswer(question string) {
	s.w.t.Helper()
	s.until("ends with "+question, s.text, func(text string) bool { return strings.HasSuffix(strings.TrimSpace(text), question) })
}

func (s *screen) entersCode(code string) {
	s.w.t.Helper()
	s.awaitsAnswer(mfaPrompt)
	s.command(code)
}

func TestOneMFACodeServesTheStoreAndTheStack(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.withPromptingProfiles()
	w.withTeamStore()
	const advice = "aws configure export-credentials --profile admin"
	wants(t, "without a terminal", w.exits(1, "plan", "app.yaml", "--profile", "admin").stderr, advice)
	s := w.terminal(400, 60)
	wants(t, "in CI", s.ask("CI=true reclaim plan app.yaml --profile admin"), advice)
	wants(t, "with --json", s.ask("reclaim plan app.yaml --profile admin --json"), advice)

	s.command("reclaim deploy app.yaml --profile admin")
	s.awaitsAnswer(mfaPrompt)
	s.press("1", "C-c")
	s.restored(130)

	s.command("reclaim deploy app.yaml --profile admin")
	s.entersCode("12")
	s.shows("six digits")
	s.entersCode(wrongCode)
	s.shows("AWS refused")
	s.entersCode(wrongCode)
	s.shows(wrongCode + "\nA code works only once")
	s.entersCode(goodCode)
	s.shows("type yes")
	s.command("yes")
	s.restored(0)
}

func TestADeployAsksForANewCodeWhenItsSessionEnds(t *testing.T) {
	t.Parallel()
	w := newSlowWorld(t)
	w.withPromptingProfiles()
	w.withTeamStore()
	s := w.terminal(100, 40)
	respond := w.stall("CreateRole")
	s.command("reclaim deploy app.yaml --profile admin --yes")
	s.entersCode(briefCode)
	const renewal = "needs a new code"
	s.until("reaches the create", s.text, func(text string) bool {
		return w.sent("CreateRole") == 1 || strings.Contains(text, renewal) // On a slow machine, the session ends earlier.
	})
	time.Sleep(briefSession)
	respond()
	s.shows(renewal)
	if text := s.text(); strings.Contains(text, "start Reclaim again") {
		t.Errorf("the warning asks for a needless restart:\n%s", text)
	}
	time.Sleep(time.Second) // Progress would draw over the prompt meanwhile.
	s.entersCode(goodCode)
	s.shows("deployed: 1 new resource")
	s.restored(0)
}

func TestTheUILendsItsTerminalToACredentialProcess(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	w.withPromptingProfiles()
	s := w.terminal(100, 30)
	s.command("reclaim app.yaml --profile behind-vault")
	s.awaitsAnswer("Passphrase:")
	s.key("C-c", "credential_process")
	s.press("r")
	s.awaitsAnswer("Passphrase:")
	s.command("sesame")
	s.shows("1 of 1 ticked")
	s.press("C-c")
	s.idle()
	if text := s.text(); strings.Contains(text, "vault-secret") {
		t.Errorf("the keys are on the screen:\n%s", text)
	}
	s.restored(0)
}

func TestTheUIAsksForANewCodeOnlyWhenAStackIsPlanned(t *testing.T) {
	t.Parallel()
	w := newSlowWorld(t)
	w.withPromptingProfiles()
	w.withTeamStore()
	w.exits(0, "deploy", "app.yaml", "--yes", "--scope", scope)
	w.file("app.yaml", teamTemplate+"      Description: changed\n")
	s := w.terminal(80, 30)
	s.command("reclaim --profile admin")
	s.entersCode(revokedCode)
	s.shows("Plan a stack (P)")
	s.press("P")
	s.entersCode(goodCode)
	s.shows("1 of 1 ticked")
	s.press("C-c")
	s.restored(0)
}

// The program runs in this process, so that the race detector sees the terminal change hands.
func TestPromptsShareTheTerminalWithTheProgram(t *testing.T) {
	testtool.Concurrent(t)
	type exchange struct{ shown, typed string }
	for line, dialogue := range map[string][]exchange{
		"deploy --profile admin":          {{mfaPrompt, goodCode + "\r"}, {"type yes", "yes\r"}},
		"deploy app.yaml --profile vault": {{"Passphrase", "sesame\r"}, {"type yes", "yes\r"}},
		"app.yaml --profile admin":        {{mfaPrompt, goodCode + "\r"}, {"ticked", "\x03"}},
		"app.yaml --profile vault":        {{"Passphrase", "sesame\r"}, {"ticked", "\x03"}},
	} {
		t.Run(line, func(t *testing.T) {
			w := newWorld(t).enter()
			t.Chdir(w.dir)
			t.Setenv("TERM", "xterm")
			for name, value := range w.withPromptingProfiles() {
				t.Setenv(name, value)
			}
			w.file("vault.sh", strings.Replace(vaultScript, " </dev/tty", "", 1)) // That would be the terminal of go test.
			if !strings.Contains(line, "app.yaml") {
				w.file("cdk.json", `{"app": "cp manifest.json app.yaml cdk.out"}`)
				w.file("manifest.json", `{"artifacts": {"Shop": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "app.yaml"}}}}`)
			}
			keyboard, shown, exit := w.startAtTerminal(strings.Fields(line))
			for _, step := range dialogue {
				if !eventually(func() bool { return strings.Contains(shown.String(), step.shown) }) {
					t.Fatalf("the terminal never shows %q:\n%q", step.shown, shown)
				}
				_, err := keyboard.WriteString(step.typed)
				must(t, err)
			}
			if code := <-exit; code != 0 {
				t.Errorf("exit %d:\n%q", code, shown)
			}
		})
	}
}

// startAtTerminal runs the program in this process, on a pseudo-terminal.
func (w *world) startAtTerminal(args []string) (keyboard *os.File, shown *output, exit <-chan int) {
	master, tty, err := pty.Open()
	must(w.t, err)
	w.t.Cleanup(func() { master.Close() })
	must(w.t, pty.Setsize(master, &pty.Winsize{Rows: 30, Cols: 100}))
	shown = &output{}
	go func() { _, _ = io.Copy(shown, master) }()
	a, _, _ := inDir(w.dir)
	a.Stdin, a.Stdout, a.Stderr = tty, tty, tty
	a.Terminal = cli.Terminal{In: true, Out: true, Err: true, Together: true, Width: 100}
	code := make(chan int, 1)
	go func() {
		defer tty.Close()
		ctx, cancel := context.WithTimeout(w.t.Context(), patience)
		defer cancel()
		code <- a.Run(ctx, args)
	}()
	return master, shown, code
}

// The UI's process outlives its run, so the process does not prove that the run continues.
func TestTheUIRecoversItsOwnDeployThatCouldNotReleaseItsLock(t *testing.T) {
	t.Parallel()
	w := newSlowWorld(t)
	w.file("app.yaml", teamTemplate)
	w.withTeamStore()
	s := w.terminal(120, 40)
	respond := w.stall("CreateRole")
	s.command("reclaim app.yaml")
	s.shows("1 of 1 ticked")
	s.confirms()
	w.until("the create is sent", func() bool { return w.sent("CreateRole") == 1 })
	w.sim.AddFault(awssim.Fault{Operation: "PutObject", Kind: awssim.Expired, Times: -1})
	respond()
	s.shows("store not writable", "R recover")
	w.sim.ClearFaults()
	wants(t, "the status in another terminal", w.run("status", "app").stdout, "--take-lock")
	s.key("R", "deploy died", "proposed each answer")
	s.confirms()
	s.shows("recovered: 1 of 1")
	w.wantsSent("CreateRole", 1)
	w.exits(0, "plan", "app.yaml", "--detailed-exitcode")
}
