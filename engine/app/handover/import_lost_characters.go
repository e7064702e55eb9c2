package handover

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"os"
	"slices"
	"strings"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/planner/custody"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// CloudFormation's GetTemplate replaces non-ASCII characters with "?". If the value cannot be read from AWS, only the
// user knows the original. The user may correct the saved template until the import's last step.

// splitQuestionMarks splits the template locations where the last import recorded a "?". A location is corrected if it has fewer
// question marks now, and open otherwise.
func splitQuestionMarks(runs []record.Run, stacks []*cfn.Stack) (corrected, open []string) {
	run := record.CustodyOf(runs).Trial()
	if run == nil {
		return nil, nil
	}
	recorded := run.Basis.QuestionMarks
	for _, place := range lists.SortedKeys(recorded) {
		if cfn.QuestionMarksAt(stacks, place) < recorded[place] {
			corrected = append(corrected, place)
		} else {
			open = append(open, place)
		}
	}
	return corrected, open
}

// takesCorrection reports whether the user has corrected a "?" since the last import, and the import can still be
// repeated. The resources are then recorded again, so that a rollback or an export uses the corrected template.
func takesCorrection(ctx context.Context, im *Import, runs []record.Run, stacks []*cfn.Stack) bool {
	corrected, _ := splitQuestionMarks(runs, stacks)
	return len(corrected) > 0 && !hasPassedCheck(runs, stacks) && custody.CanImport(ctx, im.opened.Store, im.Stack, stacks[0].ID) == nil
}

// hasPassedCheck reports whether the import's last step has already set Retain on the root stack's resources.
// CloudFormation's template then lacks the user's deletion policies.
func hasPassedCheck(runs []record.Run, stacks []*cfn.Stack) bool {
	return stacks[0].Retained() && slices.ContainsFunc(runs, func(run record.Run) bool { return run.Verb == record.VerbLetGo })
}

// warnOfQuestionMarks repeats the warning about possibly lost characters before the import's last step, because that step
// may delete other stacks before this stack blocks it.
func (ho *Handover) warnOfQuestionMarks(ctx context.Context, set *ImportSet, im *Import) {
	runs := optional.Value(ho.Runs(ctx, im.Stack))
	_, open := splitQuestionMarks(runs, im.stacks)
	if len(open) == 0 || hasPassedCheck(runs, im.stacks) {
		return
	}
	files := lists.Filter(im.savedFiles(set.request.Folder), hasQuestionMark)
	if len(files) == 0 { // The import may have begun in another checkout.
		files = optional.Value(ho.saveTemplates(ctx, set, im)) // A real ? needs no file, so a read-only folder must not stop the import.
	}
	ho.Tell(words.ImportMaybeMangled.With(strings.Join(open, ", "), cmp.Or(workspace.ShortList(files), "the saved template")))
}

// warnOfMangledLogic warns, after a refused import, about question marks in sections such as Conditions. A lost character
// there can appear as drift or as an extra resource.
func (ho *Handover) warnOfMangledLogic(im *Import, refusal error) {
	suspects := []string{"Conditions", "Mappings"}
	if _, isInvalid := errors.AsType[template.Problems](refusal); isInvalid {
		suspects = append(suspects, "Parameters", "Rules")
	}
	for i, s := range im.stacks {
		if sections := s.WithQuestionMarks(suspects...); len(sections) > 0 {
			ho.Tell(words.ImportMangledLogic.With(strings.Join(sections, ", "), im.Files[i]))
		}
	}
}

func hasQuestionMark(file string) bool {
	text := optional.Value(os.ReadFile(file)) // Skip an unreadable file, which the user cannot correct.
	return bytes.ContainsRune(text, '?')
}
