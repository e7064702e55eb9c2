package deploy

import (
	"slices"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
)

// Just after a function's role is made, Lambda can refuse the function's stream mapping with "The security token
// included in the request is invalid". Neither those words nor the request name the role. But the records show that
// the mapping uses the function, that the function uses the role, and that the role is new. Start at usesSomethingNew.

// usesSomethingNew reports whether a resource uses an object that was created or changed after since (S14).
// A change does not count if the resource has been written successfully after it.
func (t *task) usesSomethingNew(rec *record.Record, since time.Time) bool {
	sent := state.SentParams(rec)
	used := t.usedBy(rec, sent)
	if namesUnknownPrincipal(rec, used) {
		return true
	}
	isProven := func(*record.Record) bool { return false }
	if deployed := t.atStart.Generation(rec.Ref()); deployed != nil && deployed.Status == record.Created {
		usedBefore := t.usedBy(deployed, deployed.Params)
		isProven = func(r *record.Record) bool {
			isSame := func(other *record.Record) bool { return other.Stack == r.Stack && other.Ref() == r.Ref() }
			return r.TouchedAt.Before(deployed.TouchedAt) && slices.ContainsFunc(usedBefore, isSame)
		}
	}
	return slices.ContainsFunc(used, func(r *record.Record) bool { return t.changedAt(r).After(since) && !isProven(r) })
}

// changedAt returns when an object's last change ended. A table or a cluster is ready long after its last call.
func (t *task) changedAt(r *record.Record) time.Time {
	if r.TouchedAt.Before(t.lock.Since) {
		return r.TouchedAt
	}
	return later(r.TouchedAt, r.UpdatedAt)
}

// usedBy returns the records that a resource with these params relies on: what it depends on or names, all that those
// depend on, and the permissions that are attached to any of them. Another stack that the params name counts as a whole.
func (t *task) usedBy(rec *record.Record, params value.Map) []*record.Record {
	roots := slices.Clone(rec.DependsOn)
	namedStacks := map[record.StackID]bool{}
	for r := range t.records.All {
		switch {
		case !state.Mentions(value.OfMap(params), r):
		case r.Stack == rec.Stack:
			roots = append(roots, r.Ref())
		default:
			namedStacks[r.Stack] = true
		}
	}
	isOther := func(ref record.Ref) bool { return ref.ID != rec.ID }
	used := t.dependencies(lists.Filter(roots, isOther))
	for _, holder := range used {
		for _, ref := range lists.Filter(t.records.Dependents(holder.Ref()), isOther) {
			if r := t.records.Generation(ref); r != nil && t.permissionDelay(r) > 0 {
				used = append(used, r)
			}
		}
	}
	return append(used, lists.Where(t.records.Others, func(r *record.Record) bool { return namedStacks[r.Stack] })...)
}

// dependencies returns the records of refs, and of all that they depend on.
func (s *activeRun) dependencies(refs []record.Ref) (all []*record.Record) {
	seen := map[record.Ref]bool{}
	for todo := slices.Clone(refs); len(todo) > 0; todo = todo[1:] {
		if seen[todo[0]] {
			continue
		}
		seen[todo[0]] = true
		if r := s.records.Generation(todo[0]); r != nil {
			all = append(all, r)
			todo = append(todo, r.DependsOn...)
		}
	}
	return all
}

// permissionDelay returns how long a change of a record's object takes to grant what it grants, or 0 if it grants nothing.
func (s *activeRun) permissionDelay(r *record.Record) time.Duration {
	p, ok := s.env.Cloud.Provider(r.Type)
	if !ok {
		return 0
	}
	return p.Schema().PermissionDelay
}

// principalARN matches the ARN of an IAM role, user or instance profile.
var principalARN = lazy.Regexp(`:iam::\d+:(role|user|instance-profile)/[\w+=,.@/-]+`)

// namesUnknownPrincipal reports whether an unfinished create or update names a principal that neither its deployed
// values nor a record in used have. Another tool may just have made that principal.
func namesUnknownPrincipal(rec *record.Record, used []*record.Record) bool {
	known := principalsIn(rec.Params)
	for _, r := range used {
		known = append(known, principalsIn(r.Output)...)
	}
	return slices.ContainsFunc(principalsIn(state.SentParams(rec)), func(arn string) bool { return !slices.Contains(known, arn) })
}

func principalsIn(params value.Map) (arns []string) {
	for _, text := range state.Scalars(value.OfMap(params)) {
		arns = append(arns, principalARN().FindAllString(text, -1)...)
	}
	return arns
}
