package plan

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/recovery"
	"reclaim/engine/words"
)

// Keys of Item.Seen. Saved plans contain these keys, so they must not change.
const (
	SeenObject   = "the object"
	SeenIdentity = "its identity"
	// SeenHotfix identifies an outside change that the item overwrites, if only a resource.Witness, such as a code hash,
	// reveals that change (S84).
	SeenHotfix = "its hotfix"
)

// HotfixedSince reports whether the later decision would overwrite a hotfix that the planned item did not show (S17).
func HotfixedSince(planned, now *Item) bool {
	hotfix := now.Seen[SeenHotfix]
	return hotfix != "" && hotfix != planned.Seen[SeenHotfix] && !planned.showsUnnamedHotfix()
}

// Moved describes what has changed in AWS between the planned item and a later decision: the object's identity and
// owner, the recovery finding, and the compared fields. It is unrelated to moving a resource with --move.
func Moved(planned, now *Item) []string {
	var out []string
	compare := func(what, before, after string) {
		if before != after {
			out = append(out, words.Moved.With(what, cmp.Or(before, "none"), cmp.Or(after, "none")).String())
		}
	}
	compare("the finding", verdictOf(planned.Finding), verdictOf(now.Finding))
	if planned.Finding != nil && now.Finding != nil {
		compare("the list of candidates", candidates(planned.Finding), candidates(now.Finding))
	}
	if planned.Finding == nil && now.Finding == nil {
		before := cmp.Or(planned.Seen[SeenObject], "absent")
		after := cmp.Or(now.Seen[SeenObject], "absent")
		compare(SeenObject, before, after)
		inputs := maps.Clone(now.Seen)
		if before == after && inputs != nil {
			maps.Copy(inputs, planned.Seen)
		}
		delete(inputs, SeenObject)
		for _, f := range slices.Sorted(maps.Keys(inputs)) {
			compare(f, planned.Seen[f], now.Seen[f])
		}
	}
	if len(planned.Fields) > 0 && len(now.Fields) > 0 {
		out = append(out, changedFields(planned, now.Fields)...)
	}
	return out
}

func verdictOf(f *recovery.Finding) string {
	if f == nil {
		return ""
	}
	return strconv.Quote(words.Verdict(string(f.Verdict)))
}

func candidates(f *recovery.Finding) string {
	var out []string
	for _, c := range f.Candidates {
		out = append(out, c.Physical)
	}
	return "[" + strings.Join(out, ", ") + "]"
}

// changedFields describes each template-set field whose live value has changed since the plan was made.
func changedFields(planned *Item, now []diff.Field) []string {
	before := map[value.Path]value.Value{}
	for _, f := range planned.Fields {
		if f.By == diff.ByConfig && !planned.Manages(f.Path) {
			before[f.Path] = f.Observed
		}
	}
	var out []string
	for _, f := range now {
		old, compared := before[f.Path]
		if f.By != diff.ByConfig || !compared || sameJSON(old, f.Observed) {
			continue
		}
		if f.Observed.HasSensitive() || old.HasSensitive() {
			out = append(out, words.SecretMoved.With(f.Path).String())
			continue
		}
		out = append(out, words.Moved.With(f.Path, ValueWords(old), ValueWords(f.Observed)).String())
	}
	return out
}

// sameJSON compares values as they are stored, because Absent comes back from a plan's file as Null.
func sameJSON(a, b value.Value) bool {
	x, errA := json.Marshal(a)
	y, errB := json.Marshal(b)
	return errA == nil && errB == nil && bytes.Equal(x, y)
}

// maxMoved is how much of one value a message quotes, in bytes.
const maxMoved = 120

// ValueWords quotes a value in a message.
func ValueWords(v value.Value) string {
	if v.IsNil() {
		return "not there"
	}
	s := v.String()
	if len(s) > maxMoved {
		return strings.ToValidUTF8(s[:maxMoved], "") + "…"
	}
	return s
}

// Manages reports whether another system, such as auto scaling, manages the property at path or a part of it.
func (i *Item) Manages(path value.Path) bool { return resource.Manages(i.Managed, path) }

