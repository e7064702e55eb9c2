package engine

import (
	"slices"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// storedCodes are the values in users' stores, plans, event files and scripts, by the package and type that declare them.
// Add to them, but never change or remove one. The constants' Go names, order and files are free to change.
var storedCodes = []struct {
	pkg, typ string
	values   []string
}{
	{"model/action", "Kind", []string{
		"create", "update", "replace", "delete", "reclaim", "adopt", "wait", "retain", "noop", "blocked", "retry", "continue",
		"abandon", "forget", "look", "enter-id", "later", "watch",
	}},
	{"model/verdict", "Kind", []string{
		"unknown", "adopting", "changed", "ours", "ambiguous", "ours, other attempt", "half made", "presumed ours", "unproven",
		"not created", "exists but unreadable", "not visible yet", "gone since", "replayable", "uncertain", "foreign",
		"deletion pending", "access denied", "invalid read", "read failed",
		"dependency blocked", "dependency absent", "claimed twice", "not rolled back", "still used", "unsupported", "as recorded",
		"differs", "set outside", "gone", "another object", "not rolled out", "not checked", "unfinished", "found", "several", "claimed", "another", "absent",
		"forbidden",
	}},
	{"model/verdict", "Outcome", []string{"going", "rejected", "exists", "uncertain", "acknowledged"}},
	{"model/record", "Status", []string{"creating", "adopting", "acknowledged", "created", "updating", "deleting", "retired"}},
	{"model/record", "GuardKey", []string{"protect", "never.update", "never.replace", "never.delete", "alarms", "alarm-time"}},
	{"model/record", "DropReason", []string{
		"deleted", "deleted as decided", "left to expire", "not ours any more", "retained", "abandoned", "not chosen",
		"left in another checkout", "deleted, to be confirmed", "lost with its store", "newer than its store",
		"not found when given up", "moving between stacks", "handed to CloudFormation", "left by an export",
		"old default ID", "clean-up failed", "an unanswered request",
	}},
	{"model/event", "Result", []string{"done", "unchanged", "failed", "uncertain", "blocked", "stale", "skipped", "kept"}},
	{"plan", "Approval", []string{"change", "replace", "delete-first", "delete", "data-loss", "adopt", "reclaim", "presumed", "overwrite", "unguarded",
		"let-go", "rolled-back"}},
	{"diff", "Verdict", []string{"match", "differs", "unknown", "unverified", "changed", "removed", "blocked", "invalid"}},
}

func TestStoredCodesKeepTheirValues(t *testing.T) {
	for _, codes := range storedCodes {
		declared := testtool.Constants(t, codes.pkg, codes.typ)
		for _, value := range codes.values {
			if !slices.Contains(declared, value) {
				t.Errorf("%s.%s has lost the value %q, which users have stored", codes.pkg, codes.typ, value)
			}
		}
		for _, value := range declared {
			if !slices.Contains(codes.values, value) {
				t.Errorf("%s.%s has the new value %q: add it to storedCodes", codes.pkg, codes.typ, value)
			}
		}
	}
}

// A run stores these messages as the Detail of a delete's journal step. If a rewrite changed their first word, a
// rollback would no longer know that the resource was deleted.
func TestMessagesOfADeleteKeepTheStoredPrefix(t *testing.T) {
	for _, message := range []words.Message{words.DeletedNameReused.With(), words.RunDeletedFirst.With(2)} {
		step := record.Step{ID: "Jobs", Name: record.StepDropped("Jobs"), Detail: message.String()}
		if !step.Deletes() {
			t.Errorf("%s must start with %q, but is %q", message.Code, record.WhyDeleted, step.Detail)
		}
	}
}
