package workspace

import (
	"context"

	"reclaim/engine/logtail"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

// OpenLogs finds the log groups of a request, and returns their reader.
func (ws *Workspace) OpenLogs(ctx context.Context, request logtail.Request) (*logtail.Tail, error) {
	st, err := ws.Store()
	if err != nil {
		return nil, err
	}
	ws.MaskStacks(ctx, request.Stacks...)
	clouds := NewSharedClouds()
	return logtail.Open(ctx, logtail.Env{
		Store:     st,
		TeamStore: ws.TeamStore() != nil && !ws.Offline,
		Now:       ws.Now,
		Sleep:     ws.sleep,
		Connect: func(ctx context.Context, id record.StackID) (resource.LogReader, error) {
			w, err := ws.Connect(clouds.Attach(ctx), id)
			return scopedLogs{w}, err
		},
	}, request)
}

// scopedLogs reads logs only in its stack's account. A follower outlives its credentials, and the next sign-in may lead
// to another account that has a log group of the same name (S2).
type scopedLogs struct{ stack *Stack }

func (s scopedLogs) LogEvents(ctx context.Context, q resource.LogQuery) (resource.LogPage, error) {
	if err := s.stack.checkScope(ctx); err != nil {
		return resource.LogPage{}, err
	}
	return s.stack.Cloud.LogEvents(ctx, q)
}
