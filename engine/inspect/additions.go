package inspect

import (
	"maps"
	"slices"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/planner"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// What somebody has added to a list or a map of the template is drift too, such as a rule of a security group. That is known only
// once all resources are read, because another one may declare it.

// markAdditions adds those fields, and notes the access that any drift has opened.
func (in *Inspection) markAdditions(all []Resource) {
	records := lists.Map(all, func(r Resource) record.Record {
		rec := record.Record{ID: r.ID, Type: r.Type, Physical: r.Physical, Status: record.Created, Params: r.Declared}
		if r.Object != nil {
			rec.Output = r.Object.Output
		}
		return rec
	})
	byText := state.New(records, nil).ByText()
	for i := range all {
		r := &all[i]
		if r.State == Gone && r.sides.before != nil {
			r.noteLostDenials(all)
		}
		if r.Object == nil || r.sides.before == nil {
			continue
		}
		siblings := planner.Siblings{ByText: byText, Cloud: in.env.Cloud, Sealer: r.sides.sealer}
		undeclared := lists.Filter(r.sides.additions(r.Object), func(f diff.Field) bool {
			param := r.sides.schema.Param(f.Path.Top())
			return !in.isStackTag(f) && siblings.Declarers(&records[i], &f, param) == nil
		})
		for _, ofParam := range lists.GroupBy(undeclared, func(f diff.Field) string { return f.Path.Top() }) {
			r.add(ofParam)
		}
		r.noteOpened()
		r.addStrayPolicy(all)
	}
}

// additions returns the members of lists and maps that only the read has.
func (c sides) additions(obs *resource.Observation) []diff.Field {
	return lists.Filter(c.compared(c.before, obs), func(f diff.Field) bool {
		isSomebodys := isExtraItem(f) || f.Member == diff.OfShared || (f.Outside && (f.Member == diff.OfOwn || f.Added != nil))
		wasTried := c.tried != nil && !value.Equal(AsTexts(c.tried[f.Path.Top()]), AsTexts(c.before[f.Path.Top()]))
		mayBeOurs := f.Member != diff.OfOwn && c.before[f.Path.Top()].HasUnknown() // An unknown item may be this one, but a map's keys are known.
		isTheServices := diff.IsFilledItem(c.schema.Param(f.Path.Top()), nil, f.Observed)
		return isSomebodys && !isTheServices && !wasTried && !mayBeOurs
	})
}

// isExtraItem reports whether a field is a named item that only the read has, in a list that the template describes as a whole.
// Examples are a bucket's lifecycle rule and a table's index.
func isExtraItem(f diff.Field) bool { return f.Verdict == diff.Differs && f.Desired.IsNil() }

// hideTexts is for a value that somebody else has set, since any of its texts may be a secret (S32).
func hideTexts(v value.Value) value.Value {
	return v.Rewrite(func(part value.Value) value.Value {
		if part.Kind() == value.String {
			return value.Of(mask).AsSensitive()
		}
		return part
	})
}

// isStackTag reports whether a field is a tag that CloudFormation, or an import on trial, puts on a stack's resources.
func (in *Inspection) isStackTag(f diff.Field) bool {
	steps := f.Path.Steps()
	key := steps[len(steps)-1].Name
	ofStack := slices.ContainsFunc(in.stacks, func(s *stack) bool { return hasTag(s.Stack, key) })
	isReserved := strings.HasPrefix(key, "aws:") || resource.IsMark(key)
	return isTags(f.Path) && (ofStack || isReserved)
}

func hasTag(s *cfn.Stack, key string) bool {
	_, has := s.Tags[key]
	return has
}

func isTags(path value.Path) bool { return strings.HasSuffix(path.Top(), "Tags") }

// add gives the resource a field for what was added to one param. If the template does not set that param, only what lets somebody in counts.
func (r *Resource) add(members []diff.Field) {
	param := r.sides.schema.Param(members[0].Path.Top())
	declared := r.sides.before[param.Name]
	var fields []Field
	var items []value.Value
	for _, m := range members {
		switch isItem := param.Type == resource.TList && len(m.Path.Steps()) <= 2; {
		case isExtraItem(m):
			fields = append(fields, Field{Path: m.Path, Now: hideTexts(m.Observed), Added: true, notBefore: true})
		case isItem && m.Added != nil:
			items = append(items, m.Added...)
		case isItem:
			items = append(items, m.Observed)
		case isTags(m.Path):
			fields = append(fields, Field{Path: m.Path, Now: m.Observed, Added: true})
		default: // Somebody's variable may be a secret (S32).
			fields = append(fields, Field{Path: m.Path, Now: value.Of(mask).AsSensitive(), Added: true})
		}
	}
	if len(items) > 0 {
		now := value.ListOf(slices.Concat(declared.Items(), items)...)
		fields = append(fields, Field{Path: value.Path("").Child(param.Name), Before: declared, Now: now, Added: true})
	}
	if !declared.IsSet() && len(r.opens(r.sides.before, r.paramsWith(fields))) == 0 {
		return
	}
	for _, f := range fields {
		if r.HasTried {
			f.Tried = f.Before
		}
		r.Fields = append(r.Fields, r.sides.concealed(f))
	}
	r.State = Differs
}

func (r *Resource) noteOpened() {
	now := r.paramsWith(lists.Filter(r.Fields, Field.IsDrift))
	r.Opened = r.opens(r.sides.before, now)
	r.Closed = r.opens(now, r.sides.before)
	hasSecret := slices.ContainsFunc(r.sides.before.Keys(), r.sides.hides)
	if len(r.edited) == 0 || hasSecret {
		return
	}
	r.Opened = nil // It is open only where a copy was edited.
	for _, own := range r.edited {
		before := maps.Clone(own.Params)
		maps.Copy(before, r.sides.before.Without(r.sides.schema.Key...))
		r.Opened = append(r.Opened, r.opens(before, own.Params)...)
		r.say(words.InspectCopyEdited, r.sides.schema.Physical(own.Key))
	}
}

// noteLostDenials notes what a resource that is gone no longer forbids, where something is left to reach.
func (r *Resource) noteLostDenials(all []Resource) {
	r.Opened = slices.DeleteFunc(r.opens(r.sides.before, nil), func(c exposure.Change) bool {
		isGoneSubject := func(other Resource) bool {
			return other.State == Gone && (c.Subject == other.Physical || c.Subject == exposure.Mention(other.ID))
		}
		return !c.Deny || slices.ContainsFunc(all, isGoneSubject)
	})
}

// SetOutside returns what somebody has set of a param that the template does not declare. That matters once a template begins to.
// Its texts are hidden, since they may be secrets (S32).
func (r *Resource) SetOutside(param string) []Field {
	isListed := slices.ContainsFunc(r.Fields, func(f Field) bool { return f.Path.Top() == param })
	if r.Object == nil || r.sides.before == nil || isListed || isTags(value.Path(param)) {
		return nil
	}
	set := lists.Filter(r.sides.compared(r.sides.before, r.Object), func(f diff.Field) bool {
		return f.Outside && f.Member != diff.OfShared && f.Path.Top() == param
	})
	return lists.Map(set, func(f diff.Field) Field { return Field{Path: f.Path, Now: hideTexts(f.Observed)} })
}

// ReopenedBy returns the access that a new value opens in a param where drift had closed some. A value that cannot be compared counts
// as the template's old one.
func (r *Resource) ReopenedBy(param string, next value.Value) []exposure.Change {
	closed := lists.Filter(r.Closed, func(c exposure.Change) bool { return c.Path.Top() == param })
	if len(closed) == 0 || next.HasUnknown() {
		return closed
	}
	now := r.paramsWith(lists.Filter(r.Fields, Field.IsDrift))
	return r.opens(now, now.With(param, next))
}

// paramsWith returns what CloudFormation believes, but with some fields as they were read.
func (r *Resource) paramsWith(fields []Field) value.Map {
	now := r.sides.before
	for _, f := range fields {
		switch name := f.Path.Top(); {
		case r.sides.hides(name):
			// The read has the secret in the clear.
		case f.Added && string(f.Path) == name:
			now = now.With(name, f.Now)
		case f.notBefore:
			now = now.With(name, r.Object.Params[name])
		}
	}
	return now
}

// opens returns the access that a change of params opens. Outbound traffic is left out, since AWS allows all of it by default.
func (r *Resource) opens(from, to value.Map) []exposure.Change {
	seal := r.sides.sealer.SealMap
	aliases := exposure.Aliases{r.Physical: r.ID}
	changes := exposure.Compare(r.sides.schema.Exposure, exposure.Resource{ID: r.ID, Aliases: aliases, Old: seal(from), New: seal(to), MayUnset: true})
	return lists.Filter(changes, func(c exposure.Change) bool { return c.Opens() && !c.Outbound })
}
