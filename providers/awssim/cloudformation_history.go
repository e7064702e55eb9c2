package awssim

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"reclaim/providers/awssim/models"
)

// The simulated CloudFormation keeps events only of imports and updates. Any other history is scripted beside the real objects of a stack.

// StackEvent is one scripted event.
type StackEvent struct {
	// ID is the resource, after the logical IDs of its nested stacks: "Data/Jobs". "" is the top stack, and "Data/" a nested one.
	ID             string
	Status, Reason string
	Type, Physical string // default: as the stack lists the resource
	Properties     string // JSON
	FailedHook     string // the type of a hook that failed for Reason
}

// BuildStack creates a stack from JSON templates. The first is the top one, and the others are at NestedURL(1) and so on.
func (s *Server) BuildStack(name string, parameters map[string]string, templates ...string) error {
	var actions []Action
	if len(templates) > 1 {
		actions = append(actions, Action{
			Service: "s3",
			Op:      "CreateBucket",
			Region:  "us-east-1",
			Params:  map[string]any{"Bucket": templateBucket},
		})
	}
	for i, body := range templates[1:] {
		actions = append(actions, Action{
			Service: "s3",
			Op:      "PutObject",
			Region:  "us-east-1",
			Params:  map[string]any{"Bucket": templateBucket, "Key": strconv.Itoa(i + 1), "Body": body},
		})
	}
	var given []any
	for key, text := range parameters {
		given = append(given, map[string]any{"ParameterKey": key, "ParameterValue": text})
	}
	actions = append(actions, Action{
		Service: "cloudformation",
		Op:      "CreateStack",
		Params: map[string]any{
			"StackName":    name,
			"TemplateBody": templates[0],
			"Parameters":   given,
			"Capabilities": []string{"CAPABILITY_NAMED_IAM"},
		},
	})
	for _, a := range actions {
		if err := s.Do(a); err != nil {
			return err
		}
	}
	return nil
}

const templateBucket = "nested-templates"

// NestedURL is the TemplateURL of one of BuildStack's templates.
func NestedURL(n int) string { return fmt.Sprintf("https://s3.amazonaws.com/%s/%d", templateBucket, n) }

// Narrate adds events to a stack's history, oldest first. Statuses follow the events; objects stay as they are.
func (s *Server) Narrate(stack string, events ...StackEvent) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	c := &call{account: s.cfg.Account, region: s.cfg.Region, now: s.cfg.Now()}
	for _, e := range events {
		steps := strings.Split(e.ID, "/")
		r, err := s.nestedStack(c, stack, steps[:len(steps)-1])
		if err != nil {
			return err
		}
		s.narrate(r, steps[len(steps)-1], e, s.nextEventTime(c.now))
	}
	s.save()
	return nil
}

// RefuseChangeSet scripts a change set that failed CloudFormation's checks for one resource.
func (s *Server) RefuseChangeSet(stack, name, id, reason string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	c := &call{account: s.cfg.Account, region: s.cfg.Region, now: s.cfg.Now()}
	r, err := s.nestedStack(c, stack, nil)
	if err != nil {
		return err
	}
	r.Parts["Refused"] = map[string]any{
		"Name":   name,
		"ID":     id,
		"Reason": reason,
		"At":     s.nextEventTime(c.now).Format(time.RFC3339Nano),
	}
	return nil
}

// nestedStack follows a path of logical IDs down from the named stack. It overwrites the call's params.
func (s *Server) nestedStack(c *call, name string, path []string) (*Resource, error) {
	c.params = map[string]any{"StackName": name}
	r, f := s.stack(c)
	if f != nil {
		return nil, fmt.Errorf("no stack %s", name)
	}
	if len(path) == 0 {
		return r, nil
	}
	return s.nestedStack(c, models.Text(asObject(asObject(r.Parts["Resources"])[path[0]]), "Ref"), path[1:])
}

// nextEventTime is later than every event so far, even if the clock stands still.
func (s *Server) nextEventTime(now time.Time) time.Time {
	for _, r := range s.state.Resources {
		if last, err := time.Parse(time.RFC3339Nano, models.Text(r.Parts, "LastEvent")); err == nil && !now.After(last) {
			now = last.Add(time.Microsecond)
		}
	}
	return now.UTC()
}

// narrate adds one event to a stack, about the resource id or, if that is "", about the stack itself.
func (s *Server) narrate(r *Resource, id string, e StackEvent, at time.Time) {
	resources := asObject(r.Parts["Resources"])
	made := asObject(resources[id])
	switch {
	case id == "":
		id = models.Text(r.Model, "StackName")
		e.Type = stackType
		e.Physical = r.ID
		r.Model["StackStatus"] = e.Status
	case made != nil:
		e.Type = cmp.Or(e.Type, models.Text(made, "Type"))
		e.Physical = cmp.Or(e.Physical, models.Text(made, "Ref"))
		if e.Physical == made["Ref"] {
			made["Status"] = e.Status
		}
	}
	if e.Physical == r.ID && e.Status == "DELETE_COMPLETE" {
		r.GoneAt = s.cfg.Now()
	}
	if e.Physical == r.ID && e.Status == "UPDATE_COMPLETE" { // the clean-up forgets even what it could not delete
		maps.DeleteFunc(resources, func(_ string, made any) bool {
			return strings.HasPrefix(models.Text(asObject(made), "Status"), "DELETE_")
		})
	}
	event := map[string]any{
		"StackId":              r.ID,
		"LogicalResourceId":    id,
		"PhysicalResourceId":   e.Physical,
		"ResourceType":         e.Type,
		"ResourceStatus":       e.Status,
		"ResourceStatusReason": e.Reason,
		"ResourceProperties":   e.Properties,
		"Timestamp":            at.Format(time.RFC3339Nano),
	}
	if e.FailedHook != "" {
		event = merged(event, map[string]any{
			"HookType":         e.FailedHook,
			"HookStatus":       "HOOK_COMPLETE_FAILED",
			"HookStatusReason": e.Reason,
		})
	}
	r.Parts["Events"] = append(several(map[string]any(r.Parts), "Events"), event)
	r.Parts["LastEvent"] = event["Timestamp"]
}

