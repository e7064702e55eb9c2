package cause

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/exposure"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// This file is like causes.go, for causes in other stacks. For example, one deploy replaces the queue Jobs in the stack
// data, and a function in api imports the queue's URL. The function changes, although nobody edited it.
//
// To prove that, the old and the new URL are both replaced by one placeholder for data:Jobs (importMask). If the
// function's params then equal its record, Jobs is the only cause. Start at traceImports. replacedImports similarly
// keeps a policy that switches to the new queue from being reported as new access.

// traceImports sets FollowsAcross on the items that change only because objects in other stacks change. An unclear case
// is treated as an edit.
func traceImports(ctx context.Context, d *pass.Draft, items []plan.Item) {
	renewals := renewalsOf(d.Env.Earlier)
	if len(renewals) == 0 {
		return
	}
	before, _ := record.UsedApart(d.Runs)
	mask := newImportMask(renewals, before, pass.BasisOf(d.Env, d.Graph).Answers)
	for i := range items {
		it := &items[i]
		if s := changedSubject(d, it); s != nil && !hasEditBesideFields(it, s) {
			it.FollowsAcross = renewalsBehind(ctx, d, it, s, mask)
		}
	}
}

// A renewal is a resource in an earlier stack of this deploy whose exported values may change, because it gets a new
// object or because an output depends on its update.
type renewal struct {
	at       record.Address
	oldID    string   // the physical ID of the old object
	newTexts []string // strings that include the new object's name, if that is known
}

// mark returns the placeholder that is substituted for values of both the old and the new object.
func (r renewal) mark() string { return exposure.Awaited(plan.Qualified(r.at.Stack, r.at.ID)) }

func renewalsOf(earlier plan.Earlier) (all []renewal) {
	for _, p := range earlier {
		awaited := plan.Awaited(value.ListOf(lists.Map(p.Outputs, func(o plan.Output) value.Value { return o.Value })...))
		for i := range p.Items {
			it := &p.Items[i]
			at := record.Address{Stack: p.Stack.Name, ID: it.ID}
			switch {
			case it.BringsNew() && formerObject(p, it) != "":
				all = append(all, renewal{at: at, oldID: formerObject(p, it), newTexts: newTexts(it)})
			case it.Action == action.Update && slices.Contains(awaited, it.ID):
				all = append(all, renewal{at: at, oldID: it.Physical})
			}
		}
	}
	return all
}

// formerObject returns the physical ID of the object that an item's new object replaces, or "".
func formerObject(p *plan.Plan, it *plan.Item) string {
	for _, id := range it.CausedBy {
		if former := p.Item(id, 0); former != nil && former.Removal {
			return former.Physical
		}
	}
	return it.Old
}

func newTexts(it *plan.Item) []string {
	values := []value.Value{value.Of(it.Name), value.OfMap(it.Desired)}
	for _, f := range it.Fields { // A replacement keeps its values only in Fields; see trim.
		values = append(values, f.Desired)
	}
	return state.Scalars(value.ListOf(values...))
}

// An importMask replaces the imported values of a renewal's old and new object with one placeholder, so that they
// compare equal.
type importMask struct {
	renewals []renewal
	texts    *strings.Replacer
}

// newImportMask builds a mask from the lookup results of the stack's last deploy and those of the current plan.
func newImportMask(renewals []renewal, before, now []resource.Answered) importMask {
	marks := map[string]string{}
	var texts []string
	for _, a := range lists.Filter(slices.Concat(before, now), resource.Answered.IsFromStack) {
		text, _ := a.Value.Str()
		i := slices.IndexFunc(renewals, func(r renewal) bool {
			if pass.HasValue(before, a.Value) {
				return state.MentionsID(a.Value, state.OwnName(r.oldID))
			}
			return slices.Contains(r.newTexts, state.OwnName(text))
		})
		// An alias ARN also contains its function's name, so prefer a match of the whole ID.
		if exact := slices.IndexFunc(renewals, func(r renewal) bool { return r.oldID == text }); exact >= 0 {
			i = exact
		}
		if i >= 0 && text != "" {
			marks[text] = renewals[i].mark()
			texts = append(texts, text)
		}
		if name := qualifiedName(text); i >= 0 && name != "" {
			marks[name] = renewals[i].mark()
			texts = append(texts, name)
		}
	}
	slices.SortFunc(texts, func(a, b string) int { return cmp.Compare(len(b), len(a)) }) // longest first: jobs-2 before jobs
	var pairs []string
	for _, text := range texts {
		pairs = append(pairs, text, marks[text])
	}
	return importMask{renewals, strings.NewReplacer(pairs...)}
}

// qualifiedName returns the NAME:QUALIFIER suffix of a qualified ARN, such as a Lambda alias ARN, and otherwise "". A
// record may store that short form instead of the imported ARN.
func qualifiedName(arn string) string {
	const beforeName = 6 // arn:PARTITION:SERVICE:REGION:ACCOUNT:TYPE
	fields := strings.Split(arn, ":")
	if fields[0] != "arn" || len(fields) != beforeName+2 {
		return ""
	}
	return strings.Join(fields[beforeName:], ":")
}

func (k importMask) apply(params value.Map) value.Map {
	marked := exposure.WithTexts(params, func(ref string) string {
		id, _, _ := strings.Cut(ref, ".")
		return renewal{at: plan.AwaitedAddress(id)}.mark()
	})
	return value.OfMap(marked).Rewrite(func(leaf value.Value) value.Value {
		text, _ := leaf.Str()
		if masked := k.texts.Replace(text); masked != text {
			return value.Of(masked)
		}
		return leaf
	}).Fields()
}

// renewalsBehind returns the resources in other stacks that cause an item's changes. It returns nil if any change is
// explained neither by them nor by a resource in the item's own stack.
func renewalsBehind(ctx context.Context, d *pass.Draft, it *plan.Item, s *decide.Subject, mask importMask) (causes []record.Address) {
	now := resource.Normalized(ctx, d.Env.Cloud, it.Type, mask.apply(s.Desired))
	before := resource.Normalized(ctx, d.Env.Cloud, it.Type, mask.apply(state.SentParams(s.Record)))
	edited := diff.Edited(s.Provider.Schema(), now, before, d.Env.Sealer)
	for _, f := range lists.Filter(it.Fields, func(f diff.Field) bool { return f.Changes() && len(f.Follows) == 0 }) {
		isDrift := !f.Edited && f.Verdict != diff.Unknown
		if isDrift || slices.Contains(edited, f.Path.Top()) {
			return nil
		}
		used := lists.Filter(mask.renewals, func(r renewal) bool { return mentions(now[f.Path.Top()], value.Of(r.mark())) })
		if len(used) == 0 {
			return nil
		}
		causes = append(causes, lists.Map(used, func(r renewal) record.Address { return r.at })...)
	}
	return lists.Unique(causes)
}
