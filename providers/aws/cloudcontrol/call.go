package cloudcontrol

import (
	"cmp"
	"context"
	"crypto/rand"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

// call sends one operation for this type. The engine decides whether a create or a delete is sent again (S10, S20).
func (p *provider) call(ctx context.Context, operation string, members value.Map) (value.Map, session.Reply, error) {
	once := operation == "CreateResource" || operation == "DeleteResource"
	answer, reply, err := p.client.Call(ctx, api.Request{
		Operation: operation,
		Members:   members.With("TypeName", value.Of(p.schema.Type)),
		Once:      once,
	})
	p.session.NoteCloudControl(reply)
	return answer, reply, err
}

// submit starts a request. Without a token it makes one up, so that a retry cannot apply a change twice.
func (p *provider) submit(ctx context.Context, operation, token string, members value.Map) (status, error) {
	answer, reply, err := p.call(ctx, operation, members.With("ClientToken", value.Of(cmp.Or(token, rand.Text()))))
	s := status{event: answer["ProgressEvent"].Fields(), reply: reply}
	if err == nil && s.event == nil {
		err = uncertain(operation, reply, words.NoRequest.With())
	}
	return s, err
}
