package stackinfo

import "testing"

// S32
func TestAContextIsPrintedWithoutItsSecrets(t *testing.T) {
	isSecret := func(text string) bool { return text == "correct horse" || text == "prod" }
	for typed, want := range map[string]string{
		"region=eu-west-1":     "region=eu-west-1",
		"dbPassword=x":         "dbPassword=…",
		"GITHUB_TOKEN=x":       "GITHUB_TOKEN=…",
		"apiKey=x":             "apiKey=…",
		"keyspace=orders":      "keyspace=orders",
		"phrase=correct horse": "phrase=…",   // A NoEcho parameter has this value.
		"stage=prod":           "stage=prod", // So short a value is equal by chance.
	} {
		if got := PrintableContext([]string{typed}, isSecret)[0]; got != want {
			t.Errorf("%s is printed as %s, want %s", typed, got, want)
		}
	}
}
