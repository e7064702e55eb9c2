package value

import (
	"encoding/json"
	"strings"
	"testing"
)

// tracedFinder returns a Finder that has only the traces and hashes of some secrets, as a later command does.
func tracedFinder(secrets ...string) *Finder {
	sealer := mustSucceed(NewSealer(make([]byte, 32)))
	run := NewFinder(sealer, IsTooShort)
	later := NewFinder(sealer, IsOrdinaryWord)
	for _, secret := range secrets {
		run.Learn(Of(secret).AsSensitive())
		later.Learn(sealer.Seal(Of(secret).AsSensitive()))
	}
	later.AddTraces(run.Traces())
	return later
}

func TestATraceFindsItsSecret(t *testing.T) { // S32
	key := "-----BEGIN KEY-----\n" + strings.Repeat("a1/b2+c3\n", 200) + "-----END KEY-----"
	const password = `pa"ss\w0rd`
	finder := tracedFinder(key, password, "t0ken-77")
	if finder.untraced != 0 {
		t.Errorf("%d hashes need the slow search", finder.untraced)
	}
	inJSON := func(text string) string { return string(mustSucceed(json.Marshal("is " + text))) }
	for name, wrap := range map[string]func(string) string{
		"plain":          func(s string) string { return "is " + s + "." },
		"JSON":           inJSON,
		"nested JSON":    func(s string) string { return inJSON(inJSON(inJSON(s))) },
		"colour":         func(s string) string { return "\x1b[32m" + s + "\x1b[39m" },
		"colour in JSON": func(s string) string { return inJSON("\x1b[32m" + s + "\x1b[39m") },
	} {
		for _, secret := range []string{key, password, "t0ken-77"} {
			if got := finder.Hide(wrap(secret), "*"); got != wrap("*") {
				t.Errorf("%s: %.80q", name, got)
			}
		}
	}
	if got := finder.Hide("t0\x1b[1mken\x1b[0m-77 at0ken-77", "*"); !strings.HasPrefix(got, "* ") {
		t.Errorf("with a colour inside: %q", got)
	}
}

func TestOrdinaryWordsStayReadable(t *testing.T) {
	ordinary := []string{"a-1", "5432", "123456", "postgres", "Admin", "DEBUG"}
	others := []string{"1234567", "swordfish", "hunter2", "aDmin", "a-b-"}
	finder := tracedFinder(append(others, ordinary...)...)
	if text := strings.Join(ordinary, " "); finder.Hide(text, "*") != text {
		t.Errorf("hidden: %s", finder.Hide(text, "*"))
	}
	if got := finder.Hide(strings.Join(others, " "), "*"); got != "* * * * *" {
		t.Errorf("shown: %s", got)
	}
}

func TestAValueIsUnmarkedOnlyIfAllItsSecretsAre(t *testing.T) {
	client := Of("client-1").AsUnmarked()
	noEcho := Of("key-2").AsSensitive()
	for name, c := range map[string]struct {
		v    Value
		want bool
	}{
		"plain":         {Of("x"), false},
		"joined":        {Of("id:client-1").MadeOf(Of("id"), client), true},
		"split":         {Of([]string{"client", "1"}).MadeOf(client).Items()[0], true},
		"with NoEcho":   {Of("key-2client-1").MadeOf(noEcho, client), false},
		"beside NoEcho": {ListOf(noEcho, client), false},
	} {
		if c.v.OnlyUnmarked() != c.want {
			t.Errorf("%s: want %t", name, c.want)
		}
	}
}
