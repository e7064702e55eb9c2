package describe

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"reclaim/engine/app/repair"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// This file words what AWS shows of an update whose result is unknown or failed. For example, a deploy was killed while
// it updated a role:
//
//	              before     requested   in AWS
//	Description   blue       green       green
//	Tags[key]     (secret)   (secret)    as requested
//
// StepFieldCells makes one row of that table, and InAWS the summary "AWS shows 2 of 2".

// MatchIsNoProof warns that a step may not have succeeded, although AWS shows requested values (S88).
const MatchIsNoProof = "Matching values do not prove that the update has finished."

// StepFieldColumns are the headings of the cells that StepFieldCells returns.
var StepFieldColumns = []string{"", "before", "requested", "in AWS"}

// InAWS sums up what the reads of a row's steps have found, such as "AWS shows 1 of 2". It is "" before any read.
func InAWS(steps ...*repair.Step) string {
	var fields []repair.StepField
	var found, missing int
	for _, s := range steps {
		switch {
		case s.Unread, s.ReadError != "":
			return NotRead
		case s.Exists == nil:
		case *s.Exists:
			found++
			fields = append(fields, s.Fields...)
		default:
			missing++
		}
	}
	switch {
	case missing > 0 && found > 0:
		return fmt.Sprintf("%d of %d not found", missing, missing+found)
	case missing > 0:
		return "not found"
	case len(fields) > 0:
		return countRequested(fields)
	case found > 0:
		return "exists"
	}
	return ""
}

// countRequested counts the fields that have their requested values. If none could be compared, "0 of 2" would mislead.
func countRequested(fields []repair.StepField) string {
	if !slices.ContainsFunc(fields, func(f repair.StepField) bool { return f.Shows.IsCompared() }) {
		return "unverified"
	}
	matching := len(lists.Filter(fields, showsRequested))
	switch {
	case len(fields) > 1:
		return fmt.Sprintf("AWS shows %d of %d", matching, len(fields))
	case matching == 1:
		return "AWS shows the new value"
	}
	return "AWS shows no new value"
}

func showsRequested(f repair.StepField) bool { return f.Shows == repair.ShowsRequested }

// MayLookFinished reports whether a step's values need the warning MatchIsNoProof. A failed step needs it only if no
// value contradicts the request.
func MayLookFinished(s *repair.Step) bool {
	matching := len(lists.Filter(s.Fields, showsRequested))
	return matching > 0 && (s.State != repair.StepFailed || matching == len(s.Fields))
}

// StepRead says what a read of a step's object has found, unless the step's fields or its reason say that. It may be "".
func StepRead(s *repair.Step) string {
	switch {
	case s.Unread:
		return ""
	case s.ReadError != "":
		return NotRead + ": " + s.ReadError
	case s.Exists == nil, len(s.Fields) > 0:
		return ""
	case !s.RecheckAt.IsZero():
		return "In AWS: " + InAWS(s) + mayBeLate
	}
	return "In AWS: " + InAWS(s)
}

const (
	mayBeLate  = " (AWS may lag)"
	secretCell = "(secret)"
	// shortCell is how many characters fit in each of four columns on a narrow screen.
	shortCell = 18
)

// StepFieldCells returns a property's name, and its value before, as requested and in AWS.
func StepFieldCells(f repair.StepField) []string {
	texts := []string{cellText(f.Path, f.Before), cellText(f.Path, f.Requested)}
	hasOwnValue := f.Shows == repair.ShowsOther || (f.Shows == repair.ShowsUnverified && isPlainValue(f.Observed))
	if hasOwnValue {
		texts = append(texts, cellText(f.Path, f.Observed))
	}
	texts = withoutCommonEnds(texts)
	if isArchive(f.Path, f.Requested) {
		texts[1] = newCode
	}
	var inAWS string
	switch {
	case f.Shows == repair.ShowsOther:
		inAWS = texts[2]
	case hasOwnValue:
		inAWS = texts[2] + " (unverified)"
	case f.Shows == repair.ShowsRequested && !IsSet(f.Requested): // AWS may show a default.
		inAWS = cellText(f.Path, f.Observed)
	case f.Shows == repair.ShowsRequested:
		inAWS = repeatCell(texts[1], texts[0], "as requested")
	case f.Shows == repair.ShowsBefore:
		inAWS = repeatCell(texts[0], texts[1], "as before")
	case f.Shows == repair.ShowsUnread:
		inAWS = "not read"
	case f.Shows == repair.ShowsBlocked:
		inAWS = BlockedRead
	default:
		inAWS = string(f.Shows)
	}
	if f.MayBeLate {
		inAWS += mayBeLate
	}
	steps := f.Path.Steps()
	if f.IsUnkeyedItem() { // The cells have the item's value, and its position says nothing.
		steps = steps[:len(steps)-1]
	}
	return []string{joinSegments(segments(steps)), texts[0], texts[1], inAWS}
}

