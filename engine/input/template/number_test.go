package template

import "testing"

func TestADecimalNumberGetsTheGrammarOfJSON(t *testing.T) {
	for text, want := range map[string]string{
		"0": "0", "000": "0", "-007": "-7", " +5\n": "5", "1.50": "1.50", ".5": "0.5", "5.": "5", "010e+3": "10e+3", "100": "100",
		"": "", "+": "", ".": "", "e3": "", "0x1f": "", "1_000": "", "1 0": "", "--1": "", "NaN": "",
	} {
		if got := asJSONNumber(text); got != want {
			t.Errorf("%q gives %q, want %q", text, got, want)
		}
	}
}
