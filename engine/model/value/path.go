package value

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Path is the place of a value inside an object, as it is shown: Policies[0].PolicyName, Tags[Key=team].Value,
// Variables["a.b"]. The empty Path is the whole.
type Path string

// Child returns the path of member key.
func (p Path) Child(key string) Path {
	if !plain(key) {
		return p + Path("["+strconv.Quote(key)+"]")
	}
	if p == "" {
		return Path(key)
	}
	return p + "." + Path(key)
}

// At returns the path of list item i.
func (p Path) At(i int) Path { return p + Path("["+strconv.Itoa(i)+"]") }

// Item returns the path of the list item whose identity field is id: Tags[Key=team].
func (p Path) Item(field, id string) Path {
	if !plain(id) {
		id = strconv.Quote(id)
	}
	return p + Path("["+field+"="+id+"]")
}

// Top returns the first step: the property the path lies in.
func (p Path) Top() string {
	if rest, bracketed := strings.CutPrefix(string(p), "["); bracketed {
		if quoted, err := strconv.QuotedPrefix(rest); err == nil {
			return mustSucceed(strconv.Unquote(quoted))
		}
	}
	if i := strings.IndexFunc(string(p), func(r rune) bool { return r == '.' || r == '[' }); i > 0 {
		return string(p[:i])
	}
	return string(p)
}

// Step is one step of a Path.
type Step struct {
	Name  string // of a member; of an item, its identity or index
	Field string // the member that names an item, or ""
	// Bracketed is set for an item, and for a member whose name needs quotes.
	Bracketed bool
}

// Steps takes the path apart.
func (p Path) Steps() []Step {
	var steps []Step
	for rest := string(p); rest != ""; {
		var step Step
		rest, step.Bracketed = strings.CutPrefix(strings.TrimPrefix(rest, "."), "[")
		if i := strings.IndexAny(rest, `="]`); step.Bracketed && i >= 0 && rest[i] == '=' {
			step.Field = rest[:i]
			rest = rest[i+1:]
		}
		quoted, err := strconv.QuotedPrefix(rest)
		switch {
		case !step.Bracketed:
			end := strings.IndexAny(rest+".", ".[")
			step.Name = rest[:end]
			rest = rest[end:]
		case err == nil && quoted[0] == '"':
			step.Name = mustSucceed(strconv.Unquote(quoted))
			rest = strings.TrimPrefix(rest[len(quoted):], "]")
		default:
			step.Name, rest, _ = strings.Cut(rest, "]")
		}
		steps = append(steps, step)
	}
	return steps
}

// Within reports whether p is q or lies inside it.
func (p Path) Within(q Path) bool {
	rest, ok := strings.CutPrefix(string(p), string(q))
	if !ok {
		return false
	}
	// Tags is not within Tag, so a step must end where q does.
	endsStep := rest == "" || rest[0] == '.' || rest[0] == '['
	return q == "" || endsStep
}

// Overlaps reports whether one of the two paths lies within the other.
func (p Path) Overlaps(q Path) bool { return p.Within(q) || q.Within(p) }

// plain reports whether s can stand in a Path as it is: it has no separators and nothing that a terminal would act on.
func plain(s string) bool {
	return s != "" && utf8.ValidString(s) && !strings.ContainsFunc(s, needsQuotes)
}

func needsQuotes(r rune) bool {
	switch r {
	case '.', '[', ']', '=', '"', ' ':
		return true
	}
	return !unicode.IsPrint(r)
}
