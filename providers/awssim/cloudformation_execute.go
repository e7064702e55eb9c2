package awssim

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/providers/awssim/models"
)

// An import or an update shows its template at once, and does its work when its time is up. So a client that does not wait finds
// nothing done. Meanwhile the stack's part "Executing" has the change set, and what a rollback needs.

// executeChangeSet creates a stack, imports or adds resources, or changes outputs, tags, policies and metadata.
// It refuses to remove a resource, or to change one beyond its updatableProperties.
func (s *Server) executeChangeSet(c *call) (any, *failure) {
	r, set, f := s.changeSet(c)
	switch {
	case f != nil:
		return nil, f
	case executionStatus(set) != "AVAILABLE" || set["Processed"] == nil:
		return nil, reject("InvalidChangeSetStatus", "ChangeSet [%s] cannot be executed", set["ChangeSetId"])
	case set["Type"] == any("CREATE"):
		c.params = merged(c.params, map[string]any{ // for nested stacks too
			"Capabilities": set["Capabilities"],
			"Tags":         tagList(asObject(set["Tags"]), "Key", "Value"),
		})
		r.Model["TemplateBody"] = set["Processed"]
		if err := s.fillStack(c, r, models.Text(set, "Original"), asObject(set["Parameters"])); err != nil {
			return nil, invalid(c.service, "%v", err)
		}
		return tree{}, nil
	case set["ChangesResources"] != nil:
		return nil, invalid(c.service, "The simulated cloud executes no change set that changes or removes a resource.")
	}
	s.startExecution(c, r, set)
	return tree{}, nil
}

// executionStatus says whether a change set can be executed, or how that went.
func executionStatus(set map[string]any) string {
	if set["Status"] != any("CREATE_COMPLETE") || set["Polled"] == nil {
		return "UNAVAILABLE"
	}
	return orText(set["Execution"], "AVAILABLE")
}

func (s *Server) startExecution(c *call, r *Resource, set map[string]any) {
	fate := cmp.Or(c.fate, &Fault{})
	work := map[string]any{
		"ChangeSetId":    set["ChangeSetId"],
		"DueAt":          c.now.Add(s.scaled(stackWork + fate.Delay)).Format(time.RFC3339Nano),
		"DeletesNew":     c.str("RetainExceptOnCreate") == "true",
		"Fate":           string(fate.Kind),
		"Reason":         cmp.Or(fate.Message, "The handler failed."),
		"FormerTemplate": r.Model["TemplateBody"],
		"Former":         map[string]any{},
	}
	for _, part := range []string{"Original", "Parameters", "Outputs", "Imports", "Order"} {
		asObject(work["Former"])[part] = r.Parts[part]
	}
	// The other change sets end here. An executed one frees its name, and is then found only by its ID.
	maps.DeleteFunc(r.Parts, func(part string, _ any) bool { return strings.HasPrefix(part, changeSetPrefix) })
	set["Execution"] = "EXECUTE_IN_PROGRESS"
	r.Parts = merged(map[string]any{"Resources": map[string]any{}}, r.Parts)
	r.Parts[models.Text(set, "ChangeSetId")] = set
	r.Parts["Executing"] = work
	r.Parts["ChangeSetId"] = set["ChangeSetId"]
	r.Parts["RoleARN"] = cmp.Or(set["RoleARN"], r.Parts["RoleARN"])
	r.Parts["Original"] = set["Original"]
	r.Model["TemplateBody"] = set["Processed"]
	delete(set, "Original") // Each save of the state would write them again.
	delete(set, "Processed")
	run := s.newStackRun(c, r, stackTemplate(r), asObject(set["Parameters"]))
	r.Parts["Parameters"] = run.parameters
	run.tell("", models.Text(set, "Type")+"_IN_PROGRESS", "User Initiated")
}

// advanceStacks does the work of the change sets whose time is up. The caller holds the lock.
func (s *Server) advanceStacks(now time.Time) {
	for _, r := range s.state.Resources {
		if r.Type != stackType || r.Parts["Executing"] == nil {
			continue
		}
		work := asObject(r.Parts["Executing"])
		due, _ := time.Parse(time.RFC3339Nano, models.Text(work, "DueAt")) // startExecution wrote it
		if now.Before(due) {
			continue
		}
		c := &call{service: "cloudformation", account: r.Account, region: r.Region, now: now, changes: true}
		run := s.newStackRun(c, r, stackTemplate(r), asObject(r.Parts["Parameters"]))
		run.work = work
		run.execute(asObject(r.Parts[models.Text(work, "ChangeSetId")]))
		s.save()
		s.advanceStacks(now) // the work may have changed the list
		return
	}
}