// IsDocument reports whether a property is a policy or other long JSON, of which a cell would show only fragments.
func IsDocument(f repair.StepField) bool {
	return slices.ContainsFunc([]value.Value{f.Before, f.Requested}, func(v value.Value) bool {
		text := cellText(f.Path, v)
		return isLongCell(text) && (strings.HasPrefix(text, "{") || strings.HasPrefix(text, "[{"))
	})
}

// DocumentInAWS says which version of such a property AWS shows.
func DocumentInAWS(f repair.StepField) string {
	text := string(f.Shows)
	switch f.Shows {
	case repair.ShowsBefore, repair.ShowsRequested:
		text = "as " + text
	case repair.ShowsOther:
		text = "neither as before nor as requested"
	case repair.ShowsUnread:
		text = "not read"
	case repair.ShowsBlocked:
		text = BlockedRead
	}
	if f.MayBeLate {
		return text + mayBeLate
	}
	return text
}

func isPlainValue(v value.Value) bool { return IsSet(v) && !v.HasSecret() }

// repeatCell returns the text of another cell, or its description if a reader could not tell the text from other.
func repeatCell(text, other, description string) string {
	if text == other || isLongCell(text) {
		return description
	}
	return text
}

func isLongCell(text string) bool { return utf8.RuneCountInString(text) > shortCell }

// cellText returns a value on one line.
func cellText(path value.Path, v value.Value) string {
	switch {
	case v.Sensitive(), v.IsScalar() && v.HasReference():
		return secretCell
	case isArchive(path, v):
		return "an archive"
	case v.Get("IpProtocol").IsSet():
		return gaps(nil).rule(v)
	case isContent(path) && len(v.Fields()) == 1: // inline code, or an image
		return cellText(path, v.Get(v.Fields().Keys()[0]))
	}
	return strings.Join(strings.Fields(BriefValue(v)), " ")
}

func isArchive(path value.Path, v value.Value) bool { return isContent(path) && v.Get("S3Key").IsSet() }

// withoutCommonEnds shortens long texts to the part in which they differ, with some context. Otherwise two policies or
// ARNs would look the same in narrow columns.
func withoutCommonEnds(texts []string) []string {
	if !slices.ContainsFunc(texts, isLongCell) || len(lists.Unique(texts)) == 1 {
		return texts
	}
	runes := lists.Map(texts, func(text string) []rune { return []rune(text) })
	for range 2 { // first the start, then the end
		common := commonStart(runes)
		for i := range runes {
			if common > 0 {
				runes[i] = append([]rune("…"), runes[i][common:]...)
			}
			slices.Reverse(runes[i])
		}
	}
	return lists.Map(runes, func(text []rune) string { return string(text) })
}

// commonStart returns how many characters can be cut from the start of all texts. It cuts only between words, and
// keeps the last few common characters.
func commonStart(texts [][]rune) (length int) {
	const context = 3
	first := texts[0]
	differs := func(text []rune) bool { return length >= len(text) || text[length] != first[length] }
	for !slices.ContainsFunc(texts, differs) {
		length++
	}
	length -= context
	for length > 0 && unicode.In(first[length-1], unicode.Letter, unicode.Digit) {
		length--
	}
	if length <= context {
		return 0
	}
	return length
}
