package cli

import (
	"strings"

	"reclaim/engine/support/lazy"
)

// decisionsValue holds the values of --decide. Like the other lists, the flag may be repeated or have commas.
type decisionsValue []string

// startsDecision matches text that begins with ID=CHOICE.
var startsDecision = lazy.Regexp(`^[^=]+=[a-z-]+(:|$)`)

// Set adds the decisions in one argument. A comma in a physical ID stays there, because the name of an IAM role, for
// example, may contain one.
func (d *decisionsValue) Set(arg string) error {
	isInPhysicalID := false
	for part := range strings.SplitSeq(arg, ",") {
		if isInPhysicalID && !startsDecision().MatchString(part) {
			(*d)[len(*d)-1] += "," + part
			continue
		}
		*d = append(*d, part)
		_, choice, _ := strings.Cut(part, "=")
		isInPhysicalID = strings.Contains(choice, ":")
	}
	return nil
}

func (d *decisionsValue) String() string { return strings.Join(*d, ",") }

// Type is that of pflag's lists, so that help and completion treat the flag as repeatable.
func (*decisionsValue) Type() string { return "stringSlice" }