// execute does what is left of a change set. It returns early while a custom resource's handler has not answered.
func (r *stackRun) execute(set map[string]any) {
	kind := models.Text(set, "Type")
	changes := asObject(set["Changes"])
	r.creates = true
	r.imports = asObject(set["Identifiers"])
	switch {
	case policyRefuses(r.stack, changes):
		r.fail("action denied by stack policy")
	case r.work["Fate"] == any(string(HandlerFails)):
		r.failByFault(changes)
	default:
		r.addResources()
	}
	if errors.Is(r.err, errAwaitsHandler) {
		r.work["DueAt"] = r.c.now.Add(handlerTimeout).Format(time.RFC3339Nano)
		return
	}
	if r.err == nil && r.work["Fate"] == any(string(HalfMade)) {
		r.failByFault(changes)
	}
	for _, id := range sortedKeys(changes) {
		if r.err == nil && asObject(changes[id])["Action"] == any("Modify") {
			r.updateProperties(id)
		}
	}
	if r.err == nil {
		r.setOutputs()
	}
	delete(r.stack.Parts, "Executing")
	if r.err != nil {
		set["Execution"] = "EXECUTE_FAILED"
		r.rollBack(kind, changes)
		return
	}
	r.setStackTags(asObject(set["Tags"]), changes)
	for _, id := range sortedKeys(changes) {
		switch asObject(changes[id])["Action"] {
		case "Add":
			r.tell(id, "CREATE_COMPLETE", "")
		case "Import":
			r.tell(id, "IMPORT_COMPLETE", "Resource import completed.")
			r.markImported(id)
			r.tell(id, "UPDATE_COMPLETE", "") // AWS counts the tagging as an update
		default:
			r.tell(id, "UPDATE_COMPLETE", "")
		}
	}
	set["Execution"] = "EXECUTE_COMPLETE"
	r.tell("", kind+"_COMPLETE", "")
}

// failByFault blames the last of the new resources, or else of the changed ones.
func (r *stackRun) failByFault(changes map[string]any) {
	for _, id := range sortedKeys(changes) {
		if r.culprit == "" || asObject(changes[id])["Action"] != any("Modify") {
			r.culprit = id
		}
	}
	r.fail("%s", r.work["Reason"])
}

// failedStatus is the status of a resource whose change has failed, by the change's action.
var failedStatus = map[any]string{"Add": "CREATE_FAILED", "Import": "IMPORT_FAILED", "Modify": "UPDATE_FAILED"}

// rollBack lets go of what was imported, and deletes what was created unless the template retains it.
func (r *stackRun) rollBack(kind string, changes map[string]any) {
	reason := r.err.Error()
	if change := asObject(changes[r.culprit]); change != nil {
		r.tell(r.culprit, failedStatus[change["Action"]], reason)
	}
	r.tell("", kind+"_ROLLBACK_IN_PROGRESS", reason)
	former := asObject(r.work["Former"])
	resources := asObject(r.stack.Parts["Resources"])
	for _, id := range slices.Backward(texts(r.stack.Parts["Order"])[len(texts(former["Order"])):]) {
		retained := asObject(r.section("Resources")[id])["DeletionPolicy"] == any("Retain") && r.work["DeletesNew"] != any(true)
		switch {
		case kind == "IMPORT":
			r.tell(id, "IMPORT_ROLLBACK_COMPLETE", "")
		case retained:
			r.tell(id, "DELETE_SKIPPED", "")
		default:
			r.delete(id, asObject(resources[id]))
			r.tell(id, "DELETE_COMPLETE", "")
		}
	}
	maps.DeleteFunc(resources, func(id string, _ any) bool { return !slices.Contains(texts(former["Order"]), id) })
	if asObject(changes[r.culprit])["Action"] == any("Modify") {
		r.tell(r.culprit, "UPDATE_COMPLETE", "")
	}
	if r.work["FormerTemplate"] == nil { // as after a failed create, the stack can only be deleted
		delete(r.stack.Parts, "Order")
		delete(r.stack.Parts, "Imports")
		r.tell("", "ROLLBACK_COMPLETE", "")
		return
	}
	maps.Copy(r.stack.Parts, former)
	r.stack.Model["TemplateBody"] = r.work["FormerTemplate"]
	r.tell("", kind+"_ROLLBACK_COMPLETE", "")
}

// tell adds an event about a resource or, if id is "", about the stack. The status follows it.
func (r *stackRun) tell(id, status, reason string) {
	e := StackEvent{Status: status, Reason: reason, Type: models.Text(asObject(r.section("Resources")[id]), "Type")}
	r.s.narrate(r.stack, id, e, r.s.nextEventTime(r.c.now))
}
