package template

import "reclaim/engine/words"

// notices lists the resource's features that are not carried out.
func (g *Graph) notices(d *declared) {
	note := func(n *node, c words.Code) {
		g.Notices = append(g.Notices, Notice{Fact: c.With(d.id), ID: d.id, Line: int(n.keyLine), Col: int(n.keyCol)})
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

// members are the members of an object, none for nil.
func (n *node) members() []*node {
	if n == nil || n.op != opObject {
		return nil
	}
	return n.items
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
