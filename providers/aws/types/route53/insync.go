package route53

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"path"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/pace"
	"reclaim/providers/aws/api"
)

// syncDeadline is far above the minute that Route 53 usually takes.
const syncDeadline = 10 * time.Minute

// awaitSync waits until all name servers have the change that an answer names, if the wait options ask for that.
func (p *provider) awaitSync(ctx context.Context, answer value.Map) (err error) {
	options := resource.WaitOptionsOf(ctx)
	if !options.Full && !options.ForUsers {
		return nil
	}
	ctx, cancel := context.WithTimeout(resource.AfterAccepted(ctx), crash.Scale(syncDeadline))
	defer cancel()
	id := path.Base(answer["ChangeInfo"].Fields().Text("Id"))
	for n := 0; answer["ChangeInfo"].Fields().Text("Status") != "INSYNC"; n++ {
		err = pace.AwaitPoll(ctx, n)
		if err == nil {
			answer, _, err = p.client.Call(ctx, api.Request{
				Operation: "GetChange",
				Method:    http.MethodGet,
				Path:      "2013-04-01/change/" + url.PathEscape(id),
			})
		}
		if resource.Is(err, resource.AccessDenied) && !options.Full { // The dependent's own retries still cover most of the delay.
			return nil
		}
		if err != nil {
			return &resource.Error{
				Kind:     resource.Uncertain,
				Op:       changeOp,
				Executed: resource.Yes,
				Err:      fmt.Errorf("wait until it is in sync: %w", err),
			}
		}
	}
	return nil
}
