package prepare

import (
	"maps"
	"slices"

	"reclaim/engine/input/params"
	"reclaim/engine/model/record"
	"reclaim/engine/release"
)

// giveFiles takes the tags of the parameter files, and then those of --tags. It refuses a file that is for another template.
func (t *Target) giveFiles(tagArgs []string) error {
	var args []string
	for _, file := range t.parameterFiles {
		if err := file.CheckTemplate(t.File); err != nil {
			return err
		}
		args = append(args, file.Tags...)
	}
	args = slices.DeleteFunc(args, func(arg string) bool { return slices.Contains(tagArgs, arg) }) // A suggested command has both.
	return t.giveTags(append(args, tagArgs...))
}

// giveTags takes the values of --tags.
func (t *Target) giveTags(args []string) (err error) {
	if len(args) > 0 {
		t.TagArgs = args
		t.givenTags, err = params.ParseTags(args)
	}
	return err
}

// ownTags are those of a stack's tags that outlast their source: a deploy that gives none keeps them. It is nil if none are given.
func (t *Target) ownTags() map[string]string {
	if t.sam == nil || t.sam.Tags == nil {
		return t.givenTags
	}
	tags := maps.Clone(t.sam.Tags)
	maps.DeleteFunc(tags, func(key, _ string) bool { return t.listedTags[key] != "" })
	maps.Copy(tags, t.givenTags)
	return tags
}

// keepTags gives a target the last deploy's own tags unless it has new ones, and reports whether there were any.
func (t *Target) keepTags() bool {
	if t.ownTags() != nil {
		return false
	}
	if t.Basis != nil {
		t.KeptTags = t.Basis.Tags
		return len(t.KeptTags) > 0
	}
	if last := record.LastWithParameters(t.runs); last != nil {
		t.KeptTags = last.Basis.Tags
		if release.OriginOf(last, t.runs).Verb == record.VerbImport {
			t.KeptTags = t.withoutGivenTags(t.KeptTags)
		}
	}
	return len(t.KeptTags) > 0
}

// withoutGivenTags drops the keys that the target's app or reclaim.yaml gives. CloudFormation's stack mostly had them from there,
// and a kept copy would hide their later edits.
func (t *Target) withoutGivenTags(imported map[string]string) map[string]string {
	bare := *t
	bare.KeptTags = nil
	kept := maps.Clone(imported)
	for key := range bare.Tags() {
		delete(kept, key)
	}
	return kept
}

// StoredTags are what the next deploy keeps.
func (t *Target) StoredTags() map[string]string {
	if own := t.ownTags(); own != nil {
		return own
	}
	return t.KeptTags
}

// Tags merges a stack's tags, weakest source first.
func (t *Target) Tags() map[string]string {
	tags := map[string]string{}
	if t.CDK != nil {
		maps.Copy(tags, t.CDK.Tags)
	}
	maps.Copy(tags, t.appTags)
	maps.Copy(tags, t.KeptTags)
	maps.Copy(tags, t.listedTags)
	maps.Copy(tags, t.ownTags())
	return tags
}
