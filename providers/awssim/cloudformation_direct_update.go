package awssim

import (
	"bytes"
	"cmp"
	"time"

	"reclaim/providers/awssim/models"
)

const handleType = "AWS::CloudFormation::WaitConditionHandle"

// updateStack updates a stack without a change set. It supports only stacks of wait condition handles, which stand for no
// object. As at AWS, the new template shows at once, the stack is busy for a while, and a template whose resources are
// unchanged is refused.
func (s *Server) updateStack(c *call, r *Resource) (any, *failure) {
	if c.str("UsePreviousTemplate") == "true" {
		return nil, invalid(c.service, "No updates are to be performed.")
	}
	body, f := s.templateOf(c)
	if f != nil {
		return nil, f
	}
	template, err := models.Decode(body)
	if err != nil {
		return nil, invalid(c.service, "Template format error: %v", err)
	}
	was, now := asObject(stackTemplate(r)["Resources"]), asObject(template["Resources"])
	switch status := stackStatus(r, c.now); status {
	case "CREATE_COMPLETE", "UPDATE_COMPLETE", "UPDATE_ROLLBACK_COMPLETE":
	default:
		return nil, invalid(c.service, "Stack:%s is in %s state and can not be updated.", r.ID, status)
	}
	if bytes.Equal(mustJSON(was), mustJSON(now)) {
		return nil, invalid(c.service, "No updates are to be performed.")
	}
	for _, declared := range merged(was, now) {
		if asObject(declared)["Type"] != any(handleType) {
			return nil, invalid(c.service, "The simulated cloud updates other resources than wait condition handles only through change sets.")
		}
	}
	if c.fate != nil && c.fate.Kind == HandlerFails { // as if a Hook had failed
		r.Model["StackStatus"] = "UPDATE_ROLLBACK_COMPLETE"
		return tree{"StackId": r.ID}, nil
	}
	r.Model["TemplateBody"] = body
	r.Model["StackStatus"] = "UPDATE_COMPLETE"
	r.Parts["Original"] = body
	r.Parts["Resources"] = map[string]any{}
	r.Parts["UpdatedAt"] = c.now.Add(s.scaled(stackWork + cmp.Or(c.fate, &Fault{}).Delay)).Format(time.RFC3339Nano)
	delete(r.Parts, "Order")
	run := s.newStackRun(c, r, template, nil)
	run.creates = true
	run.addResources()
	return tree{"StackId": r.ID}, nil
}

// isUpdating reports whether an updateStack is still under way.
func isUpdating(r *Resource, now time.Time) bool {
	ends, err := time.Parse(time.RFC3339Nano, models.Text(r.Parts, "UpdatedAt"))
	return err == nil && now.Before(ends)
}
