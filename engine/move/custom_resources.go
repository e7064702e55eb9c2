package move

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/model/names"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// This file matches custom resources. Equal properties are not enough, because a new logical ID is how a template asks
// a handler to run again. A custom resource matches only if another resource's rename explains its new ID. Without the
// move, the handler would get a Create and then a Delete, which undoes the Create's work (S67).

// A pathChange holds the old and the new address of a resource, and their construct paths if those are known.
type pathChange struct {
	from, to         record.Address
	fromPath, toPath string
	guessed          bool
}

// matchCustom returns the matches of the custom resources that were renamed along with one of the other matches, or
// with a resource that has moved.
func (d *detector) matchCustom(ctx context.Context, others []Match) []Match {
	matched := endsOf(others)
	removed := lists.Filter(d.left, func(r *record.Record) bool { return resource.IsCustom(r.Type) && !matched[r.Address()] })
	if len(removed) == 0 {
		return nil
	}
	renames := d.knownRenames(d.judgeByOwners(others))
	var moves []record.Move
	evidence := map[record.Move]Evidence{}
	for _, s := range d.stacks {
		for r, params := range d.unrecorded(ctx, &s) {
			for _, old := range removed {
				m := record.Move{From: old.Address(), To: s.address(r.ID)}
				if found, ok := d.compareCustom(m, r, params, renames); ok && !matched[m.To] {
					moves = append(moves, m)
					evidence[m] = found
				}
			}
		}
	}
	return lists.Map(withoutRivals(moves), func(m record.Move) Match {
		return Match{Old: []record.Address{m.From}, New: []record.Address{m.To}, Evidence: evidence[m]}
	})
}

// compareCustom returns the evidence that a removed custom resource has become the new resource r. Both must have the
// same handler, because no Update can change that.
func (d *detector) compareCustom(m record.Move, r *template.Resource, params value.Map, renames []pathChange) (_ Evidence, ok bool) {
	old := d.current[m.From]
	if old.Type != r.Type {
		return 0, false
	}
	change := pathChange{from: m.From, to: m.To, fromPath: old.Construct, toPath: r.Construct()}
	causes := lists.Filter(renames, change.followsFrom)
	if len(causes) == 0 {
		return 0, false
	}
	recorded := d.env.Sealer.SealMap(old.Params)
	declared := d.env.Sealer.SealMap(params)
	sameHandler := value.Equal(recorded[resource.ServiceToken], declared[resource.ServiceToken])
	hasSureCause := slices.ContainsFunc(causes, func(cause pathChange) bool { return !cause.guessed })
	if hasSureCause && value.Equal(value.OfMap(recorded), value.OfMap(declared)) {
		return RenamedAlong, sameHandler
	}
	return MaybeRenamedAlong, sameHandler
}

// knownRenames returns the renames of the certain matches, and those of the records that have moved. The latter include
// the moves of this plan, and those of an earlier run that left a custom resource behind.
func (d *detector) knownRenames(matches []Match) (renames []pathChange) {
	for _, m := range lists.Filter(matches, Match.Certain) {
		from, to := m.Old[0], m.New[0]
		renames = append(renames, pathChange{from: from, to: to, fromPath: d.current[from].Construct,
			toPath: d.declared(to).Construct(), guessed: m.Evidence.Guessed()})
	}
	for at, r := range d.current {
		for _, was := range r.Arrivals() {
			if now := d.declared(at); now != nil {
				renames = append(renames, pathChange{from: was.From, to: at, fromPath: was.Construct, toPath: now.Construct()})
			}
		}
	}
	return renames
}

// followsFrom reports whether another resource's rename explains the change. If Jobs/Queue becomes Orders/Queue, then
// Jobs/Setting becomes Orders/Setting.
func (c pathChange) followsFrom(cause pathChange) bool {
	if c.from.Stack != cause.from.Stack || c.to.Stack != cause.to.Stack {
		return false
	}
	if slices.Contains([]string{c.fromPath, c.toPath, cause.fromPath, cause.toPath}, "") {
		return c.followsByID(cause)
	}
	for rename, ok := names.NewRename(cause.fromPath, cause.toPath), true; ok; rename, ok = rename.Outer() {
		isBelow := names.Within(c.fromPath, rename.From) && c.toPath == rename.To+c.fromPath[len(rename.From):]
		isNamedAfter := names.IsNamedAfter(c.fromPath, rename.From) && rename.Maps(c.fromPath, c.toPath)
		changesAddress := rename.From != rename.To || c.from.Stack != c.to.Stack
		if changesAddress && (isBelow || isNamedAfter) {
			return true
		}
	}
	return false
}

// followsByID is followsFrom for a template without construct paths. If Files becomes Uploads, then FilesNotifications
// becomes UploadsNotifications.
func (c pathChange) followsByID(cause pathChange) bool {
	rest, found := strings.CutPrefix(names.Stem(c.from.ID), names.Stem(cause.from.ID))
	return found && names.Stem(c.to.ID) == names.Stem(cause.to.ID)+rest
}
