package project

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/support/lists"
)

// This file tells, line by line, whether a work tree has any edit of a release. For example, a release adds a line to the
// end of a template, a merge adds a topic at its top, and "git revert" removes that line. The template equals no earlier
// version, but has nothing of the release. Start at LacksEdits.
//
// The lines are compared, and not the commits, so a cherry-pick or a squash counts like the release itself. Another text in
// the place of an edit may be a fix, or the same fault in other words, so that edit counts as kept.

// earlierVersions is how many versions of a file count as what it was before a release. Reverting several releases returns
// to an older one than the last.
const earlierVersions = 10

// LacksEdits reports whether two commits differ at or below some paths, and the work tree has none of those edits. nil means
// all paths. A file that is not as the earlier commit had it can be judged only if the clone has its old contents.
func (h *History) LacksEdits(ctx context.Context, earlier, later string, paths []string) (bool, error) {
	edits, differs, err := h.editsBetween(ctx, earlier, later, paths)
	if err != nil || len(edits) == 0 {
		return false, err
	}
	ofApp, err := h.between(ctx, earlier, later, h.widened(ctx, orEverything(paths))) // All its stacks share one answer.
	if err != nil {
		return false, err
	}
	blobs, err := h.Blobs(ctx, lists.Map(ofApp, func(edit BlobChange) string { return edit.Path }))
	if err != nil {
		return false, err
	}
	for _, edit := range edits {
		now, isFile := blobs[edit.Path]
		isAsBefore := !differs[edit.Path] && (!isFile || now == edit.Old)
		if isAsBefore {
			continue
		}
		lacks := false
		switch {
		case !isFile, edit.Old == "", edit.New == "", now == edit.New: // No lines can be compared, or all are the release's.
		case now == "":
			lacks, err = h.hasMovedOld(ctx, edit, lists.SortedKeys(differs))
		default:
			lacks, err = h.lacksLines(ctx, earlier, later, edit)
		}
		if !lacks || err != nil {
			return false, err
		}
	}
	return true, nil
}

// hasMovedOld is LacksEdits for a file that is gone, perhaps because its folder was renamed. Some of the changed files must
// have its name, and each of those its old contents.
func (h *History) hasMovedOld(ctx context.Context, file BlobChange, changed []string) (bool, error) {
	hasItsName := func(other string) bool { return other != file.Path && path.Base(other) == path.Base(file.Path) }
	namesakes := lists.Filter(changed, hasItsName)
	blobs, err := h.Blobs(ctx, namesakes)
	differs := func(namesake string) bool { return blobs[namesake] != file.Old }
	return len(namesakes) > 0 && !slices.ContainsFunc(namesakes, differs), err
}

// lacksLines is LacksEdits for one file. All its diffs start from the later commit, so that their line numbers agree.
func (h *History) lacksLines(ctx context.Context, earlier, later string, file BlobChange) (bool, error) {
	undo, undoErr := h.hunks(ctx, file.Path, "diff-tree", later, earlier)
	made, madeErr := h.hunks(ctx, file.Path, "diff-index", later)
	before, beforeErr := h.git(ctx, "cat-file", "blob", file.Old)
	if err := cmp.Or(undoErr, madeErr, beforeErr); err != nil || len(undo) == 0 { // A binary file has no hunks.
		return false, err
	}
	others := lists.Filter(made, func(m hunk) bool { return !m.isAmong(undo) })
	if addsAgain(others, undo, before) {
		return false, nil
	}
	open := lists.Filter(undo, func(u hunk) bool { return !u.isAmong(made) })
	if len(open) == 0 {
		return true, nil
	}
	commits, err := h.gitAt(ctx, []string{file.Path}, "rev-list", "--max-count="+strconv.Itoa(earlierVersions), earlier)
	if err != nil {
		return false, err
	}
	for commit := range strings.FieldsSeq(commits) {
		further, err := h.hunks(ctx, file.Path, "diff-tree", later, commit)
		if err != nil {
			return false, err
		}
		taken := lists.Filter(others, func(m hunk) bool { return m.isAmong(further) })
		open = slices.DeleteFunc(open, func(u hunk) bool { return slices.ContainsFunc(taken, u.isCoveredBy) })
		if len(open) == 0 {
			return true, nil
		}
	}
	return false, nil
}

// addsAgain reports whether some hunks add what undoing a release removes, as when its lines have only moved. A line that the
// file had before, such as "Properties:", counts only together with the rest of its hunk.
func addsAgain(hunks, undo []hunk, before string) bool {
	added := lineSet(slices.Concat(lists.Map(hunks, func(h hunk) []string { return h.added })...))
	known := lineSet(strings.Split(before, "\n"))
	return slices.ContainsFunc(undo, func(u hunk) bool {
		released := lists.SortedKeys(lineSet(u.removed))
		again := lists.Filter(released, func(line string) bool { return added[line] })
		isWhole := len(again) > 0 && len(again) == len(released)
		return isWhole || slices.ContainsFunc(again, func(line string) bool { return !known[line] })
	})
}

// lineSet returns the lines that are not blank, without their indentation.
func lineSet(lines []string) map[string]bool {
	set := map[string]bool{}
	for _, line := range lines {
		set[strings.TrimSpace(line)] = true
	}
	delete(set, "")
	return set
}

// A hunk replaces the lines that follow the first start lines of a file.
type hunk struct {
	start          int
	removed, added []string
}

func (h hunk) end() int { return h.start + len(h.removed) }

func (h hunk) isAmong(hunks []hunk) bool {
	return slices.ContainsFunc(hunks, func(other hunk) bool {
		return h.start == other.start && h.end() == other.end() && slices.Equal(h.added, other.added)
	})
}

// isCoveredBy reports whether another hunk removes all that h removes or, if h only adds lines, adds those too.
func (h hunk) isCoveredBy(other hunk) bool {
	if h.start < other.start || h.end() > other.end() {
		return false
	}
	isMissing := func(line string) bool { return !slices.Contains(other.added, line) }
	return len(h.removed) > 0 || !slices.ContainsFunc(h.added, isMissing)
}

// hunks runs one of git's diff commands for a file. It drops the space at the end of each line.
func (h *History) hunks(ctx context.Context, file, command string, commits ...string) (hunks []hunk, _ error) {
	out, err := h.gitAt(ctx, []string{file}, append([]string{command, "--patch", "--unified=0"}, commits...)...)
	if err != nil {
		return nil, err
	}
	for line := range strings.Lines(out) {
		text := strings.TrimRight(line[1:], " \t\r\n")
		switch last := len(hunks) - 1; {
		case line[0] == '@': // "@@ -FIRST,COUNT", where FIRST is the line before the hunk if it removes none
			var first int
			_, err := fmt.Sscanf(line, "@@ -%d", &first)
			if err != nil {
				return nil, fmt.Errorf("git %s: %w", command, err)
			}
			if !strings.HasPrefix(line, fmt.Sprintf("@@ -%d,0 ", first)) {
				first--
			}
			hunks = append(hunks, hunk{start: first})
		case last < 0: // the file's header
		case line[0] == '-':
			hunks[last].removed = append(hunks[last].removed, text)
		case line[0] == '+':
			hunks[last].added = append(hunks[last].added, text)
		}
	}
	return hunks, nil
}
