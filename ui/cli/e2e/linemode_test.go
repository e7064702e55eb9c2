package e2e

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"
	"unicode"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/providers"
	"reclaim/store"
)

// numberOf is the number of the line that begins with what, in the last numbered list of a text.
func numberOf(t *testing.T, text, what string) string {
	t.Helper()
	found := regexp.MustCompile(`(?m)^ *(\d+)\. `+regexp.QuoteMeta(what)).FindAllStringSubmatch(text, -1)
	if found == nil {
		t.Fatalf("no numbered line begins with %q:\n%s", what, text)
	}
	return found[len(found)-1][1]
}

// inWords fails on text that a screen reader cannot say: an escape sequence or a lone sign.
func inWords(t *testing.T, what, text string) {
	t.Helper()
	for l := range strings.SplitSeq(text, "\n") {
		for w := range strings.FieldsSeq(l) {
			if strings.IndexFunc(w, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }) < 0 {
				t.Errorf("%s: %q says nothing in words: %q", what, w, l)
			}
		}
		if strings.ContainsFunc(l, func(r rune) bool { return r < ' ' }) {
			t.Errorf("%s: a control character in %q", what, l)
		}
	}
}

// In a real terminal, line mode recovers by numbers and words, and redraws nothing.
func TestAKilledDeployIsRecoveredByLines(t *testing.T) {
	testtool.Concurrent(t)
	t.Parallel()
	w := newSlowWorld(t)
	s := w.terminal(200, 150)
	made, copied := w.crash()
	nonces, asked := w.nonces(), w.changes()
	s.command("reclaim --plain")
	text := s.shows("3 uncertain", "died", "q quits")
	s.command(numberOf(t, text, "stack checkout@"))
	text = s.shows("5. resources", "Number (b ")
	s.command(numberOf(t, text, "recover "))
	for n := range 3 {
		record := fmt.Sprintf("%d of 3. ", n+1)
		text = s.asks("Type one of the words", record)
		_, text, _ = strings.Cut(text, record)
		switch {
		case strings.HasPrefix(text, "CheckoutRole"):
			s.command("reclaim")
		case strings.HasPrefix(text, "CheckoutApi"):
			candidate := regexp.MustCompile(`Number (\d), ` + made).FindStringSubmatch(text)[1]
			s.command("reclaim-" + candidate)
		default:
			s.command("let-go")
		}
	}
	s.shows("lock?", "type "+w.status().Lock.RunID)
	if w.changes() != asked {
		t.Errorf("%d changing calls were sent before anything was confirmed", w.changes()-asked)
	}
	s.command(w.status().Lock.RunID)
	s.shows("let go, CheckoutLogs, nothing is deleted", "type yes")
	s.command("yes")
	s.shows("\nrun e-", "lock       none")
	text = s.must("capture-pane", "-p", "-J") // joins wrapped lines, because the terminal may wrap one just before its full stop
	if on := strings.TrimSpace(s.must("display-message", "-p", "#{alternate_on}#{cursor_flag}")); on != "01" {
		t.Errorf("alternate screen and cursor are %q, want 01", on)
	}
	inWords(t, "the screen", strings.ReplaceAll(text, prompt, ""))
	w.recovered(nonces, made, copied, "abandon")
	s.command("q")
	s.restored(0)
}

// asks waits for a question below the given text and returns the screen.
func (s *screen) asks(question, above string) string {
	s.w.t.Helper()
	return s.until(fmt.Sprintf("asks %q below %q", question, above), s.text, func(text string) bool {
		text = strings.TrimSpace(text)
		last := text[strings.LastIndexByte(text, '\n')+1:]
		return strings.HasPrefix(last, question) && strings.HasSuffix(last, ":") && strings.Contains(text, above)
	})
}

// byLines types into line mode and returns all output.
func byLines(t *testing.T, dir string, typed ...string) (int, string) {
	t.Helper()
	code, out, asked := person(t, dir, typed, "--plain")
	return code, out + asked
}

// Ordinary changes need a yes, and a delete needs the stack's name.
func TestLineModeApprovalsAreStrict(t *testing.T) {
	testtool.Concurrent(t)
	dir := t.TempDir()
	file := write(t, dir, "site.yaml", `Resources:
  A: {Type: Std::FS::File, Properties: {Path: ./a, Content: x}}
  B: {Type: Std::FS::File, Properties: {Path: ./b, Content: x}}
`)
	if code, _, q := person(t, dir, nil, "plan", file); code != 0 {
		t.Fatalf("exit %d: %s", code, q)
	}
	made := func() bool { return exists(dir+"/a") || exists(dir+"/b") }
	for why, typed := range map[string][]string{
		"nothing":                    {"1", "1", "3"},
		"the number of changes":      {"1", "1", "3", "2"},
		"one of the IDs":             {"1", "1", "3", "A"},
		"no such line":               {"1", "1", "9", "", "x"},
		"back again":                 {"1", "1", "b", "b", "q"},
		"the end of the input early": {"1"},
	} {
		code, out := byLines(t, dir, typed...)
		if code != 0 || made() {
			t.Errorf("%s: exit %d, made %v\n%s", why, code, made(), out)
		}
	}
	code, out := byLines(t, dir, "1", "1", "3", "yes", "b", "q")
	if code != 0 || !exists(dir+"/a") || !exists(dir+"/b") {
		t.Fatalf("exit %d\n%s", code, out)
	}
	inWords(t, "a deploy by lines", out)
	if code, out := byLines(t, dir, "1", "1", "3", "b", "q"); code != 0 || !strings.Contains(out, "run e-") || !strings.Contains(out, "numbers") {
		t.Errorf("a plan is offered again that was carried out: exit %d\n%s", code, out)
	}

	write(t, dir, "site.yaml", `Resources:
  A: {Type: Std::FS::File, Properties: {Path: ./a, Content: x}}
`)
	for _, c := range []struct {
		why, typed string
		gone       bool
	}{{"yes deletes nothing", "yes", false}, {"the stack's name does", "site", true}} {
		// stack, plan, refresh, deploy
		if code, out := byLines(t, dir, "1", "1", "1", "3", c.typed, "q"); code != 0 || exists(dir+"/b") == c.gone {
			t.Errorf("%s: exit %d, there %v\n%s", c.why, code, exists(dir+"/b"), out)
		}
	}
}

