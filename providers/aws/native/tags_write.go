package native

import (
	"context"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// maxTags is most services' quota. Old and new tags count together, so a swap near it must remove first.
const maxTags = 50

// A tagEdit sets and removes some tags, and keeps all others.
type tagEdit struct {
	set    map[string]string
	remove []string
	detail string   // see resource.Call
	params []string // likewise
}

func (e tagEdit) call(op Op, run func(context.Context) error) []resource.Call {
	return []resource.Call{{Name: op.Name, Detail: e.detail, Params: e.params, Run: run}}
}

func (p *Provider) ownershipTagCalls(c resource.Change) []resource.Call {
	edit := tagEdit{set: c.Own, remove: c.Disown, detail: "ownership tags"}
	if p.Tags.takesOnlyWholeSet() {
		return p.replaceTagCalls(c, edit)
	}
	return slices.Concat(p.addTagCalls(c, edit), p.removeTagCalls(c, edit))
}

func (p *Provider) templateTagCalls(c resource.Change) []resource.Call {
	param := p.Type.Schema.TagParam
	if param == "" || !slices.Contains(c.Write, param) {
		return nil
	}
	wanted := wire.Tags(c.Desired[param])
	var observed map[string]string
	if c.Observed.Params[param].IsSet() {
		observed = wire.Tags(c.Observed.Params[param])
	}
	set, remove := wire.TagChange(wanted, wire.Tags(c.Recorded[param]), observed)
	if p.Tags.Fold {
		remove = withoutRespelled(remove, wanted)
	}
	edit := tagEdit{set: set, remove: remove, detail: "tags", params: []string{param}}
	mayExceedQuota := len(wanted)+len(remove)+len(c.Observed.Owner) > maxTags
	switch {
	case p.Tags.takesOnlyWholeSet():
		return p.replaceTagCalls(c, edit)
	case mayExceedQuota:
		return slices.Concat(p.removeTagCalls(c, edit), p.addTagCalls(c, edit))
	}
	return slices.Concat(p.addTagCalls(c, edit), p.removeTagCalls(c, edit))
}

// withoutRespelled drops the old spellings of wanted names. Where case is ignored, removing one would also remove the new one.
func withoutRespelled(names []string, wanted map[string]string) []string {
	for kept := range wanted {
		names = slices.DeleteFunc(names, func(old string) bool { return strings.EqualFold(kept, old) })
	}
	return names
}

func (p *Provider) addTagCalls(c resource.Change, edit tagEdit) []resource.Call {
	if len(edit.set) == 0 {
		return nil
	}
	return edit.call(p.Tags.Add, func(ctx context.Context) error {
		return p.sendTags(ctx, c, p.Tags.Add, "Tags", p.Tags.encode(edit.set))
	})
}

func (p *Provider) removeTagCalls(c resource.Change, edit tagEdit) []resource.Call {
	if len(edit.remove) == 0 {
		return nil
	}
	namesMayBeSecret := c.Recorded[p.Type.Schema.TagParam].HasSensitive()
	if !namesMayBeSecret {
		edit.detail += " " + strings.Join(edit.remove, ", ")
	}
	return edit.call(p.Tags.Remove, func(ctx context.Context) error {
		return p.sendTags(ctx, c, p.Tags.Remove, "TagKeys", value.Of(edit.remove))
	})
}

func (p *Provider) replaceTagCalls(c resource.Change, edit tagEdit) []resource.Call {
	if len(edit.set)+len(edit.remove) == 0 {
		return nil
	}
	return edit.call(p.Tags.Replace, func(ctx context.Context) error { return p.replaceTags(ctx, c, edit) })
}

// replaceTags reads the set right before it writes it, so that tags of others survive (S26).
func (p *Provider) replaceTags(ctx context.Context, c resource.Change, edit tagEdit) error {
	o, _, err := p.Head(ctx, c.Key)
	if err == nil {
		err = p.fetchTags(ctx, earlyCalls{}, o)
	}
	if err != nil {
		return err
	}
	all := map[string]string(o.Owner)
	maps.Copy(all, wire.Tags(o.Params[p.Type.Schema.TagParam]))
	// The ownership tags are written first, and a late read would bring back the old ones.
	maps.Copy(all, c.Own)
	maps.Copy(all, edit.set)
	for _, name := range slices.Concat(c.Disown, edit.remove) {
		delete(all, name)
	}
	return p.sendTags(ctx, c, p.Tags.Replace, "Tags", p.Tags.encode(all))
}

// sendTags sends one tagging operation, with v as the given member.
func (p *Provider) sendTags(ctx context.Context, c resource.Change, op Op, member string, v value.Value) error {
	at, err := p.tagAddress(ctx, c.Key, c.Observed.Output)
	if err != nil {
		return err
	}
	_, _, err = p.call(ctx, op, at.With(member, v), false)
	return wire.Conceal(p.busyIfChanging(ctx, err, c.Key), c.Desired)
}

func (t Tags) takesOnlyWholeSet() bool { return t.Replace.Name != "" }

// encode returns tags in the form that the service takes.
func (t Tags) encode(tags map[string]string) value.Value {
	if t.List {
		return wire.TagList(tags)
	}
	return value.Of(tags)
}
