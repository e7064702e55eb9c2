package lambda

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/hbollon/go-edlib"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/registry"
)

var runtimes = registry.Runtimes()

// checkRuntime refuses a misspelled runtime. Any other unknown one is a warning, because AWS keeps adding them.
// A retired one is a warning too, because an existing function keeps it.
func checkRuntime(m value.Map) []resource.Problem {
	name, known := m["Runtime"].Str()
	if known && registry.IsRetiredRuntime(name) {
		return []resource.Problem{{
			Param:   "Runtime",
			Text:    fmt.Sprintf("Lambda has retired the runtime %s, and no longer creates functions with it", name),
			Hint:    "Use a newer runtime",
			Warning: true,
			Unsure:  true,
		}}
	}
	checkable := known && name != "" && !m["Runtime"].HasReference()
	if !checkable || slices.Contains(runtimes, name) || strings.HasPrefix(name, "arn:") {
		return nil
	}
	letters, digits := spelling(name)
	for _, runtime := range runtimes {
		itsLetters, itsDigits := spelling(runtime)
		if itsDigits == digits && edlib.OSADamerauLevenshteinDistance(itsLetters, letters) <= 1 {
			return []resource.Problem{{
				Param: "Runtime",
				Text:  fmt.Sprintf("Lambda has no runtime %q", name),
				Hint:  "Write " + runtime,
			}}
		}
	}
	return []resource.Problem{{
		Param:   "Runtime",
		Text:    fmt.Sprintf("Reclaim does not know the runtime %q", name),
		Hint:    "Unless AWS has added it lately, write one like python3.13 or nodejs22.x",
		Warning: true,
		Unsure:  true,
	}}
}

// spelling splits a runtime into letters and digits, without what people often leave out: punctuation, "js" and the last "x".
func spelling(runtime string) (letters, digits string) {
	runtime = strings.TrimSuffix(strings.Replace(strings.ToLower(runtime), "js", "", 1), "x")
	return noLetter.ReplaceAllString(runtime, ""), noDigit.ReplaceAllString(runtime, "")
}

var (
	noLetter = regexp.MustCompile(`[^a-z]`)
	noDigit  = regexp.MustCompile(`\D`)
)
