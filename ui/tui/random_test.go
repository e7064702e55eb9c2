package tui

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"reclaim/engine/model/record"
)

// The cloud and the planner choose IDs and the ends of names at random, and a screen cuts and wraps them anywhere. So a picture keeps
// the ones of the run that drew it, and a later run may differ from it in just those.

var alphanumeric = regexp.MustCompile(`[0-9A-Za-z]+`)

// shortestRandom is the length from which a word is not found among the generated texts by chance.
const shortestRandom = 5

// generated returns a text that has all that was chosen at random in this world.
func (w *world) generated() string {
	texts := []string{asJSON(w.cloud.State())}
	if w.store == nil {
		return texts[0]
	}
	a := w.as("ops")
	stacks, err := a.StackIDs(w.Context())
	w.must(err)
	for _, id := range stacks {
		texts = append(texts, w.generatedFor(id))
	}
	return strings.Join(texts, "")
}

// generatedFor has the names that only a stack's plan or records know.
func (w *world) generatedFor(id record.StackID) string {
	a := w.as("ops")
	state, _ := a.State(w.Context(), id) // some stories damage the store
	last, _ := a.StackInfo.LastPlan(w.Context(), id)
	return asJSON(state) + asJSON(last)
}

// samePicture reports whether a screen differs from an earlier picture only in random words.
func samePicture(earlier, screen, generated string) bool {
	return slices.EqualFunc(strings.Split(earlier, "\n"), strings.Split(screen, "\n"), func(was, line string) bool {
		return was == line || differsAtRandom(was, line, generated)
	})
}

func differsAtRandom(was, line, generated string) bool {
	if len(was) != len(line) {
		return false
	}
	patched := []byte(line)
	for _, at := range alphanumeric.FindAllStringIndex(line, -1) {
		old, word := was[at[0]:at[1]], line[at[0]:at[1]]
		if old == word || !strings.Contains(generated, word) {
			continue
		}
		// Only whole words count, because five hex digits lie inside some hash about once in a hundred runs.
		isStillThere := slices.Contains(strings.FieldsFunc(generated, isSeparator), old)
		looksRandom := unreadable.MatchString(old) || unreadable.MatchString(word)
		ofAnotherRun := len(word) >= shortestRandom && !isStillThere && looksRandom
		isWrappedHex := beforeTail.MatchString(line[:at[0]]) && hexDigits.MatchString(old+word) // The sentence may continue after it.
		fragment := (isWrappedHex || isFragment(line[:at[0]], line[at[1]:])) && isEndOfRandom(word, generated)
		if ofAnotherRun || fragment {
			copy(patched[at[0]:], old)
		}
	}
	return string(patched) == was
}

var hexDigits = regexp.MustCompile(`^[0-9a-f]+$`)

// unreadable matches what is no word of a language: it has a digit, or capitals all over.
var unreadable = regexp.MustCompile(`[0-9]|([A-Z].*){3}`)

// isEndOfRandom reports whether a longer random word begins or ends with a text.
func isEndOfRandom(text, generated string) bool {
	return slices.ContainsFunc(strings.FieldsFunc(generated, isSeparator), func(whole string) bool {
		isEnd := strings.HasPrefix(whole, text) || strings.HasSuffix(whole, text)
		return isEnd && len(whole) > max(len(text), shortestRandom) && (unreadable.MatchString(whole) || len(text) < shortestRandom)
	})
}

// isSeparator is the opposite of alphanumeric, which would be slow on the whole cloud.
func isSeparator(r rune) bool {
	return r > unicode.MaxASCII || !(unicode.IsLetter(r) || unicode.IsDigit(r))
}

// A word is a fragment if it continues a name up to a cut, the edge of its pane or a dialog, or if a name continues from there.
var (
	beforeHead = regexp.MustCompile(`[-.:/|]$`)
	afterHead  = regexp.MustCompile(`^(…|\s*([│┃╭╰<]|$))`)
	beforeTail = regexp.MustCompile(`(…|(^|[│╮╯>])\s*)$`)
	afterTail  = regexp.MustCompile(`^([-.:/|"]|\s*([│┃╭╰<]|$))`)
)

func isFragment(before, after string) bool {
	head := beforeHead.MatchString(before) && afterHead.MatchString(after)
	tail := beforeTail.MatchString(before) && afterTail.MatchString(after)
	return head || tail
}

func TestAPictureMayDifferOnlyInWhatIsRandom(t *testing.T) {
	const generated = `{"id": "sg-582b868d14", "Timeout": 600, "Handler": 3, "needs": "create", "hash": "91f57c0ab2"}`
	for _, c := range []struct {
		was, line string
		same      bool
	}{
		{"group sg-0a1b2c3d4e open", "group sg-582b868d14 open", true},
		{"group sg-0a… open", "group sg-58… open", true},
		{"│   4e", "│   14", true},
		{"│   def0 becomes", "│   8d14 becomes", true},
		{"│   f57c0 becomes", "│   68d14 becomes", true},
		{"group sg-0a1b2c3d4e shut", "group sg-582b868d14 open", false},
		{"Handler 600", "Timeout 600", false},
		{"<text>calls</text>", "<text>needs</text>", false},
		{"x update y", "x create y", false},
		{"4 resources", "3 resources", false},
	} {
		if got := differsAtRandom(c.was, c.line, generated); got != c.same {
			t.Errorf("%q and %q: same is %v", c.was, c.line, got)
		}
	}
}