func TestACrashedStackIsDestroyedByLines(t *testing.T) {
	testtool.Concurrent(t)
	w := uncertain(t)
	lockForADeadRun(t, w.dir)
	changes := w.changes()
	// stack, destroy, take the lock, delete
	if _, out := byLines(t, w.dir, "1", "8", "no"); w.status().Lock == nil {
		t.Fatalf("the lock was taken without consent:\n%s", out)
	}
	if _, out := byLines(t, w.dir, "1", "8", "yes", "no"); w.changes() != changes {
		t.Fatalf("something was sent without consent:\n%s", out)
	}
	lockForADeadRun(t, w.dir)
	if _, out := byLines(t, w.dir, "1", "8", "yes", "api"); len(w.sim.State().Apis) != 0 || w.status().Lock != nil {
		t.Errorf("the API or the lock is left:\n%s", out)
	}
}

// lockForADeadRun locks the only stack of a folder.
func lockForADeadRun(t *testing.T, dir string) {
	t.Helper()
	s, err := store.Open(filepath.Join(dir, ".reclaim"), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	h := record.Lock{RunID: fmt.Sprintf("e-%x", time.Now().Nanosecond()), Verb: "deploy", Owner: store.Owner(), Since: time.Now()}
	h.Owner.StartTick = "1"
	err = s.Read(t.Context(), func(v record.View) error {
		ids, err := v.Stacks()
		h.Stack = ids[0]
		return err
	})
	if _, lockErr := s.Acquire(t.Context(), h); err != nil || lockErr != nil {
		t.Fatal(err, lockErr)
	}
}

func TestARolledBackStackIsDeployedAgainByLines(t *testing.T) {
	testtool.Concurrent(t)
	dir := deployedSite(t)
	// stack, history, roll back
	if _, out := byLines(t, dir, "1", "4", "2", "site"); exists(dir + "/out/page.html") {
		t.Fatalf("not rolled back:\n%s", out)
	}
	lockForADeadRun(t, dir)
	// stack, plan, deploy, take the lock, deploy
	if _, out := byLines(t, dir, "1", "1", "3", "yes", "3", "rolled-back"); !exists(dir + "/out/page.html") {
		t.Errorf("not deployed:\n%s", out)
	}
}

func TestLineModeShowsEveryPage(t *testing.T) {
	testtool.Concurrent(t)
	dir := deployedSite(t)
	for what, c := range map[string]struct {
		typed []string
		says  []string
	}{
		"the plan, one resource of it": {[]string{"1", "1", "2", "Page", "b"}, []string{"create", "Std::FS::File", "Name or logical ID: "}},
		"no such resource":             {[]string{"1", "1", "2", "Pages", "b"}, []string{"Pages"}},
		"recover":                      {[]string{"1", "2"}, []string{"lock: none"}},
		"orphans":                      {[]string{"1", "3"}, []string{"No orphans"}},
		"history":                      {[]string{"1", "4", "1"}, []string{"1 done", "steps", "Page: creating"}},
		"resources":                    {[]string{"1", "5", "1"}, []string{"Page  file", "Content", "HISTORY"}},
		"types":                        {[]string{"2", "1"}, []string{"AWS::ApiGatewayV2::Api", "outputs (GetAtt)"}},
		"a type by a word": {[]string{"2", fmt.Sprint(len(providers.Native()) + 1), "hostedzone"},
			[]string{"AWS::Route53::HostedZone", "outputs (GetAtt)"}},
	} {
		code, out := byLines(t, dir, c.typed...)
		if code != 0 {
			t.Errorf("%s: exit %d", what, code)
		}
		wants(t, what, out, c.says...)
		inWords(t, what, out)
	}
	a, out, asked := inDir(dir)
	if code := a.Run(t.Context(), []string{"--plain"}); code != 0 || asked.Len() > 0 || !strings.Contains(out.String(), "site@") {
		t.Errorf("without a terminal: exit %d, stderr %q, stdout %q", code, asked, out)
	}
}

// S18: letting go leaves a tombstone, which cannot be dropped while its resource exists.
func TestLettingGoByLinesLeavesATombstone(t *testing.T) {
	testtool.Concurrent(t)
	w := uncertain(t)
	dir := w.dir
	code, out := byLines(t, dir, "1", "2", "e", "r", "let-go", "yes", "q")
	if code != 0 || !strings.Contains(out, "1 tombstone") || !strings.Contains(out, "[GetApis") {
		t.Fatalf("exit %d\n%s", code, out)
	}
	// stack, orphans, check, the tombstone, drop it
	code, out = byLines(t, dir, "1", "3", "2", "1", "3", "b", "b", "q")
	wants(t, "the orphans", out, "resolve Api", "1. reclaim")
	if code != 0 || !strings.Contains(out, "forget Api") || w.status().Tombs != 1 {
		t.Errorf("exit %d\n%s", code, out)
	}
}
