package state

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
)

// Identifiers are the strings by which a value can refer to one object, such as its physical ID and its ARN.
type Identifiers []string

// distinctiveLength is the minimum length of a name that is unlikely to occur by chance.
const distinctiveLength = 16

// IdentifiersOf returns a record's physical ID, and the attributes that identify its object. That excludes an attribute
// which repeats a property, as a subnet's VpcId does, and short attributes that many objects share, such as a port.
func IdentifiersOf(r *record.Record) Identifiers {
	isProperty := NamedIn(value.OfMap(r.Params))
	partsOfID := strings.FieldsFunc(r.Physical, func(c rune) bool { return strings.ContainsRune(idSeparators, c) })
	return lists.Filter(NamesOf(r), func(name string) bool {
		if name == r.Physical || name == r.Output.Text("Arn") {
			return true
		}
		isScope := name == r.Stack.Scope.Account || name == r.Stack.Scope.Region
		isDistinctive := len(name) >= distinctiveLength || slices.Contains(partsOfID, name)
		return isDistinctive && !isScope && !isProperty(name)
	})
}

// ARNs returns the identifiers that are ARNs, in sorted order.
func (ids Identifiers) ARNs() []string {
	return slices.Compact(slices.Sorted(slices.Values(lists.Filter(ids, isARN))))
}

// shortestRandomID is the length of the shortest IDs that AWS draws at random. An API deployment's has six letters or
// digits, so about one in 2,000 has only digits.
const shortestRandomID = 6

// WithoutSmallNumbers leaves out numbers such as a version's or a port, because unrelated values often equal those.
func (ids Identifiers) WithoutSmallNumbers() Identifiers {
	return lists.Filter(ids, func(id string) bool { return len(id) >= shortestRandomID || strings.Trim(id, "0123456789") != "" })
}

// Mentions reports whether a value refers to a record's object.
func Mentions(v value.Value, r *record.Record) bool { return IdentifiersOf(r).In(v) }

// MentionsID reports whether a value refers to the object with the given identifier.
func MentionsID(v value.Value, id string) bool { return Identifiers{id}.In(v) }

// In reports whether a value refers to the object. It checks every occurrence of each identifier, also in strings that
// contain JSON. An occurrence must be a whole name, so the ARN of the queue jobs-2 does not refer to the queue jobs.
// A short name does not count where it probably matches by chance.
func (ids Identifiers) In(v value.Value) bool {
	knowsARN := slices.ContainsFunc(ids, isARN)
	return ids.find(v, func(o occurrence) bool { return o.isWhole() && !o.isByChance(knowsARN) })
}

// InDependent is like In, but skips the check for accidental matches. Use it if the value's resource is known to depend
// on the object.
func (ids Identifiers) InDependent(v value.Value) bool { return ids.find(v, occurrence.isWhole) }

func (ids Identifiers) find(v value.Value, counts func(occurrence) bool) bool {
	for _, text := range Scalars(v) {
		text = unescaped(text)
		if slices.ContainsFunc(ids, func(id string) bool { return id != "" && occurs(text, id, counts) }) {
			return true
		}
	}
	return false
}

var jsonEscapes = strings.NewReplacer(`\/`, "/", `\"`, `"`, `\n`, "\n", `\t`, "\t")

// unescaped undoes the escapes of JSON that may stand in or beside an identifier.
func unescaped(text string) string {
	if strings.Contains(text, `\`) {
		return jsonEscapes.Replace(text)
	}
	return text
}

func occurs(text, id string, counts func(occurrence) bool) bool {
	for at := 0; ; at++ {
		distance := strings.Index(text[at:], id)
		if distance < 0 {
			return false
		}
		at += distance
		if counts(occurrence{before: text[:at], id: id, after: text[at+len(id):]}) {
			return true
		}
	}
}

const (
	idSeparators   = "|/:"
	wordSeparators = " \t\r\n\"'\\,;=()[]{}"
)

// An occurrence is one place at which a string contains an identifier.
type occurrence struct{ before, id, after string }

// isWhole reports whether the identifier is not just a part of a longer name. A dot continues an ARN or a URL, as in
// jobs.fifo, but ends a plain name, as in a bucket's host name.
func (o occurrence) isWhole() bool {
	after := o.after
	if strings.ContainsAny(o.id, idSeparators) {
		after = strings.TrimPrefix(after, ".")
	}
	return !endsWithName(strings.TrimSuffix(o.before, ".")) && !startsWithName(after)
}

// isByChance reports whether a short name probably means something else here. For example, neither the route
// "GET /orders" nor the description "Ships orders" refers to the table orders.
func (o occurrence) isByChance(knowsARN bool) bool {
	if len(o.id) >= distinctiveLength || strings.ContainsAny(o.id, idSeparators) {
		return false
	}
	prefix := o.before[strings.LastIndexAny(o.before, wordSeparators)+1:]
	suffix := o.after
	if end := strings.IndexAny(suffix, wordSeparators); end >= 0 {
		suffix = suffix[:end]
	}
	switch {
	case isARN(prefix): // find also searches for the object's ARN, if known. Any other ARN means another object.
		return knowsARN
	case strings.HasPrefix(prefix, "http"), strings.HasPrefix(suffix, "."):
		return !strings.Contains(prefix+suffix, ".amazonaws.")
	case strings.HasPrefix(prefix, "/"): // AWS names log groups after resources: /aws/lambda/NAME.
		return !strings.HasPrefix(prefix, "/aws/")
	case prefix != "" || len(suffix) > 1: // A compound ID, such as table/NAME or s3://NAME/key.
		return false
	}
	isKey := suffix == ":" || strings.HasPrefix(o.after, `":`)
	isInSentence := endsWithName(strings.TrimSuffix(o.before, " ")) || startsWithName(strings.TrimPrefix(o.after, " "))
	return isKey || (isInSentence && !endsWithFlag().MatchString(o.before))
}

// endsWithFlag matches a command line up to the value of a flag, such as "export --table ".
var endsWithFlag = lazy.Regexp(`(^|\s)--?\w[\w-]* $`)

func isARN(text string) bool { return strings.HasPrefix(text, "arn:") }

func startsWithName(text string) bool {
	first, _ := utf8.DecodeRuneInString(text)
	return isNameCharacter(first)
}

func endsWithName(text string) bool {
	last, _ := utf8.DecodeLastRuneInString(text)
	return isNameCharacter(last)
}

func isNameCharacter(c rune) bool {
	return unicode.IsLetter(c) || unicode.IsDigit(c) || c == '-' || c == '_'
}
