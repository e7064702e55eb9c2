package exposure

import (
	"strings"

	"reclaim/engine/support/lazy"
)

// Mention is how a text names a resource of the stack.
func Mention(id string) string { return "${" + id + "}" }

// Awaited is the text for a value from outside the stack that is not known yet.
func Awaited(source string) string { return awaitedMark + source + "›" }

const awaitedMark = "‹"

// HasAwaited reports whether a part of a text comes from Awaited.
func HasAwaited(text string) bool { return strings.Contains(text, awaitedMark) }

// mention does not match a policy variable, such as ${aws:username} or ${*}.
var mention = lazy.Regexp(mentionForm)

const mentionForm = `\$\{[^${}:*?\s]+\}`

// Mentioned returns the ID of the resource if the text is nothing but its mention.
func Mentioned(text string) (id string, ok bool) {
	if text == "" || mention().FindString(text) != text {
		return "", false
	}
	return text[len("${") : len(text)-len("}")], true
}

// FirstMentioned returns the ID of the first resource that a text mentions, such as Files for ${Files}/*.
func FirstMentioned(text string) (id string, ok bool) { return Mentioned(mention().FindString(text)) }

// Named returns text with the name of each resource that it mentions. A name that is only a part of a word, such as a step of an ARN,
// is marked as ‹Stage›, so that nobody takes it for the text itself.
func Named(text string, nameOf func(id string) string) string {
	var out strings.Builder
	written := 0
	for _, at := range mention().FindAllStringIndex(text, -1) {
		start, end := at[0], at[1]
		id, _ := Mentioned(text[start:end])
		name := nameOf(id)
		beginsWord := start == 0 || text[start-1] == ' '
		endsWord := end == len(text) || text[end] == ' ' || text[end] == ','
		if !beginsWord || !endsWord {
			name = "‹" + name + "›"
		}
		out.WriteString(text[written:start] + name)
		written = end
	}
	return out.String() + text[written:]
}

// Aliases maps the names, IDs and ARNs of objects to their logical IDs. With them, a rule about a resource stays the same rule
// when that resource is replaced.
type Aliases map[string]string

// mention replaces each alias that fills whole steps of a text. The shortest wins, so that a table's stream is not taken for the table.
func (a Aliases) mention(text string) string {
	if len(a) == 0 {
		return text
	}
	var out strings.Builder
	for text != "" {
		end := stepEnd(text, 0)
		step := text[:end]
		for stop := end; ; stop = stepEnd(text, stop+1) {
			if id, ok := a[text[:stop]]; ok {
				step = Mention(id)
				end = stop
				break
			}
			if stop == len(text) {
				break
			}
		}
		next := min(end+1, len(text))
		out.WriteString(step + text[end:next])
		text = text[next:]
	}
	return out.String()
}

// stepEnd returns the place of the first separator of an ARN at or after from, or the end of the text.
func stepEnd(text string, from int) int {
	if i := strings.IndexAny(text[from:], ":/"); i >= 0 {
		return from + i
	}
	return len(text)
}
