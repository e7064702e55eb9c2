package awssim

import (
	"bytes"
	"slices"

	"reclaim/providers/awssim/models"
)

// compareStack fills in the Changes of a change set that updates a stack to a template.
func (s *Server) compareStack(c *call, stack *Resource, set, template, parameters map[string]any) {
	run := s.newStackRun(c, stack, template, parameters)
	was := asObject(stackTemplate(stack)["Resources"])
	changes := map[string]any{}
	for id := range merged(was, run.section("Resources")) {
		if change := run.change(id, asObject(was[id]), set); change != nil {
			change["LogicalResourceId"] = id
			changes[id] = change
		}
	}
	for id, change := range changes {
		if asObject(change)["Action"] == any("Modify") {
			addAttributeUses(asObject(change), asObject(run.section("Resources")[id]), changes)
		}
	}
	set["Changes"] = changes
	if run.err != nil {
		failChangeSet(set, run.err.Error())
	} else if len(changes) == 0 && !run.changesOutputs() && !run.changesTags() {
		failChangeSet(set, "The submitted information didn't contain changes.")
	}
}

var attributeUse = pattern(`"Fn::GetAtt":\["(\w+)","([^"]+)"`)

// addAttributeUses says that a property may change with an attribute of any changed resource, even if only its policy changes.
func addAttributeUses(change, declared, changes map[string]any) {
	for name, v := range asObject(declared["Properties"]) {
		for _, use := range attributeUse().FindAllStringSubmatch(string(mustJSON(v)), -1) {
			if changes[use[1]] != nil {
				change["Scope"] = append(several(change, "Scope"), "Properties")
				change["Replacement"] = "Conditional"
				change["Details"] = append(several(change, "Details"), map[string]any{
					"Evaluation":    "Dynamic",
					"ChangeSource":  "ResourceAttribute",
					"CausingEntity": use[1] + "." + use[2],
					"Target":        map[string]any{"Attribute": "Properties", "Name": name},
				})
			}
		}
	}
}

// change returns nil for a resource that stays as it is.
func (r *stackRun) change(id string, was, set map[string]any) map[string]any {
	now := asObject(r.section("Resources")[id])
	made := r.resource(id)
	if made == nil { // its condition was false
		was = nil
	}
	if !r.applies(now) {
		now = nil
	}
	if was == nil && now == nil {
		return nil
	}
	if was == nil {
		return map[string]any{"Action": "Add", "ResourceType": now["Type"]}
	}
	if now == nil {
		set["ChangesResources"] = true
		return map[string]any{"Action": "Remove"}
	}
	change := map[string]any{
		"Action":             "Modify",
		"ResourceType":       now["Type"],
		"PhysicalResourceId": made["Ref"],
		"Replacement":        "False",
	}
	add := func(attribute string, name any, evaluation string, source any) {
		recreation := recreationFor(models.Text(now, "Type"), name)
		if recreation == "Always" {
			change["Replacement"] = "True"
		} else if recreation == "Conditionally" && change["Replacement"] != any("True") {
			change["Replacement"] = "Conditional"
		}
		change["Scope"] = append(several(change, "Scope"), attribute)
		change["Details"] = append(several(change, "Details"), map[string]any{
			"Evaluation":   evaluation,
			"ChangeSource": source,
			"Target":       map[string]any{"Attribute": attribute, "Name": name, "RequiresRecreation": recreation},
		})
	}
	for _, attribute := range []string{"DeletionPolicy", "UpdateReplacePolicy", "Metadata"} {
		if !bytes.Equal(mustJSON(was[attribute]), mustJSON(now[attribute])) {
			add(attribute, nil, "Static", "DirectModification")
		}
	}
	old := asObject(made["Properties"])
	wanted := asObject(r.eval(now["Properties"]))
	for _, name := range sortedKeys(merged(old, wanted)) {
		if !bytes.Equal(mustJSON(old[name]), mustJSON(wanted[name])) {
			add("Properties", name, "Static", "DirectModification")
			if !slices.Contains(updatableProperties[models.Text(now, "Type")], name) {
				set["ChangesResources"] = true
			}
		}
	}
	if t := typeOf(models.Text(now, "Type")); t != nil && t.Tags.Property != "" && r.changesTags() {
		add("Tags", nil, "Static", nil)
	}
	if child := r.s.resource(r.c, stackType, models.Text(made, "Ref")); child != nil {
		add("Properties", nil, "Dynamic", "Automatic")
		if r.c.str("IncludeNestedStacks") == "true" {
			nested := map[string]any{
				"ChangeSetId": models.Text(set, "ChangeSetId") + "-" + id,
				"Status":      "CREATE_COMPLETE",
				"Polled":      true,
			}
			r.s.compareStack(r.c, child, nested, stackTemplate(child), asObject(wanted["Parameters"]))
			child.Parts[changeSetPrefix] = nested
			change["ChangeSetId"] = nested["ChangeSetId"]
		}
	}
	if change["Scope"] == nil {
		return nil
	}
	return change
}

// recreationFor says whether an edit of a property needs a new resource. property is nil for an attribute.
func recreationFor(typ string, property any) string {
	name, _ := property.(string)
	switch t := typeOf(typ); {
	case t == nil:
	case slices.Contains(t.CreateOnly, name):
		return "Always"
	case slices.Contains(t.MaybeCreateOnly, name):
		return "Conditionally"
	}
	return "Never"
}

// withChanges adds a page of changes to the description of a change set.
func withChanges(c *call, out tree, set map[string]any) (any, *failure) {
	all := asObject(set["Changes"])
	ids, next, ok := page(sortedKeys(all), itself, c.str("NextToken"), stackPage)
	if !ok {
		return nil, invalid(c.service, "Invalid NextToken")
	}
	var changes []any
	for _, id := range ids {
		changes = append(changes, tree{"Type": "Resource", "ResourceChange": all[id]})
	}
	out["Changes"] = changes
	return withNextToken(out, next), nil
}

// deleteChangeSet refuses one that was executed.
func (s *Server) deleteChangeSet(c *call) (any, *failure) {
	r, set, f := s.changeSet(c)
	if f != nil {
		return nil, f
	}
	if set["Execution"] != nil {
		return nil, reject("InvalidChangeSetStatus", "Cannot delete ChangeSet in execution status %s", set["Execution"])
	}
	delete(r.Parts, changeSetPrefix+models.Text(set, "ChangeSetName"))
	return tree{}, nil
}
