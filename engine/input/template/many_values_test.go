package template

import (
	"errors"
	"strings"
	"testing"

	"reclaim/engine/words"
)

func TestATemplateWithMillionsOfValuesIsRefusedBeforeItIsParsed(t *testing.T) {
	// No text is complete, so a parser would report its syntax instead.
	for name, text := range map[string]string{
		"list.json":   `{"Metadata": [` + strings.Repeat("0,", maxValues),
		"nested.yaml": "Metadata: [" + strings.Repeat("[[{}]],", maxValues/4),
		"lines.yaml":  "Metadata:\n" + strings.Repeat("- 0\n", maxValues) + `- "`,
	} {
		_, err := Parse(name, []byte(text))
		problems, _ := errors.AsType[Problems](err)
		if len(problems) != 1 || problems[0].Code != words.TooManyValues {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
