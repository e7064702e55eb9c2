package project

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
)

// moved reads the list under moved:. Its entries are written like the values of --move.
func (r *reader) moved(n *yaml.Node) (entries []string) {
	const hint = "Write a list of OLD=NEW, such as: - Carts=ShoppingCarts"
	if n.Kind != yaml.SequenceNode {
		r.fail(n, "moved", hint, "expected a list, found %s", describe(n))
		return nil
	}
	for _, entry := range n.Content {
		sides := strings.Split(entry.Value, "=")
		isPair := len(sides) == 2 && namesResource(sides[0]) && namesResource(sides[1])
		if entry.Kind != yaml.ScalarNode || !isPair {
			r.fail(entry, "moved", hint, "expected OLD=NEW, found %s", describe(entry))
			continue
		}
		entries = append(entries, entry.Value)
	}
	return entries
}

// namesResource reports whether a text has more than the name of a stack.
func namesResource(side string) bool {
	side = strings.TrimSpace(side)
	return side != "" && !strings.HasSuffix(side, ":")
}

// AddMoved appends entries to the list under moved:, and keeps the rest of the file as it is. It creates a missing list
// or file.
func (f File) AddMoved(entries []string) error {
	entries = lists.Filter(entries, func(entry string) bool { return !slices.Contains(f.Moved, entry) })
	if len(entries) == 0 {
		return nil
	}
	path := cmp.Or(f.Path, FileName)
	text := f.withMoved(lists.Map(entries, strconv.Quote))
	extended, err := parse(path, text)
	if err != nil || !slices.Equal(extended.Moved, slices.Concat(f.Moved, entries)) {
		return fmt.Errorf("cannot extend %s. Add this under moved: yourself: %s", path, strings.Join(entries, ", "))
	}
	return os.WriteFile(path, text, 0o644)
}

// withMoved returns the file's text with more items in its list. The caller checks that the result is as intended.
func (f File) withMoved(items []string) []byte {
	var file struct{ Moved yaml.Node }
	optional.Step(yaml.Unmarshal(f.source, &file))
	list := file.Moved
	asBlock := func(indent int) []string {
		return lists.Map(items, func(item string) string { return strings.Repeat(" ", indent) + "- " + item })
	}
	if list.Kind != yaml.SequenceNode {
		return slices.Concat(f.source, f.appendix(append([]string{"moved:"}, asBlock(2)...)))
	}
	lastLine := list.Line
	if len(list.Content) > 0 {
		lastLine = list.Content[len(list.Content)-1].Line
	}
	lines := strings.Split(string(f.source), "\n")
	lastLine = min(lastLine, len(lines)) // YAML also ends a line at a lone carriage return.
	if list.Style&yaml.FlowStyle == 0 {
		return []byte(strings.Join(slices.Insert(lines, lastLine, asBlock(list.Column-1)...), "\n"))
	}
	more := strings.Join(items, ", ") + "]"
	if len(list.Content) > 0 {
		more = ", " + more
	}
	lines[lastLine-1] = strings.Replace(lines[lastLine-1], "]", more, 1)
	return []byte(strings.Join(lines, "\n"))
}
