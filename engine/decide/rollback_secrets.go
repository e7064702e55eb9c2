package decide

import (
	"slices"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
)

// A team rotates a key, so its next release gives a function both new code and a new NoEcho variable. The code is bad. The
// earlier key is not stored (S32), and Lambda takes the variables only all at once.
//
// The rollback then uses the key that the read shows, if its hash proves that Reclaim has sent it. So the code goes back,
// and only that one value stays (S24). A key that the release has not changed comes from the read in the same way, and
// nobody has to pass it. Start at takeLiveSecrets.

// A LeftSecret is a value that a rollback leaves as the release has it, because the earlier one has a secret.
type LeftSecret struct {
	Path value.Path
	// Parameters would give the earlier secrets again. One that the template had as text has none.
	Parameters []string
}

// LeftSecrets returns the secrets that a rollback leaves.
func (s *Subject) LeftSecrets() []LeftSecret { return s.leftSecrets }

// secretPlace has the values at one place of a resource. Those that the record has are sealed.
type secretPlace struct {
	path                          value.Path // up to the first list
	want, live, recorded, pending value.Value
	isInList                      bool
}

// takeLiveSecrets replaces the withheld secrets in a rollback's desired params by the deployed ones, where that is safe.
func (s *Subject) takeLiveSecrets() {
	if len(s.withheld) == 0 || !s.shared.isRollback() || s.Look.Obs == nil {
		return
	}
	whole := secretPlace{want: value.OfMap(s.Desired), live: value.OfMap(s.Look.Obs.Params),
		recorded: value.OfMap(s.Record.Params), pending: value.OfMap(s.Record.Pending)}
	s.Desired = s.withLiveSecrets(whole).Fields()
}

func (s *Subject) withLiveSecrets(p secretPlace) value.Value {
	switch {
	case p.want.Kind() == value.Hash:
		return s.recordedSecret(p)
	case len(template.WithheldIn(p.want)) == 0 && !p.want.HasHash():
	case p.want.Kind() == value.Unknown:
		return s.deployedSecret(p, template.WithheldIn(p.want))
	case p.want.Sensitive(): // It is hashed as a whole, so no part of it can be matched.
	case p.want.Kind() == value.Object:
		members := value.Map{}
		for _, name := range p.want.Fields().Keys() {
			members[name] = s.withLiveSecrets(p.member(name))
		}
		return value.OfMap(members)
	case p.want.Kind() == value.List:
		return value.ListOf(lists.Map(p.want.Items(), func(item value.Value) value.Value { return s.withLiveSecrets(p.item(item)) })...)
	}
	return p.want
}

// recordedSecret is for a place at which the record has the earlier secret. An unfinished update may have sent another.
func (s *Subject) recordedSecret(p secretPlace) value.Value {
	shown := s.shownSecret(p.want, s.Look.Obs.Params[p.path.Top()])
	if !shown.HasHash() || p.isSettled() {
		return shown
	}
	return s.deployedSecret(p, lists.Filter(s.withheld, func(w template.Withheld) bool { return value.Equal(w.Hash, p.want) }))
}

// shownSecret returns the part of a live param that has a hash, and otherwise that hash.
func (s *Subject) shownSecret(hash, param value.Value) value.Value {
	found := hash
	param.Walk("", func(_ value.Path, part value.Value) bool {
		if !part.HasHash() && value.Equal(s.Sealer.Seal(part.AsSensitive()), hash) {
			found = part.AsSensitive()
		}
		return true
	})
	return found
}

// deployedSecret returns the deployed value in place of one that waits for some secrets, or that value itself if the deployed
// one is in doubt or would stop working.
func (s *Subject) deployedSecret(p secretPlace, secrets []template.Withheld) value.Value {
	hash := s.Sealer.Seal(p.live.AsSensitive())
	isOurs := p.live.IsScalar() && (value.Equal(hash, p.recorded) || value.Equal(hash, p.pending))
	deployed := p.live.AsSensitive()
	switch {
	case isOurs && len(secrets) == 1 && value.Equal(secrets[0].Hash, hash): // It is the earlier secret.
		return deployed
	case isOurs && !s.namesDroppedDependency(p.live.Reveal()):
	case p.live.IsNil() && p.recorded.Kind() == value.Hash && p.isSettled(): // No read shows a database's password.
		deployed = p.recorded
	default:
		return p.want
	}
	parameters := lists.Map(secrets, func(w template.Withheld) string { return w.Parameter })
	s.leftSecrets = append(s.leftSecrets, LeftSecret{Path: p.path, Parameters: lists.Without(parameters, "")})
	return deployed
}

// namesDroppedDependency reports whether a text, such as a URL with a password, names an object that the resource stops
// depending on. The rollback may delete that object.
func (s *Subject) namesDroppedDependency(text string) bool {
	isInText := func(name string) bool { return !value.IsTooShort(name) && strings.Contains(text, name) }
	return slices.ContainsFunc(s.Record.DependsOn, func(used record.Ref) bool {
		r := s.shared.records.Generation(used)
		if r == nil || slices.Contains(s.Refs, used) {
			return false
		}
		return isInText(r.Physical) || slices.ContainsFunc(state.Scalars(value.OfMap(r.Output)), isInText)
	})
}

// isSettled reports whether no unfinished update has sent another value.
func (p secretPlace) isSettled() bool { return p.pending.IsNil() || value.Equal(p.pending, p.recorded) }

func (p secretPlace) member(name string) secretPlace {
	inner := p.below(p.want.Get(name), func(v value.Value) value.Value { return v.Get(name) })
	if !p.isInList {
		inner.path = p.path.Child(name)
	}
	return inner
}

// item returns the place of a list's item. Its position says nothing, because a release that adds a container's variable
// moves the others, and one variable must never get another's secret.
func (p secretPlace) item(want value.Value) secretPlace {
	isOnlyItem := len(p.want.Items()) == 1 && nameOfItem(want) == ""
	inner := p.below(want, func(list value.Value) value.Value {
		same := lists.Filter(list.Items(), func(other value.Value) bool { return nameOfItem(other) == nameOfItem(want) })
		if len(same) != 1 || (nameOfItem(want) == "" && !isOnlyItem) {
			return value.Value{}
		}
		return same[0]
	})
	inner.isInList = true
	return inner
}

func (p secretPlace) below(want value.Value, find func(value.Value) value.Value) secretPlace {
	p.want = want
	p.live = find(p.live)
	p.recorded = find(p.recorded)
	p.pending = find(p.pending)
	return p
}

// nameOfItem returns the name of an item such as a container, a variable or a header, or "".
func nameOfItem(item value.Value) string {
	for _, member := range []string{"Name", "Key", "HeaderName", "Id"} {
		if name := item.Get(member); name.IsScalar() {
			return name.Reveal()
		}
	}
	return ""
}