// SameInputs reports whether a later decision has the same inputs as the planned item, so that the approval still
// applies (S17).
//
// It tolerates five differences. First, a param's paths can change once its unknown parts are resolved: Policies[0]
// becomes Policies[PolicyName=jobs]. For such a param, only the paths in both items must agree. Second, a policy may
// now show a principal's unique ID instead of its ARN, because the deploy itself may have deleted that role to replace
// it. Third, an item that keeps drift depends only on the values that it writes. Fourth, a live value may be hashed in
// only one of the items: an unknown value may resolve to a secret reference, and earlier versions hashed less.
// Fifth, an earlier version may not have read the object's identity.
func SameInputs(planned, now *Item, sealer value.Sealer) bool {
	if planned.InputHash == now.InputHash {
		return true
	}
	awaited := map[string]bool{}
	for _, f := range planned.Fields {
		if f.Desired.HasUnknown() {
			awaited[f.Path.Top()] = true
		}
	}
	if planned.KeepsDrift() {
		planned, now = withOnlyWritten(*planned, *now)
	}
	now, respelled := spelledAs(planned, now)
	planned, concealed := hiddenAs(now, planned, sealer)
	concealed = concealed || becameSecret(planned, now)
	now, identified := withoutNewIdentity(planned, now)
	hashMayDiffer := len(awaited) > 0 || respelled || identified || concealed || planned.KeepsDrift()
	if !hashMayDiffer || planned.Finding != nil || now.Finding != nil {
		return false
	}
	now, _ = hiddenAs(planned, now, sealer) // An apparent reference may turn out to be none, as inside Fn::Base64.
	moved := Moved(planned, now)
	return len(moved) == 0 && slices.Equal(comparedPaths(planned, awaited), comparedPaths(now, awaited))
}

// spelledAs returns a copy of now that hides one harmless change: a live policy that shows a principal's unique ID
// instead of its ARN, or the reverse. Such a field gets its Observed value from planned. respelled reports whether
// there was such a field.
func spelledAs(planned, now *Item) (spelled *Item, respelled bool) {
	before := map[value.Path]value.Value{}
	for _, f := range planned.Fields {
		before[f.Path] = f.Observed
	}
	spelled = new(*now)
	spelled.Fields = slices.Clone(now.Fields)
	for i, f := range spelled.Fields {
		if diff.PrincipalRespelled(before[f.Path], f.Observed) {
			spelled.Fields[i].Observed = before[f.Path]
			respelled = true
		}
	}
	return spelled, respelled
}

// hiddenAs returns a copy of it whose observed values are hashed wherever they are secret in model, so that the two
// items can be compared. concealed reports whether that hashed anything.
func hiddenAs(model, it *Item, sealer value.Sealer) (hidden *Item, concealed bool) {
	observed := map[value.Path]value.Value{}
	for _, f := range model.Fields {
		if f.By == diff.ByConfig {
			observed[f.Path] = f.Observed
		}
	}
	hidden = new(*it)
	hidden.Fields = slices.Clone(it.Fields)
	for i, f := range it.Fields {
		hashed := hashedAs(observed[f.Path], f.Observed, sealer)
		hidden.Fields[i].Observed = hashed
		concealed = concealed || !value.Equal(hashed, f.Observed)
	}
	return hidden, concealed
}

// hashedAs hashes v, or those of its members that are secret in model.
func hashedAs(model, v value.Value, sealer value.Sealer) value.Value {
	if model.Sensitive() && !v.HasSensitive() {
		return sealer.Seal(v.AsSensitive())
	}
	if !model.HasSensitive() || v.Kind() != value.Object {
		return v
	}
	members := make(value.Map, len(v.Fields()))
	for name, member := range v.Fields() {
		members[name] = hashedAs(model.Get(name), member, sealer)
	}
	return value.OfMap(members)
}

// comparedPaths returns the sorted paths of the fields that the template sets, without managed fields and the params in
// except.
func comparedPaths(it *Item, except map[string]bool) []value.Path {
	var paths []value.Path
	for _, f := range it.Fields {
		if f.By == diff.ByConfig && !except[f.Path.Top()] && !it.Manages(f.Path) {
			paths = append(paths, f.Path)
		}
	}
	slices.Sort(paths)
	return paths
}
