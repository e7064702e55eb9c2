package refresh

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// neededProcesses stall a refresh while they are suspended.
var neededProcesses = []string{"Launch", "Terminate", "InstanceRefresh"}

// prepareRefresh returns the whole Preferences in Before, and as Newest the ID of the last refresh that is surely not ours.
func (f *follower) prepareRefresh(ctx context.Context, work resource.FollowUp) (resource.Prepared, error) {
	name := work.Key[nameParam]
	g, err := f.readGroup(ctx, name)
	if err != nil {
		return resource.Prepared{}, err
	}
	if g == nil {
		return resource.Prepared{}, session.NotSent(resource.NotFound, work.Call, words.GroupMissing.With(name).String())
	}
	stalling := lists.Filter(neededProcesses, func(process string) bool { return slices.Contains(g.suspended, process) })
	if len(stalling) > 0 {
		return resource.Prepared{}, words.GroupSuspended.With(strings.Join(stalling, " and "))
	}
	earlier, err := f.list(ctx, name, value.Map{"MaxRecords": value.Of(1)})
	if err != nil {
		return resource.Prepared{}, err
	}
	preferences := preferencesFor(work.Request, g)
	if preferences["SkipMatching"].IsTrue() && !f.canSkipMatching(ctx, g) {
		preferences["SkipMatching"] = value.Of(false)
	}
	prepared := resource.Prepared{Busy: busyWith(earlier), Before: value.Map{"Preferences": value.OfMap(preferences)}}
	if len(earlier) > 0 {
		prepared.Before["Newest"] = value.Of(earlier[0].id())
	}
	return prepared, nil
}

// Start implements resource.RolloutProvider.
func (f *follower) Start(ctx context.Context, j resource.Job) (string, error) {
	members := value.Map{
		nameParam:              value.Of(j.Key[nameParam]),
		"Strategy":             j.Request["Strategy"],
		"DesiredConfiguration": j.Request["DesiredConfiguration"],
		"Preferences":          j.Before["Preferences"],
	}
	if err := wire.Whole(j.Call, members); err != nil {
		return "", err
	}
	answer, reply, err := f.client.Call(ctx, api.Request{Operation: j.Call, Members: members, Once: true})
	if err != nil {
		return "", wire.Conceal(err, members)
	}
	id := answer.Text("InstanceRefreshId")
	if id == "" {
		return "", session.Unacknowledged(j.Call, reply, "the response has no instance refresh")
	}
	return id, nil
}

func (f *follower) pollRefresh(ctx context.Context, j resource.Job) (resource.Progress, error) {
	r, err := f.find(ctx, j)
	if err != nil || r == nil {
		return resource.Progress{State: resource.JobAbsent}, err
	}
	return r.progress(), nil
}

// search looks for the instance refresh whose start request got no response. That request takes no idempotency token,
// but a group runs one refresh at a time, so a single new refresh with our preferences is probably ours. If there are
// several new refreshes, ours cannot be told from someone else's.
func (f *follower) search(ctx context.Context, j resource.Job) (resource.Progress, error) {
	later, err := f.list(ctx, j.Key[nameParam], nil) // The first page is enough to tell one from several.
	if err != nil {
		return resource.Progress{}, err
	}
	if at := slices.IndexFunc(later, func(r refresh) bool { return r.id() == j.Before.Text("Newest") }); at >= 0 {
		later = later[:at]
	}
	if len(later) == 1 && later[0].mayBe(j) {
		progress := later[0].progress()
		progress.ID = later[0].id()
		progress.Presumed = true
		return progress, nil
	}
	if other := busyWith(later); other != "" {
		return resource.Progress{State: resource.JobBusy, Detail: other}, nil
	}
	return resource.Progress{State: resource.JobAbsent}, nil
}

// Stop implements resource.RolloutProvider. A cancel takes no ID and hits whichever refresh is running, so it follows a read and is not repeated.
func (f *follower) Stop(ctx context.Context, j resource.Job) error {
	r, err := f.find(ctx, j)
	if err != nil || r == nil || !slices.Contains([]string{"Pending", "InProgress", "Baking"}, r.status()) {
		return err
	}
	_, _, err = f.client.Call(ctx, api.Request{
		Operation: j.Cancel,
		Members:   value.Map{nameParam: value.Of(j.Key[nameParam])},
		Once:      true,
	})
	return session.SkipGone(err)
}

// find returns the refresh with the job's ID, or nil. AWS forgets one after six weeks.
func (f *follower) find(ctx context.Context, j resource.Job) (refresh, error) {
	found, err := f.list(ctx, j.Key[nameParam], value.Map{"InstanceRefreshIds": value.ListOf(value.Of(j.ID))})
	if at := slices.IndexFunc(found, func(r refresh) bool { return r.id() == j.ID }); at >= 0 {
		return found[at], nil
	}
	return nil, err
}

// list returns one page of a group's refreshes, newest first.
func (f *follower) list(ctx context.Context, name string, members value.Map) ([]refresh, error) {
	const operation = "DescribeInstanceRefreshes"
	answer, _, err := f.client.Call(ctx, api.Request{Operation: operation, Members: members.With(nameParam, value.Of(name))})
	if err != nil {
		return nil, session.SkipGone(err)
	}
	all := lists.Map(api.Items(answer["InstanceRefreshes"]), func(v value.Value) refresh { return refresh(v.Fields()) })
	if slices.ContainsFunc(all, func(r refresh) bool { return r.id() == "" || r.status() == "" }) {
		return nil, session.Invalid(operation, "a refresh has no ID or no status")
	}
	return all, nil
}
