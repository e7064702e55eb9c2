package describe

import (
	"strings"

	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// SplitOutputs separates the outputs that the user wrote from those that the CDK generates for references between
// stacks. Both lists keep their order.
func SplitOutputs(outputs []record.Output) (own, generated []record.Output) {
	for _, o := range outputs {
		if strings.HasPrefix(o.Name, "ExportsOutput") || strings.HasPrefix(o.Name, "PublishOutput") {
			generated = append(generated, o)
		} else {
			own = append(own, o)
		}
	}
	return own, generated
}

// OutputHint returns what follows the value of an encrypted output in a list, and "" for any other output.
func OutputHint(o record.Output) string {
	if !o.IsEncrypted() {
		return ""
	}
	return " " + words.OutputAskByName.With().String()
}
