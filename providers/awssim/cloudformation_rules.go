package awssim

import (
	"cmp"
	"strings"

	"reclaim/providers/awssim/models"
)

// createRule creates an EventBridge rule and its targets. Ref gives the rule's name, after that of its bus unless it is the default.
func (r *stackRun) createRule(id, generatedName string, p map[string]any) (string, map[string]any) {
	rule := &Rule{Account: r.c.account, Region: r.c.region, Name: cmp.Or(models.Text(p, "Name"), generatedName), Bus: defaultBus}
	if bus := models.Text(p, "EventBusName"); bus != "" {
		rule.Bus = bus[strings.LastIndex(bus, "/")+1:] // It may be an ARN.
	}
	settings := omit(p, "Targets")
	settings["Name"] = rule.Name
	if pattern, isObject := p["EventPattern"].(map[string]any); isObject {
		settings["EventPattern"] = string(mustJSON(pattern))
	}
	r.do("events", "PutRule", settings, nil)
	if targets := several(p, "Targets"); len(targets) > 0 {
		r.do("events", "PutTargets", map[string]any{"Rule": rule.Name, "EventBusName": rule.Bus, "Targets": targets}, nil)
	}
	r.setIdentifier(id, rule.arn())
	return strings.TrimPrefix(rule.Bus+"|"+rule.Name, defaultBus+"|"), map[string]any{"Arn": rule.arn()}
}
