package pipeline

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strings"

	"reclaim/engine/support/invariant"
	"reclaim/engine/support/lists"
)

// maxInline is the length up to which any value stays on one line.
const maxInline = 80

// formatTemplate writes indented JSON with one policy statement per line. A diff then shows which statements changed,
// and most templates stay small enough to be deployed without a bucket.
func formatTemplate(template object) (string, error) {
	var compact bytes.Buffer
	encoder := json.NewEncoder(&compact)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(template)
	if err != nil {
		return "", fmt.Errorf("encode the setup template: %w", err)
	}
	return formatValue(compact.Bytes()) + "\n", nil
}

func formatValue(compact json.RawMessage) string {
	switch {
	case len(compact) <= maxInline, compact[0] == '"':
		return string(compact)
	case compact[0] == '[':
		items := invariant.Must(decode[[]json.RawMessage](compact))
		return "[" + indented(lists.Map(items, func(item json.RawMessage) string { return string(item) })) + "]"
	}
	members := invariant.Must(decode[map[string]json.RawMessage](compact))
	return "{" + indented(lists.Map(lists.SortedKeys(members), func(name string) string {
		return fmt.Sprintf("%q: %s", name, formatValue(members[name]))
	})) + "}"
}

func decode[T any](text []byte) (decoded T, err error) {
	err = json.Unmarshal(text, &decoded)
	return decoded, err
}

func indented(items []string) string {
	return strings.ReplaceAll("\n"+strings.Join(items, ",\n"), "\n", "\n  ") + "\n"
}
