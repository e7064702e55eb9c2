package assembly

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/input/params"
	"reclaim/engine/words"
)

// sections returns the names that the stack's template declares. Planning reports a broken template.
func (s Stack) sections() (out struct{ Parameters, Resources map[string]json.RawMessage }) {
	_ = readJSON(s.Template, &out)
	return out
}

// Takes reports whether the stack declares the parameter of NAME or NAME=VALUE, or all those of file://FILE.
func (s Stack) Takes(parameter string) bool {
	set, err := params.Parse([]string{parameter})
	declared := s.sections().Parameters
	for name := range set {
		if declared[name] == nil {
			return false
		}
	}
	return err == nil || declared[parameter] != nil || params.IsArgument(parameter) // planning explains a bad value
}

// Declares reports whether the stack's template has a resource, or the nested stack that contains it.
func (s Stack) Declares(id string) bool {
	outermost, _, _ := strings.Cut(id, "/")
	return s.sections().Resources[outermost] != nil
}

// ImporterFirst resolves a deadlock of CDK apps: the first stack drops an export that a later stack has just stopped using.
// Given the first stack's error, it moves that later stack to the front.
func ImporterFirst(stacks []Stack, err error) ([]Stack, bool) {
	f, _ := errors.AsType[words.Fact](err)
	if f.Code != words.ExportInUse {
		return nil, false
	}
	dropped, importer, added := f.Args[0], f.Args[1], f.Args[2:]
	i := slices.IndexFunc(stacks, func(s Stack) bool { return s.Name == importer && s.Region == stacks[0].Region })
	needed := func(s Stack) bool { return slices.Contains(Paths(stacks[i].Needs), s.Path) }
	if i < 1 || stacks[i].postponed || slices.ContainsFunc(stacks[1:i], needed) {
		return nil, false
	}
	text, err := os.ReadFile(stacks[i].Template)
	uses := func(export string) bool { return bytes.Contains(text, []byte(strconv.Quote(export))) }
	if err != nil || uses(dropped) || slices.ContainsFunc(added, uses) {
		return nil, false
	}
	out := slices.Concat(stacks[i:i+1], stacks[:i], stacks[i+1:])
	out[1].postponed = true
	return out, true
}
