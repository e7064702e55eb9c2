package template

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// notice places a notice at n's key. id is the resource that it is about, or "".
func (n *node) notice(id string, f words.Fact) Notice {
	return Notice{Fact: f, ID: id, Line: int(n.keyLine), Col: int(n.keyCol)}
}

// notices lists the resource's features that are not carried out.
func (g *Graph) notices(d *declared) {
	note := func(n *node, c words.Code) {
		g.Notices = append(g.Notices, n.notice(d.id, c.With(d.id)))
	}
	if signal := d.creationPolicy.get("ResourceSignal"); signal != nil {
		note(d.creationPolicy, words.SignalsNotAwaited)
	}
	for _, m := range d.updatePolicy.members() {
		switch m.key {
		case "AutoScalingRollingUpdate", "AutoScalingReplacingUpdate":
			note(d.updatePolicy, words.InstancesNotReplaced)
		case "CodeDeployLambdaAliasUpdate":
			note(d.updatePolicy, words.AliasMovedAtOnce)
		}
	}
}

// warnOfSecretName only warns, because the resource may exist already. A plan blocks its create.
func (e *evaluation) warnOfSecretName(r *Resource, f *resource.Field, n *node, v value.Value) {
	if r.Schema.Exposes(f, v) && !(v.HasUnknown() && n.has(opIf)) { // an open condition may choose a plain name
		e.warnings = append(e.warnings, n.notice(r.ID, words.NoEchoAsName.With(r.ID, n.key)))
	}
}

// KeptInPlace reports whether the template asks for an upgrade or reshard in place. Reclaim cannot do that, and replacing would lose data.
func (r *Resource) KeptInPlace() bool {
	p := r.declared.updatePolicy
	for _, name := range []string{"EnableVersionUpgrade", "UseOnlineResharding"} {
		if on := p.get(name); on != nil && on.scalar() == "true" {
			return true
		}
	}
	return false
}
