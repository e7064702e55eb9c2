package awssim

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"reclaim/providers/awssim/models"
)

const (
	// stackResponseURL begins the ResponseURL of a stack's own requests. Nothing is sent there: CustomRequest.Put knows it.
	stackResponseURL = "https://cloudformation-custom-resource-response.invalid/"
	handlerTimeout   = time.Hour
)

// errAwaitsHandler pauses a change set's work.
var errAwaitsHandler = errors.New("a custom resource's handler has not answered yet")

func isCustom(typ string) bool {
	return strings.HasPrefix(typ, "Custom::") || typ == "AWS::CloudFormation::CustomResource"
}

// createCustom sends Create for a custom resource that an update adds. The work pauses, and comes here again with the answer.
func (r *stackRun) createCustom(id string, made map[string]any) {
	answers := merged(asObject(r.work["Answers"]), nil)
	r.work["Answers"] = answers
	answer, asked := answers[id]
	switch {
	case !asked:
		answers[id] = nil
		r.askHandler("Create", id, made)
		if r.err == nil {
			r.err = errAwaitsHandler
		}
	case answer == nil:
		r.fail("CloudFormation did not receive a response from your Custom Resource")
	case asObject(answer)["Status"] != any("SUCCESS"):
		r.fail("received response status [FAILED] from custom resource: %s", models.Text(asObject(answer), "Reason"))
	default:
		made["Ref"] = models.Text(asObject(answer), "PhysicalResourceId")
		made["Attributes"] = asObject(answer)["Data"]
		made["Handled"] = true
	}
}

// askHandler invokes the function that a custom resource names.
func (r *stackRun) askHandler(requestType, id string, made map[string]any) {
	token := models.Text(asObject(made["Properties"]), "ServiceToken")
	fn := r.s.findFunction(r.c.account, r.c.region, nameOf(token))
	if fn == nil {
		r.fail("function not found: %s", token)
		return
	}
	request := CustomRequest{
		RequestType:        requestType,
		ResponseURL:        stackResponseURL + id,
		ResourceType:       models.Text(made, "Type"),
		ServiceToken:       token,
		RequestID:          requestID(),
		StackID:            r.stack.ID,
		LogicalID:          id,
		PhysicalID:         models.Text(made, "Ref"),
		ResourceProperties: asObject(made["Properties"]),
	}
	r.s.run(r.c, fn)
	r.s.deliver(fn, string(mustJSON(request)), requestID())
}

// answerStack gives a handler's answer to the update that waits for it. Nothing waits for the answer to a Delete.
func (s *Server) answerStack(request *CustomRequest, body []byte) {
	s.mu.Lock()
	defer s.mu.Unlock()
	stack := find(s.state.Resources, func(r *Resource) bool { return r.ID == request.StackID && r.Parts["Executing"] != nil })
	if stack == nil || request.RequestType != "Create" {
		return
	}
	work := asObject(stack.Parts["Executing"])
	if known, asked := asObject(work["Answers"])[request.LogicalID]; !asked || known != nil {
		return
	}
	answer, err := models.Decode(string(body))
	if err != nil {
		answer = map[string]any{"Reason": fmt.Sprint("the answer is no JSON: ", err)}
	}
	asObject(work["Answers"])[request.LogicalID] = answer
	work["DueAt"] = s.cfg.Now().Format(time.RFC3339Nano)
	s.save()
}
