package inspect

import (
	"cmp"
	"maps"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// State says how a resource stands to what CloudFormation believes.
type State string

const (
	AsBefore  State = "as-before" // as the template says, where nothing else was tried
	AsTried   State = "as-tried"
	Differs   State = "differs" // from both
	Gone      State = "gone"
	InTheWay  State = "in-the-way" // another object has the name that the template gives it
	Unchecked State = "unchecked"
)

// Field is one setting on which before, tried and now do not agree.
type Field struct {
	Path   value.Path  `json:"path"`
	Before value.Value `json:"before"`
	Tried  value.Value `json:"tried"`
	Now    value.Value `json:"now"`
	// Unverified is set if no read tells what it is now.
	Unverified bool `json:"unverified,omitempty"`
	// Added is set if somebody has only added to a list or a map, and no resource of the stack declares that.
	Added bool `json:"added,omitempty"`

	notBefore, notTried bool // the read contradicts that side
}

// IsDrift reports whether the read shows something else than what CloudFormation believes.
func (f Field) IsDrift() bool { return f.notBefore || f.Added }

// AgreesWith reports whether a field of a resource that was read would be no drift if the template had these params.
// It never tells whether they have guessed a secret (S32).
func (r *Resource) AgreesWith(params value.Map, drifted Field) bool {
	param := drifted.Path.Top()
	if r.Object == nil || r.sides.hides(param) || params[param].HasUnknown() {
		return false
	}
	next := r.sides
	next.before = params
	isThere := func(f diff.Field) bool { return f.Path.Overlaps(drifted.Path) }
	declared := lists.Filter(slices.Collect(maps.Values(next.fields(params, r.Object))), isThere)
	mayDiffer := slices.ContainsFunc(declared, func(f diff.Field) bool { return f.Verdict != diff.Match })
	isAsWanted := len(declared) > 0 || r.hasDropped(params, drifted)
	return isAsWanted && !mayDiffer && !slices.ContainsFunc(next.additions(r.Object), isThere)
}

// hasDropped reports whether a setting that the params no longer have is absent from the object too, or is off or at its default.
func (r *Resource) hasDropped(params value.Map, drifted Field) bool {
	if !drifted.notBefore || drifted.Before.IsNil() {
		return false
	}
	c := r.sides
	update := diff.Compare(diff.Input{Schema: c.schema, Desired: params, Recorded: c.sealer.SealMap(c.before), Observed: r.Object, Sealer: c.sealer})
	remains := func(f diff.Field) bool { return f.Path.Overlaps(drifted.Path) && (f.By == diff.ByConfig || f.Outside) }
	return drifted.Now.IsNil() || !slices.ContainsFunc(update.Fields, remains)
}

// Gap is a setting that could not be compared.
type Gap struct {
	Path    value.Path `json:"path"`
	Blocked bool       `json:"blocked,omitempty"` // its read was denied
	Reason  string     `json:"reason,omitempty"`

	readFailed bool // for whatever reason; otherwise no read could have told
}

// sides are the two sets of params that an object is compared with.
type sides struct {
	schema        *resource.Schema
	before, tried value.Map // tried is nil unless a failed operation's events have it
	sealer        value.Sealer
	// hides reports whether a param's values may not be shown.
	hides func(param string) bool
	// isAttribute reports whether an unknown value waits for something that AWS gives a resource of the stack, such as "Jobs.Arn".
	isAttribute func(ref string) bool
}

// compare fills in a resource's fields, and its state if there is an object.
func (c sides) compare(r *Resource, obs *resource.Observation) {
	before := c.fields(c.before, obs)
	tried := c.fields(c.tried, obs)
	var paths []value.Path
	for _, side := range []map[value.Path]diff.Field{before, tried} {
		for path := range side {
			paths = append(paths, path)
		}
	}
	slices.Sort(paths)
	for _, path := range slices.Compact(paths) {
		fromBefore := before[path]
		fromTried := tried[path]
		f := c.field(path, fromBefore, fromTried)
		if f.Unverified && obs != nil {
			unread := cmp.Or(fromBefore.Verdict, fromTried.Verdict)
			failed := unread == diff.Blocked || unread == diff.Invalid
			r.Gaps = append(r.Gaps, Gap{Path: path, Blocked: unread == diff.Blocked, Reason: gapReason(fromBefore, fromTried), readFailed: failed})
		}
		triedAnother := !value.Equal(AsTexts(fromBefore.Desired), AsTexts(fromTried.Desired))
		wasEdited := c.tried != nil && triedAnother && !fromBefore.Desired.HasUnknown()
		if f.notBefore || wasEdited {
			r.Fields = append(r.Fields, c.concealed(f))
		}
	}
	if obs != nil {
		c.judge(r)
	}
}

// AsTexts spells numbers and booleans as events do.
func AsTexts(v value.Value) value.Value {
	return v.Rewrite(func(e value.Value) value.Value {
		if e.IsScalar() {
			return value.Of(e.Reveal())
		}
		return e
	})
}

func (c sides) compared(params value.Map, obs *resource.Observation) []diff.Field {
	return diff.Compare(diff.Input{Schema: c.schema, Desired: params, Recorded: c.sealer.SealMap(params), Observed: obs, Sealer: c.sealer}).Fields
}

// fields compares what a side sets. additions.go has what others have added to that.
func (c sides) fields(params value.Map, obs *resource.Observation) map[value.Path]diff.Field {
	fields := map[value.Path]diff.Field{}
	if params == nil {
		return fields
	}
	for _, f := range c.compared(params, obs) {
		if f.By != diff.ByConfig || f.Desired.IsNil() {
			continue
		}
		switch {
		case obs == nil:
			f.Verdict = diff.Unverified
		case f.Verdict == diff.Unknown && c.isMissing(f, params, obs):
			f.Verdict = diff.Differs
		case f.Verdict == diff.Differs && hasHiddenPart(f.Desired) && !c.isMissing(f, params, obs):
			f.Verdict = diff.Unknown // Any item of the read may be this one.
		case f.Verdict == diff.Differs && cfn.MayShowAs(f.Observed.String(), f.Desired.String()) && !f.Desired.HasSensitive():
			f.Verdict = diff.Unverified
			f.Reason = words.InspectMangled.With().String()
		}
		fields[f.Path] = f
	}
	return fields
}

// hasHiddenPart reports whether a value waits for a secret, such as a NoEcho parameter.
func hasHiddenPart(v value.Value) bool { return v.HasUnknown() && v.HasSensitive() }

// isMissing reports whether the object lacks the whole param of a field, which then differs whatever its unknown value is. A comparison
// with a stand-in for that value tells whether the read would have shown it.
func (c sides) isMissing(f diff.Field, params value.Map, obs *resource.Observation) bool {
	param := f.Path.Top()
	if !obs.Params[param].IsNil() || !c.isSurelySet(f.Desired) {
		return false
	}
	standIn := params[param].Rewrite(func(v value.Value) value.Value {
		if v.Kind() == value.Unknown {
			return value.Of("unknown")
		}
		return v
	})
	return slices.ContainsFunc(c.compared(params.With(param, standIn), obs), func(other diff.Field) bool {
		return other.Verdict == diff.Differs && other.Path.Overlaps(f.Path)
	})
}

// isSurelySet is false for a value that may turn out empty, as a NoEcho parameter may.
func (c sides) isSurelySet(v value.Value) bool {
	switch v.Kind() {
	case value.Unknown:
		return len(v.Waits()) > 0 && !slices.ContainsFunc(v.Waits(), func(ref string) bool { return !c.isAttribute(ref) })
	case value.List:
		return slices.ContainsFunc(v.Items(), c.isSurelySet)
	case value.Object:
		return slices.ContainsFunc(slices.Collect(maps.Values(v.Fields())), c.isSurelySet)
	}
	return v.IsScalar() && v.Reveal() != ""
}

// field joins the comparisons of one place. A side that does not set it has a zero diff.Field.
func (c sides) field(path value.Path, before, tried diff.Field) Field {
	f := Field{
		Path:      path,
		Before:    before.Desired,
		Tried:     tried.Desired,
		Now:       before.Observed,
		notBefore: before.Verdict == diff.Differs,
		notTried:  tried.Verdict == diff.Differs,
	}
	if !f.Now.IsSet() {
		f.Now = tried.Observed
	}
	// If only one side sets the place, a read that has this value contradicts the other side.
	switch {
	case before.Verdict == "":
		f.notBefore = tried.Verdict == diff.Match && !c.isDefault(tried)
	case tried.Verdict == "":
		f.notTried = before.Verdict == diff.Match && !c.isDefault(before)
	}
	f.Unverified = !compared(before) && !compared(tried)
	return f
}

func compared(f diff.Field) bool { return f.Verdict == diff.Match || f.Verdict == diff.Differs }

// isDefault reports whether a read would show the field's value even if nobody had set it.
func (c sides) isDefault(f diff.Field) bool {
	param := c.schema.Param(string(f.Path))
	return param != nil && value.Equal(param.Default, f.Desired)
}

func gapReason(before, tried diff.Field) string {
	if cmp.Or(before.Verdict, tried.Verdict) == diff.Unknown {
		return "its value in the template is not known"
	}
	return cmp.Or(before.Reason, tried.Reason)
}

// concealed hides all three values if one may be a secret: the read can reveal what CloudFormation masks (S32).
func (c sides) concealed(f Field) Field {
	if f.Unverified {
		f.Now = value.Value{}
	}
	if c.hides(f.Path.Top()) {
		for _, v := range []*value.Value{&f.Before, &f.Tried, &f.Now} {
			*v = value.Of(mask).AsSensitive()
		}
	}
	return f
}

// judge sets a resource's state from the sides that its fields contradict.
func (c sides) judge(r *Resource) {
	has := func(match func(Field) bool) bool { return slices.ContainsFunc(r.Fields, match) }
	notBefore := has(func(f Field) bool { return f.notBefore })
	notTried := c.tried == nil || has(func(f Field) bool { return f.notTried })
	switch {
	case notBefore && notTried:
		r.State = Differs
	case notBefore:
		r.State = AsTried
	case !notTried && has(func(f Field) bool { return f.Unverified }):
		r.uncheck(words.InspectCannotTell)
	default:
		r.State = AsBefore
	}
}
