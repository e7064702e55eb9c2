package describe

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/app/prepare"
	"reclaim/engine/input/asset"
	"reclaim/engine/input/project"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/delta"
)

// This file says what is in a function's new code. A plan knows only that the archive's S3 key has changed from one
// hash to another, which tells the user nothing.
//
// For example, the user commits a new file src/vat.py. The row then says "new code: + vat.py". If the files cannot be
// compared, the row says only "new code". Start at nameCode.

const (
	mostCompared   = 20 // pairs of folders for one review, since each is read whole
	filesInRow     = 3
	filesInDiff    = 20
	shortHashWidth = 8
)

// codeNews is what is known of a function's new archive.
type codeNews struct {
	files     []asset.FileChange
	isEarlier bool // the plan returns to an earlier deploy
}

// nameCode lets the rows of new code say which files it has.
func (r *Review) nameCode(ctx context.Context) {
	ctx, stopSharing := project.ShareGitAnswers(ctx, "")
	defer stopSharing()
	histories := map[*Stack]prepare.CodeHistory{}
	compared := map[[2]string][]asset.FileChange{}
	for _, row := range r.Edits() {
		for _, e := range row.Resources() {
			i := slices.IndexFunc(e.changes, Change.isNewArchive)
			change := r.changes[e.Stack.Path]
			if i < 0 || change == nil {
				continue
			}
			if _, known := histories[e.Stack]; !known {
				histories[e.Stack] = change.CodeHistory(ctx)
			}
			news := &codeNews{isEarlier: e.Stack.Plan.Basis.AsOf != ""}
			oldKey, newKey := e.changes[i].archiveKeys()
			pair := [2]string{oldKey, newKey}
			if _, known := compared[pair]; !known && len(compared) < mostCompared {
				compared[pair] = histories[e.Stack].Files(ctx, oldKey, newKey)
			}
			if !isBundle(change, e.Item().ID, compared[pair]) {
				news.files = compared[pair]
			}
			e.setCode(&e.changes[i], news, row)
		}
	}
}

// bundleFiles are what the CDK's bundlers for Node.js and Go make of a function's sources.
var bundleFiles = []string{"index.js", "index.mjs", "index.js.map", "index.mjs.map", "bootstrap"}

// isBundle reports whether some of a resource's changed files are a bundler's output, whose names say nothing about the edit.
func isBundle(c *prepare.Change, id string, files []asset.FileChange) bool {
	if !slices.ContainsFunc(files, func(f asset.FileChange) bool { return slices.Contains(bundleFiles, f.Name) }) {
		return false
	}
	declared := c.Stack.Graph.Resource(id) // Files are only known for a change with a template.
	return declared != nil && declared.IsBundled()
}

// setCode rewords a change of the entry, also in the row that it is a part of.
func (e *Entry) setCode(c *Change, news *codeNews, row *Entry) {
	e.code = news
	edits := e.edits
	edits.list = edits.list.reworded(func(text string) string {
		if text == c.Row {
			return news.row()
		}
		return text
	})
	isLead := row.Kind == OneEdit && row.Entries[0] == e
	if row != e && (isLead || row.Change == e.Change) {
		row.setEdits(edits)
	}
	e.setEdits(edits)
	c.setMentions(c.asWhole(news.row()))
}

// isNewArchive reports a change of a function's or a layer's content that is only another object in the same bucket.
func (c Change) isNewArchive() bool {
	if !isContent(c.Field.Path) || c.Drift {
		return false
	}
	old, new := c.sides()
	oldKey, newKey := c.archiveKeys()
	sameBucket := old.Get("S3Bucket").String() == new.Get("S3Bucket").String()
	return sameBucket && oldKey != newKey && hash().MatchString(oldKey) && hash().MatchString(newKey)
}

// These stand for another archive, whose old and new S3 keys are only hashes.
const (
	newCode     = "new code"
	earlierCode = "earlier code"
)

// WithoutArchiveKeys is Lines without the S3 keys of a new archive. One line says "new code" or "earlier code" instead,
// unless row, the text above the lines, says so already.
func WithoutArchiveKeys(changes []Change, row string) []Line {
	others := slices.DeleteFunc(slices.Clone(changes), Change.isNewArchive)
	lines := Lines(others, false)
	archive := slices.IndexFunc(changes, Change.isNewArchive)
	if archive < 0 {
		return lines
	}
	says := newCode
	if changes[archive].Row == earlierCode {
		says = earlierCode
	}
	if !strings.Contains(row, says) {
		lines = append(lines, Line{Op: delta.Changed, Pieces: unmarked(says)})
	}
	return lines
}

// withEarlierCode rewords the new archives among some changes, if the stack's plan returns to an earlier deploy.
func (s *Stack) withEarlierCode(changes []Change) []Change {
	for i := range changes {
		if c := &changes[i]; s.Plan.Basis.AsOf != "" && c.isNewArchive() {
			c.setMentions(c.asWhole(earlierCode))
		}
	}
	return changes
}

func (c Change) archiveKeys() (oldKey, newKey string) {
	old, new := c.sides()
	oldKey, _ = old.Get("S3Key").Str()
	newKey, _ = new.Get("S3Key").Str()
	return oldKey, newKey
}

func (n *codeNews) row() string {
	if n.isEarlier {
		return earlierCode
	}
	return words.Join(": ", newCode, n.fileList(filesInRow))
}

func shortHash(text string) string { return text[:min(len(text), shortHashWidth)] }

// fileList names the app's own files, and counts those of its dependencies.
func (n *codeNews) fileList(most int) string {
	var own []string
	for _, f := range n.files {
		switch {
		case f.IsDependency():
		case f.Comes:
			own = append(own, "+ "+f.Name)
		case f.Goes:
			own = append(own, "- "+f.Name)
		default:
			own = append(own, f.Name)
		}
	}
	var dependencies string
	if count := len(n.files) - len(own); count > 0 {
		dependencies = words.Count(count, "file") + " in node_modules"
	}
	return words.Join(", ", words.Some(own, most), dependencies)
}

// Diff is Lines for the changes of an entry's first resource, in the words of nameCode and nameObjects. It leaves out
// the S3 keys of new code, which are hashes.
func (e *Entry) Diff() []Line {
	first := e.Resources()[0]
	changes := first.Stack.ChangesOf(first.Item())
	if !slices.ContainsFunc(changes, Change.isNewArchive) {
		return e.Stack.shortenNames(Lines(changes, false))
	}
	n := cmp.Or(first.code, &codeNews{})
	says := newCode
	if e.Stack.Plan.Basis.AsOf != "" {
		says = earlierCode
	}
	lines := []Line{{Op: delta.Changed, Pieces: unmarked(words.Join(": ", says, n.fileList(filesInDiff)))}}
	others := slices.DeleteFunc(changes, Change.isNewArchive)
	above := lists.Filter(others, func(c Change) bool { return c.diffPart() < codePart })
	below := lists.Filter(others, func(c Change) bool { return c.diffPart() >= codePart })
	lines = slices.Concat(Lines(above, false), lines, Lines(below, false))
	alignLabels(lines)
	return e.Stack.shortenNames(lines)
}
