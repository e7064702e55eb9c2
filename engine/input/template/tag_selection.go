package template

import (
	"slices"
	"strings"

	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// cloudFormationTag matches the tags that CloudFormation puts on a stack's resources. Nobody else can set them.
var cloudFormationTag = lazy.Regexp(`aws:cloudformation:(stack-name|stack-id|logical-id)`)

// warnOfTagSelection warns if a property selects resources by one of CloudFormation's tags, as a backup plan or a
// policy's condition can. AWS accepts such a selection, which then silently matches nothing. A backup is blocked instead,
// because nobody would notice until a restore is needed (S78).
func (e *evaluation) warnOfTagSelection(r *Resource, property *node, v result) {
	if !e.warns || property.key == r.Schema.TagParam {
		return
	}
	tag := selectedTag(v)
	if tag == "" {
		return
	}
	if property.key == r.Schema.BacksUp {
		r.idleBackup = []Unmet{{Why: words.NoBackupByStackTag.With(tag), OfNew: true, OfEdits: true, Params: []string{property.key}, at: property}}
		return
	}
	problem := words.SelectsByStackTag.With(printable(property.key), tag).String()
	warning := words.LikelyMistake.With(e.prefix+r.declared.id, problem, words.HintSelectByOwnTag)
	e.warnings = append(e.warnings, property.notice(r.ID, warning))
}

// selectedTag returns the first of CloudFormation's tags that a key or a string within r contains, or "".
// Descriptions, and a policy's list of the tags that a request may set, select nothing.
func selectedTag(r result) string {
	if strings.HasSuffix(r.key, "Description") || strings.EqualFold(r.key, "aws:TagKeys") {
		return ""
	}
	if tag := cloudFormationTag().FindString(r.key); tag != "" {
		return tag
	}
	for _, piece := range r.v.Parts() {
		if tag := cloudFormationTag().FindString(piece.Text); tag != "" {
			return tag
		}
	}
	for _, part := range slices.Concat(r.either, r.parts()) {
		if tag := selectedTag(part); tag != "" {
			return tag
		}
	}
	return ""
}
