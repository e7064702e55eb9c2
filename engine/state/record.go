package state

import (
	"maps"
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// Keeps reports whether a DeletionPolicy or UpdateReplacePolicy retains the object. That includes RetainExceptOnCreate,
// which deletes the object only when its create is rolled back.
func Keeps(policy string) bool {
	return policy == record.PolicyRetain || policy == record.PolicyRetainOnCreate
}

// RecordedKey returns the record's key (the name or ID by which the service finds the object), or else the key of the
// record's create request, or nil. It ignores the template, which may specify another key by now.
func RecordedKey(r *record.Record) resource.Key {
	if len(r.Key) == 0 && r.Intent != nil && len(r.Intent.Key) > 0 {
		return r.Intent.Key
	}
	if len(r.Key) == 0 {
		return nil
	}
	return r.Key
}

// LacksParams reports whether a record was made from an existing object, as by a rebuild of the store, and has not been
// deployed since. Such a record does not say which of the object's values are secrets (S32).
func LacksParams(r *record.Record) bool {
	echoesWrite := r.Echo != nil && !r.Echo.IsOfRebuild
	wasWritten := r.Made() != nil || echoesWrite || r.Pending != nil
	return r.Status == record.Updating && !wasWritten
}

// SentParams returns a record's params, merged with the pending params of an unfinished write. If the record has no
// params yet, SentParams returns the params of its create request.
func SentParams(r *record.Record) value.Map {
	if len(r.Params) == 0 && r.Intent != nil {
		return r.Intent.Params
	}
	return JoinMembers(r.Params, r.Pending)
}

// NextPending returns the pending params to record when a write of desired begins. An earlier unfinished write may have
// been applied, so its pending value is kept where desired merely restores the deployed value (S31). The result is sealed.
func NextPending(r *record.Record, desired value.Map, sealer value.Sealer) value.Map {
	desired = sealer.SealMap(desired)
	if len(r.Pending) > 0 {
		desired = changedParams(desired, r.Params, r.Pending)
		desired = sealer.SealMap(markReplacedSecrets(desired, r.Pending))
	}
	return JoinMembers(r.Pending, desired)
}

// markReplacedSecrets marks each value of desired as sensitive that replaces a pending secret. AWS may have that secret
// until a write succeeds, and only the pending params can tell a comparison to hide the read (S32). Lists need no mark,
// because JoinMembers keeps their pending members.
func markReplacedSecrets(desired, pending value.Map) value.Map {
	for name, v := range desired {
		earlier := pending[name]
		switch {
		case !earlier.HasSecret():
		case earlier.Kind() == value.List && v.Kind() == value.List:
		case earlier.Kind() == value.Object && v.Kind() == value.Object:
			desired = desired.With(name, value.OfMap(markReplacedSecrets(v.Fields(), earlier.Fields())))
		case !v.HasSecret():
			desired = desired.With(name, v.AsSensitive())
		}
	}
	return desired
}

// changedParams returns the parts of desired that differ from deployed.
func changedParams(desired, deployed, pending value.Map) value.Map {
	out := value.Map{}
	for name, v := range desired {
		switch {
		case value.Equal(v, deployed[name]):
			// Unchanged values are omitted.
		case v.Kind() == value.Object && pending[name].Kind() == value.Object:
			out[name] = value.OfMap(changedParams(v.Fields(), deployed[name].Fields(), pending[name].Fields()))
		default:
			out[name] = v
		}
	}
	return out
}

// JoinMembers merges recorded and pending params, taking the union of maps and lists. After an interrupted write, AWS
// may have the entries of either, and the stack owns them all (S26).
func JoinMembers(recorded, pending value.Map) value.Map {
	out := value.Map{}
	maps.Copy(out, recorded)
	for k, v := range pending {
		old, ok := out[k]
		switch {
		case ok && old.Kind() == value.Object && v.Kind() == value.Object:
			v = value.OfMap(JoinMembers(old.Fields(), v.Fields()))
		case ok && old.Kind() == value.List && v.Kind() == value.List:
			all := slices.Clone(old.Items())
			for _, member := range v.Items() {
				if !slices.ContainsFunc(all, member.Equal) {
					all = append(all, member)
				}
			}
			v = value.ListOf(all...)
		}
		out[k] = v
	}
	return out
}
