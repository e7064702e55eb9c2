package describe

import (
	"slices"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/ui/text/delta"
)

// widen fills in Row and Wider if the change allows more than before.
func (c *Change) widen(old, new value.Value) bool {
	switch top := c.Field.Path.Top(); {
	case top == "ManagedPolicyArns":
		return c.attach(old, new)
	case top == "PermissionsBoundary" && !IsSet(new):
		c.Row, c.Wider = c.Label+" removed", "Removes the permissions boundary."
		return true
	case top == "PermissionsBoundary" && IsSet(old):
		c.Row, c.Wider = c.Label+" replaced", "Replaces the permissions boundary, which may allow more."
		return true
	}
	gained := delta.Wider(old, new)
	if len(gained) == 0 {
		return false
	}
	broadest := max(slices.IndexFunc(gained, delta.Permission.Broad), 0)
	p := gained[broadest]
	sign, verb := "+ ", "Allows "
	if p.Denied {
		sign, verb = "no longer denies ", "No longer denies "
	}
	c.Row, c.Wider, c.broad = c.Label+": "+sign+p.Action, verb+p.Action, p.Broad()
	if p.AllActions() {
		c.Row, c.Wider = c.Row+" (all actions)", c.Wider+" (all actions)"
	}
	if p.Resource == "*" {
		c.Row, c.Wider = c.Row+" on *", c.Wider+" on every resource"
	} else if p.Resource != "" {
		c.Wider += " on " + p.Resource
	}
	if who := p.Principal; who != "" {
		if who == "*" {
			who = "anyone"
		}
		c.Row, c.Wider = c.Row+" for "+shorten(who), c.Wider+" for "+who
	}
	if p.Conditional {
		c.Wider += ", under a condition"
	}
	if len(gained) > 1 {
		c.Row, c.Wider = c.Row+" and more", c.Wider+", and more"
	}
	c.Wider += "."
	return true
}

// attach is widen for one managed policy or a list of them.
func (c *Change) attach(old, new value.Value) bool {
	var names []string
	for _, v := range slices.Concat(new.Items(), []value.Value{new}) {
		if arn, ok := v.Str(); ok && !slices.ContainsFunc(old.Items(), v.Equal) {
			names = append(names, arn[strings.LastIndex(arn, "/")+1:])
		} else if v.Kind() == value.Unknown {
			names = append(names, v.String())
		}
	}
	if len(names) == 0 {
		return false
	}
	c.Row, c.Wider = "+ managed policy "+words.Some(names, 2), "Attaches the managed policy "+strings.Join(names, ", ")+"."
	c.broad = slices.ContainsFunc(names, func(name string) bool { return name == "AdministratorAccess" || strings.HasSuffix(name, "FullAccess") })
	return true
}
