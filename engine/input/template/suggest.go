package template

import (
	"slices"
	"strings"

	"github.com/hbollon/go-edlib"

	"reclaim/engine/words"
)

// didYouMean suggests a similar name, if there is one.
func didYouMean(name string, names []string) string {
	if n := Nearest(name, names); n != "" {
		return words.HintDidYouMean.With(n).String()
	}
	return ""
}

// maxCompared bounds the search for a similar name, which is slow.
const maxCompared = 2000

// Nearest returns a known name within three edits and a third of its length, ignoring case, or "". A swap counts as one edit.
func Nearest(name string, names []string) string {
	best, found := min(len(name)/3, 3), ""
	if len(name) > 255 || len(names) > maxCompared {
		return ""
	}
	for _, n := range slices.Sorted(slices.Values(names)) {
		if d := edlib.OSADamerauLevenshteinDistance(strings.ToLower(name), strings.ToLower(n)); d < best || d == best && found == "" {
			best, found = d, n
		}
	}
	return found
}

// DidYouMean returns the end of an error message that suggests a similar name, or "" if none is similar.
func DidYouMean(typed string, known []string) string {
	if near := Nearest(typed, known); near != "" {
		return ". Did you mean " + near + "?"
	}
	return ""
}
