package shift

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// The statuses of a deployment. One that AWS adds later counts as running.
const (
	succeeded = "Succeeded"
	failed    = "Failed"
	stopped   = "Stopped"
)

var runningStatuses = []string{"Created", "Queued", "InProgress", "Baking", "Ready"}

// rollbackLag is how long after its end a deployment may still come to name its rollback.
const rollbackLag = 30 * time.Second

// deployment is what GetDeployment says.
type deployment struct {
	info     value.Map
	servedAt time.Time
}

func (d *deployment) status() string { return d.info.Text("status") }

func (d *deployment) hasEnded() bool {
	return slices.Contains([]string{succeeded, failed, stopped}, d.status())
}

// reason says why the deployment has not succeeded.
func (d *deployment) reason() string {
	problem := d.info["errorInformation"].Fields()
	reason := strings.TrimRight(problem.Text("message"), ". ")
	if code := problem.Text("code"); code != "" {
		return words.Join(" ", reason, "("+code+")")
	}
	if d.status() == stopped {
		return cmp.Or(reason, words.ShiftStopped.With().String())
	}
	return cmp.Or(reason, words.ShiftUnworded.With().String())
}

// mayYetRollBack reports whether a deployment that names no rollback has ended too lately to tell that none will come.
func (d *deployment) mayYetRollBack() bool {
	isAsked := d.status() == stopped || d.info["autoRollbackConfiguration"].Get("enabled").IsTrue()
	isExplained := d.info["rollbackInfo"].Get("rollbackMessage").Reveal() != ""
	return isAsked && !isExplained && d.servedAt.Sub(wire.Time(d.info["completeTime"])) < crash.Scale(rollbackLag)
}

// Poll implements resource.RolloutProvider.
func (f *follower) Poll(ctx context.Context, j resource.Job) (resource.Progress, error) {
	d, err := f.find(ctx, j)
	if err != nil {
		return resource.Progress{}, err
	}
	if d == nil {
		busy, _, err := f.busy(ctx, j.FollowUp)
		if busy != "" {
			return resource.Progress{State: resource.JobBusy, Detail: busy}, nil
		}
		return resource.Progress{State: resource.JobAbsent}, session.SkipGone(err)
	}
	p := resource.Progress{ID: d.info.Text("deploymentId")}
	switch {
	case d.status() == succeeded:
		p.State = resource.JobSucceeded
	case d.hasEnded():
		p.State, p.Detail, err = f.afterFailure(ctx, j, d)
	default:
		p.State = resource.JobRunning
		p.Detail = f.traffic(ctx, j.Key)
	}
	return p, err
}

// afterFailure counts a deployment as running until its rollback has ended too, and then says where the traffic is.
func (f *follower) afterFailure(ctx context.Context, j resource.Job, d *deployment) (resource.JobState, string, error) {
	var rollback *deployment
	id := d.info["rollbackInfo"].Get("rollbackDeploymentId").Reveal()
	if id != "" {
		var err error
		rollback, err = f.get(ctx, id)
		if err != nil {
			return "", "", err
		}
	}
	var outcome string
	switch {
	case rollback == nil && d.mayYetRollBack(), rollback != nil && !rollback.hasEnded():
		return resource.JobRunning, words.ShiftGoingBack.With(d.reason()).String(), nil
	case rollback == nil:
	case rollback.status() == succeeded:
		outcome = words.ShiftWentBack.With().String()
	default:
		outcome = words.ShiftStuck.With(id).String()
	}
	return resource.JobFailed, words.Join("; ", d.reason(), outcome, f.traffic(ctx, j.Key)), nil
}

// traffic says where an alias sends its requests. It only serves a message, so a failed read is no error.
func (f *follower) traffic(ctx context.Context, key resource.Key) string {
	alias, err := f.aliases.Read(ctx, key)
	if err != nil {
		return words.TrafficUnread.With().String()
	}
	version := alias.Params[versionParam].Reveal()
	for _, other := range alias.Params[routingParam].Get("AdditionalVersionWeights").Items() { // Lambda allows one.
		if weight, _ := strconv.ParseFloat(other.Get("FunctionWeight").Reveal(), 64); weight > 0 {
			return words.TrafficSplit.With(math.Round(weight*100), other.Get(versionParam).Reveal(), version).String()
		}
	}
	return words.TrafficOnOne.With(version).String()
}

// find returns the job's deployment, or nil. Without its ID, it reads all that the group has had since just before the start.
func (f *follower) find(ctx context.Context, j resource.Job) (*deployment, error) {
	if j.ID != "" {
		return f.get(ctx, j.ID)
	}
	filter := value.Map{}
	if since := j.Before[notBefore]; since.IsSet() {
		filter["createTimeRange"] = wire.Object("start", since)
	}
	ids, _, err := f.list(ctx, j.FollowUp, filter)
	if err != nil {
		return nil, session.SkipGone(err)
	}
	for _, id := range ids {
		d, err := f.get(ctx, id)
		if err != nil {
			return nil, err
		}
		// A rollback may repeat the description of what it undoes.
		if d != nil && d.info.Text("description") == description(j) && d.info.Text("creator") != "codeDeployRollback" {
			return d, nil
		}
	}
	return nil, nil
}

// get returns a deployment, or nil if CodeDeploy does not have it.
func (f *follower) get(ctx context.Context, id string) (*deployment, error) {
	const operation = "GetDeployment"
	answer, reply, err := f.client.Call(ctx, api.Request{Operation: operation, Members: value.Map{"deploymentId": value.Of(id)}})
	if err != nil {
		return nil, session.SkipGone(err)
	}
	d := &deployment{info: answer["deploymentInfo"].Fields(), servedAt: reply.ServedAt}
	if d.status() == "" || d.info.Text("deploymentId") != id {
		return nil, session.Invalid(operation, "the response lacks the deployment or its status")
	}
	return d, nil
}

// list returns the IDs of the group's deployments that fit a filter, from all pages.
func (f *follower) list(ctx context.Context, work resource.FollowUp, filter value.Map) (ids []string, servedAt time.Time, _ error) {
	const operation = "ListDeployments"
	members := groupOf(work)
	for name, v := range filter {
		members = members.With(name, v)
	}
	for seen := map[string]bool{}; ; {
		answer, reply, err := f.client.Call(ctx, api.Request{Operation: operation, Members: members})
		if err != nil {
			return nil, time.Time{}, err
		}
		ids = append(ids, wire.Strings(answer["deployments"])...)
		token := answer.Text("nextToken")
		if token == "" {
			return ids, reply.ServedAt, nil
		}
		if seen[token] {
			return nil, time.Time{}, session.Invalid(operation, "its pages do not end")
		}
		seen[token] = true
		members = members.With("nextToken", value.Of(token))
	}
}