// describeStackEvents counts its token from the oldest event, so that new events do not shift the pages.
func (s *Server) describeStackEvents(c *call, r *Resource) (any, *failure) {
	all := several(map[string]any(r.Parts), "Events")
	end, err := strconv.Atoi(cmp.Or(c.str("NextToken"), strconv.Itoa(len(all))))
	if err != nil || end < 0 || end > len(all) {
		return nil, invalid(c.service, "Invalid NextToken")
	}
	start := max(end-stackPage, 0)
	var events []any
	for _, e := range slices.Backward(all[start:end]) {
		events = append(events, tree(asObject(e)))
	}
	if start == 0 {
		return tree{"StackEvents": events}, nil
	}
	return withNextToken(tree{"StackEvents": events}, strconv.Itoa(start)), nil
}

func (s *Server) listStacks(c *call) (any, *failure) {
	var summaries []any
	for _, r := range s.state.Resources {
		if r.Type == stackType && r.Account == c.account && r.Region == c.region {
			summaries = append(summaries, tree{
				"StackId":      r.ID,
				"StackName":    r.Model["StackName"],
				"StackStatus":  stackStatus(r, c.now),
				"ParentId":     r.Parts["ParentId"],
				"CreationTime": r.CreatedAt.UTC().Format(time.RFC3339),
			})
		}
	}
	return tree{"StackSummaries": summaries}, nil
}

// describeStackResources serves only the search by physical ID. As at AWS, the response lists the first 100 resources
// of the stack, which need not include the requested resource.
func (s *Server) describeStackResources(c *call) (any, *failure) {
	physical := c.str("PhysicalResourceId")
	for _, r := range s.resources(c, stackType) {
		resources := asObject(r.Parts["Resources"])
		var listed []any
		hasPhysical := false
		for _, id := range sortedKeys(resources) {
			made := asObject(resources[id])
			hasPhysical = hasPhysical || made["Ref"] == any(physical)
			listed = append(listed, tree{
				"StackId":            r.ID,
				"LogicalResourceId":  id,
				"PhysicalResourceId": made["Ref"],
				"ResourceType":       made["Type"],
				"ResourceStatus":     orText(made["Status"], "CREATE_COMPLETE"),
			})
		}
		if hasPhysical {
			return tree{"StackResources": listed[:min(len(listed), 100)]}, nil
		}
	}
	return nil, invalid(c.service, "Stack for %s does not exist", physical)
}

// listChangeSets lists those that are not executed, and what RefuseChangeSet scripted.
func (s *Server) listChangeSets(_ *call, r *Resource) (any, *failure) {
	var summaries []any
	for _, part := range sortedKeys(r.Parts) {
		if set := asObject(r.Parts[part]); set["ChangeSetName"] != nil && set["Execution"] == nil {
			summaries = append(summaries, tree{
				"StackId":         r.ID,
				"ChangeSetId":     set["ChangeSetId"],
				"ChangeSetName":   set["ChangeSetName"],
				"Status":          set["Status"],
				"StatusReason":    set["StatusReason"],
				"ExecutionStatus": executionStatus(set),
				"CreationTime":    set["CreationTime"],
			})
		}
	}
	if set := asObject(r.Parts["Refused"]); set != nil {
		summaries = append(summaries, tree{
			"ChangeSetId":   r.ID + "/refused",
			"ChangeSetName": set["Name"],
			"Status":        "FAILED",
			"StatusReason":  "The following hook(s)/validation failed: [AWS::EarlyValidation::PropertyValidation]",
			"CreationTime":  set["At"],
		})
	}
	return tree{"Summaries": summaries}, nil
}

// describeEvents has events only for what RefuseChangeSet scripted.
func (s *Server) describeEvents(c *call) (any, *failure) {
	if _, set, _ := s.changeSet(c); set != nil {
		return tree{}, nil
	}
	r, err := s.nestedStack(c, strings.TrimSuffix(c.str("ChangeSetName"), "/refused"), nil)
	if err != nil {
		return nil, invalid(c.service, "ChangeSet does not exist")
	}
	set := asObject(r.Parts["Refused"])
	return tree{"OperationEvents": []any{tree{
		"EventType":              "VALIDATION_ERROR",
		"StackId":                r.ID,
		"LogicalResourceId":      set["ID"],
		"ValidationStatusReason": set["Reason"],
		"Timestamp":              set["At"],
	}}}, nil
}
