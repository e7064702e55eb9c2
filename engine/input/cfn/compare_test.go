package cfn

import "testing"

func TestOnlyTheFormOfTheSameTemplateDiffers(t *testing.T) {
	const template = "{A: !Ref x, B: [1, 2]}"
	for other, want := range map[string]bool{
		"B: [1, 2] # two\nA: !Ref x": true,
		"{A: !Sub x, B: [1, 2]}":     false,
		"{A: !Ref x, B: [2, 1]}":     false,
		"{A: !Ref x, B: [1, '2']}":   false,
		"{A: !Ref x}":                false,
		"{A: !Ref x, B":              false,
	} {
		if got := SameTemplate([]byte(template), []byte(other)); got != want {
			t.Errorf("%q: got %t", other, got)
		}
	}
}
