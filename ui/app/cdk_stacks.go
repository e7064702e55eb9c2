package app

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"os"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/record"
	"reclaim/engine/words"
)

// sections returns the names that the stack's template declares. Planning reports a broken template.
func (s CDKStack) sections() (out struct{ Parameters, Resources map[string]json.RawMessage }) {
	text, _ := os.ReadFile(s.Template)
	_ = json.Unmarshal(text, &out)
	return out
}

// Takes reports whether the stack declares the parameter of NAME or NAME=VALUE, or all those of file://FILE.
func (s CDKStack) Takes(parameter string) bool {
	set, err := readParameters([]string{parameter})
	declared := s.sections().Parameters
	for name := range set {
		if declared[name] == nil {
			return false
		}
	}
	return err == nil || declared[parameter] != nil || IsParameter(parameter) // planning explains a bad value
}

// HasResource reports whether a logical ID is in the stack's template or in its records.
func (a *App) HasResource(ctx context.Context, s CDKStack, id string) bool {
	if outermost, _, _ := strings.Cut(id, "/"); s.sections().Resources[outermost] != nil {
		return true
	}
	found, _ := read(ctx, a, func(v record.View) (bool, error) {
		stacks, err := v.Stacks()
		return slices.ContainsFunc(stacks, func(stack record.StackID) bool {
			if stack.Name != s.Name || s.CheckScope(stack.Scope) != nil {
				return false
			}
			records, _, _ := v.Records(stack)
			return slices.ContainsFunc(records, func(r record.Record) bool { return r.ID == id })
		}), err
	})
	return found
}

// ImporterFirst resolves a deadlock of CDK apps: the first stack drops an export that a later stack has just stopped using.
// Given the first stack's error, it moves that later stack to the front.
func ImporterFirst(stacks []CDKStack, err error) ([]CDKStack, bool) {
	f, _ := errors.AsType[words.Fact](err)
	if f.Code != words.ExportInUse {
		return nil, false
	}
	export, importer := f.Args[0], f.Args[1]
	i := slices.IndexFunc(stacks, func(s CDKStack) bool { return s.Name == importer && s.Region == stacks[0].Region })
	if i < 1 || stacks[i].postponed || slices.ContainsFunc(stacks[1:i], func(s CDKStack) bool { return slices.Contains(stacks[i].Needs, s.Stack) }) {
		return nil, false
	}
	if text, err := os.ReadFile(stacks[i].Template); err != nil || bytes.Contains(text, []byte(strconv.Quote(export))) {
		return nil, false
	}
	out := slices.Concat(stacks[i:i+1], stacks[:i], stacks[i+1:])
	out[1].postponed = true
	return out, true
}
