package template

import (
	"maps"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// This file reads CreationPolicy, UpdatePolicy and the metadata of cfn-init, and finds the parts that Reclaim cannot
// support (S78). The two policies are called guards, because they make a deploy fail if new machines are unhealthy.
//
// For example, an instance has CreationPolicy: {ResourceSignal: …}. Its cfn-signal call goes to the CloudFormation
// service, so Reclaim cannot wait for it. Ignoring the policy would report a broken instance as deployed. Graph.Unmet
// lists such requests, each with the kinds of change that it affects, so that the plan can stop those changes.

const (
	initKey   = "AWS::CloudFormation::Init"
	signalKey = "ResourceSignal"
)

// inPlaceKeys of UpdatePolicy ask for an upgrade or reshard in place.
var inPlaceKeys = []string{"EnableVersionUpgrade", "UseOnlineResharding"}

// Unmet is something that a template asks for, and that Reclaim cannot carry out.
type Unmet struct {
	Why words.Message
	// OfNew is set if it concerns each new object, OfReplacement if it concerns one that takes another's place.
	OfNew, OfReplacement bool
	// OfEdits is set if it concerns updates: those of Params, or all if that is nil.
	OfEdits bool
	Params  []string

	at *node
}

// ConcernsEdit reports whether it concerns an update of a param.
func (u Unmet) ConcernsEdit(param string) bool {
	return u.OfEdits && (u.Params == nil || slices.Contains(u.Params, param))
}

// guardPolicy compiles a CreationPolicy or an UpdatePolicy. It returns nil if there is none.
func (p *parser) guardPolicy(n *node) *node {
	if n == nil || (n.op == opLiteral && n.tag == "" && n.kind == value.Null) {
		return nil
	}
	p.compile(n, inValue)
	return n
}

// guardPolicy evaluates a CreationPolicy or an UpdatePolicy, without the values that resources give. n may be nil.
// Its references are no dependencies, or a stack of an earlier release would plan to record them; see Graph.PolicyNeeds.
func (b *binder) guardPolicy(d *declared, n *node) value.Map {
	if n == nil {
		return nil
	}
	e := b.under(d.condition)
	return e.policyKeys(n, e.resolved(e.eval(n)))
}

// policyKeys returns the keys that a policy has. While a condition is open, those are the keys of both branches.
func (e *evaluation) policyKeys(n *node, r result) value.Map {
	keys := value.Map{}
	for _, branch := range r.either {
		maps.Copy(keys, e.policyKeys(n, branch))
	}
	switch r.v.Kind() {
	case value.Object:
		maps.Copy(keys, r.value().Fields())
	case value.Absent, value.Unknown:
	default:
		e.fail(n, words.HintPolicyKeys, words.PolicyNoMap.With(n.key, show(r.v)))
	}
	maps.DeleteFunc(keys, func(_ string, setting value.Value) bool { return setting.IsFalse() }) // What is switched off asks for nothing.
	return keys
}

// KeptInPlace reports whether the template asks for an upgrade or reshard in place. Reclaim cannot do that, and replacing would lose data.
func (r *Resource) KeptInPlace() bool {
	return slices.ContainsFunc(inPlaceKeys, func(key string) bool { return r.updatePolicy[key].IsSet() })
}

// UsesInit reports whether the resource has metadata that cfn-init would fetch from CloudFormation.
func (r *Resource) UsesInit() bool { return r.declared.usesInit() }

func (d *declared) usesInit() bool { return d.initMetadata() != nil }

// initMetadata also finds the key in a branch of Fn::If, since nothing evaluates Metadata.
func (d *declared) initMetadata() (found *node) {
	d.node.get("Metadata").walk(func(n *node) {
		if n.key == initKey {
			found = n
		}
	})
	return found
}

// Declaration is what a template says of a resource before it is bound.
type Declaration struct {
	Construct string
	UsesInit  bool
}

// Declaration returns the zero value for an ID that the template does not have.
func (t *Template) Declaration(id string) Declaration {
	d := t.byID[id]
	if d == nil {
		return Declaration{}
	}
	return Declaration{Construct: d.construct(), UsesInit: d.usesInit()}
}

// updatePolicySupport returns what the resource's type knows of the two policies.
func (r *Resource) updatePolicySupport() resource.UpdatePolicySupport {
	if r.Schema == nil {
		return resource.UpdatePolicySupport{}
	}
	return r.Schema.UpdatePolicySupport
}

// updateRequests returns what those keys of the UpdatePolicy ask for that fit the type.
func (r *Resource) updateRequests() (requests []resource.UpdateGuard) {
	for _, key := range r.updatePolicy.Keys() {
		if read := r.updatePolicySupport().Update[key]; read != nil {
			requests = append(requests, read(r.updatePolicy[key]))
		}
	}
	return requests
}

// HandedOver returns the params that the UpdatePolicy tells a deploy to leave alone until the template edits them, such
// as an Auto Scaling group's sizes under IgnoreUnmodifiedGroupSizeProperties.
func (r *Resource) HandedOver() (paths []value.Path) {
	for _, request := range r.updateRequests() {
		paths = append(paths, request.HandsOver...)
	}
	return paths
}

// Triggers returns the params for whose edits the UpdatePolicy asks for a rollout of this kind.
func (r *Resource) Triggers(kind resource.Rollout) (params []string) {
	for _, request := range r.updateRequests() {
		if request.Rollout == kind {
			params = append(params, request.Triggers...)
		}
	}
	return params
}

// AsksForRollout reports whether the UpdatePolicy asks for a rollout of any kind.
func (r *Resource) AsksForRollout() bool {
	return slices.ContainsFunc(r.updateRequests(), func(request resource.UpdateGuard) bool { return request.Rollout != resource.NoRollout })
}

// HasUpdatePolicy reports whether the resource has a key of UpdatePolicy that fits its type.
func (r *Resource) HasUpdatePolicy() bool { return len(r.updateRequests()) > 0 }

// Unmet lists what a resource of the graph asks for and cannot get.
func (g *Graph) Unmet(r *Resource) []Unmet {
	return slices.Concat(r.unmetOfCreation(), r.unmetOfUpdate(), g.unmetInit(r), g.unmetOfCode(r), g.unmetOfAPI(r), r.idleBackup)
}

// UnmetUnder is Unmet as if the resource had another UpdatePolicy.
func (g *Graph) UnmetUnder(r *Resource, updatePolicy value.Map) []Unmet {
	other := *r
	other.updatePolicy = updatePolicy
	return g.Unmet(&other)
}

func (r *Resource) unmetOfCreation() (unmet []Unmet) {
	add := func(why words.Message) {
		unmet = append(unmet, Unmet{Why: why, OfNew: true, at: r.declared.creationPolicy})
	}
	for _, key := range r.creationPolicy.Keys() {
		count, counted := r.creationPolicy[key].Get("Count").Int()
		switch {
		case key == signalKey && counted && count == 0:
		case key == signalKey:
			add(words.NoSignals.With("CreationPolicy"))
		case !slices.Contains(r.updatePolicySupport().SignalOptions, key):
			add(words.NoCreationKey.With(quote(key)))
		}
	}
	return unmet
}

func (r *Resource) unmetOfUpdate() (unmet []Unmet) {
	at := r.declared.updatePolicy
	for _, key := range r.updatePolicy.Keys() {
		if slices.Contains(inPlaceKeys, key) { // KeptInPlace blocks the replacement that would go against it.
			continue
		}
		read := r.updatePolicySupport().Update[key]
		if read == nil {
			unmet = append(unmet, Unmet{Why: words.NoUpdateKey.With(quote(key)), OfReplacement: true, OfEdits: true, at: at})
			continue
		}
		request := read(r.updatePolicy[key])
		if request.Signals {
			unmet = append(unmet, Unmet{Why: words.NoSignals.With("UpdatePolicy"), OfNew: true, OfEdits: true, Params: request.Triggers, at: at})
		}
	}
	return unmet
}

// unmetInit finds the metadata of cfn-init on a resource, or on what its machines boot from.
func (g *Graph) unmetInit(r *Resource) []Unmet {
	rolls := r.Triggers(resource.RollMachines) // A refresh starts machines too.
	if at := r.declared.initMetadata(); at != nil {
		return []Unmet{{Why: words.NoInit.With(), OfNew: true, OfEdits: len(rolls) > 0, Params: rolls, at: at}}
	}
	types := r.updatePolicySupport().BootsFrom
	if len(types) == 0 {
		return nil
	}
	for _, use := range r.Uses() {
		if source := g.byID[use.ID]; source != nil && slices.Contains(types, source.Type) && source.UsesInit() {
			return []Unmet{{Why: words.NoInitThrough.With(source.ID), OfNew: true, OfEdits: len(rolls) > 0, Params: rolls, at: r.declared.node}}
		}
	}
	return nil
}

// UnmetNotices warns of all that cannot be carried out. A plan does not repeat these, since it names them on the changes that they stop.
func (g *Graph) UnmetNotices() (notices []Notice) {
	for _, r := range g.Resources {
		for _, u := range g.Unmet(r) {
			notice := u.at.notice(r.ID, words.Unguarded.With(r.ID, u.Why))
			if r.bound.parent != nil { // Its node is in another file.
				notice.Line = r.Line
				notice.Col = r.Col
			}
			notices = append(notices, notice)
		}
	}
	return notices
}

// idlePolicies warns of the policies on a nested stack. They do not pass to its resources.
func (d *declared) idlePolicies() (notices []Notice) {
	warn := func(name string, policy *node) {
		if policy != nil {
			notices = append(notices, policy.notice("", words.PolicyOnNested.With(d.id, name)))
		}
	}
	warn("CreationPolicy", d.creationPolicy)
	warn("UpdatePolicy", d.updatePolicy)
	return notices
}
