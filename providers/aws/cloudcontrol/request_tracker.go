package cloudcontrol

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/command"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

var _ resource.RequestTracker = (*provider)(nil)

// RequestStatus implements resource.RequestTracker.
func (p *provider) RequestStatus(ctx context.Context, r resource.AcceptedRequest) (resource.Request, error) {
	if r.Call == updateDomainConfig {
		return domainChangeStatus(ctx, api.Open(p.session, openSearch), p.schema.Physical(r.Key), r.ID)
	}
	s, err := p.poll(ctx, r.ID)
	switch {
	case session.Typed(err).Code == unknownRequest:
		return resource.Request{State: resource.RequestUnknown}, nil
	case err != nil:
		return resource.Request{}, err
	case !s.over():
		return resource.Request{State: resource.RequestRunning}, nil
	case s.event.Text("OperationStatus") == "SUCCESS":
		return resource.Request{State: resource.RequestDone}, nil
	case s.event.Text("Operation") == "DELETE":
		return resource.Request{State: resource.RequestFailed, Err: p.failed("DeleteResource", s)}, nil
	}
	return resource.Request{State: resource.RequestFailed, Err: p.updateFailed(s)}, nil
}

// CancelCall implements resource.RequestTracker.
func (p *provider) CancelCall(r resource.AcceptedRequest) resource.Call {
	request := api.Request{Operation: "CancelResourceRequest", Members: value.Map{"RequestToken": value.Of(r.ID)}}
	return resource.Call{Name: request.Operation, Detail: r.ID, Run: func(ctx context.Context) error {
		_, _, err := p.client.Call(ctx, request)
		return err
	}}
}

// CancelCommand implements resource.RequestTracker.
func (p *provider) CancelCommand(r resource.AcceptedRequest) string {
	args := []string{"aws", "cloudcontrol", "cancel-resource-request", "--request-token", r.ID}
	if r.Call == updateDomainConfig {
		args = []string{"aws", "opensearch", "cancel-domain-config-change", "--domain-name", p.schema.Physical(r.Key)}
	}
	return command.Shell(append(args, "--region", p.session.Region())...)
}
