package refresh

import (
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
	"reclaim/providers/aws/wire"
)

// refresh is an item of DescribeInstanceRefreshes.
type refresh value.Map

func (r refresh) id() string     { return r["InstanceRefreshId"].Reveal() }
func (r refresh) status() string { return r["Status"].Reveal() }

// state counts a status that AWS adds later as running, unless the refresh has an end.
func (r refresh) state() resource.JobState {
	switch r.status() {
	case "Successful":
		return resource.JobSucceeded
	case "Failed", "Cancelled", "RollbackSuccessful", "RollbackFailed":
		return resource.JobFailed
	case "Pending", "InProgress", "Baking", "Cancelling", "RollbackInProgress":
		return resource.JobRunning
	}
	if r["EndTime"].IsSet() {
		return resource.JobFailed
	}
	return resource.JobRunning
}

func (r refresh) progress() resource.Progress {
	p := resource.Progress{State: r.state()}
	done := number(r["PercentageComplete"], 0)
	reason := strings.TrimSuffix(r["StatusReason"].Reveal(), ".")
	switch p.State {
	case resource.JobRunning:
		p.Detail = words.Join(": ", words.RefreshRuns.With(r.status(), done).String(), reason)
	case resource.JobFailed:
		p.Detail = words.RefreshEnded.With(r.status(), done).String()
		p.Detail = words.Join(". ", reason, p.Detail)
	}
	return p
}

// mayBe reports whether nothing that AWS shows of the refresh differs from what the job has sent.
func (r refresh) mayBe(j resource.Job) bool {
	if r["Strategy"].IsSet() && r["Strategy"].Reveal() != j.Request.Text("Strategy") {
		return false
	}
	return wire.Empty(r["Preferences"]) || shows(r["Preferences"], j.Before["Preferences"])
}

// shows compares a value from XML, where everything is text, with one that was sent. AWS adds defaults, and may leave out what is off.
func shows(read, sent value.Value) bool {
	switch {
	case sent.Kind() == value.Object:
		differs := func(name string) bool { return !shows(read.Get(name), sent.Get(name)) }
		return !slices.ContainsFunc(sent.Fields().Keys(), differs)
	case sent.Kind() == value.List:
		return slices.EqualFunc(read.Items(), sent.Items(), shows)
	case !read.IsSet():
		return sent.IsFalse() || sent.Reveal() == "0"
	}
	return read.Reveal() == sent.Reveal()
}

// busyWith describes the one of these refreshes that is running, or is "".
func busyWith(all []refresh) string {
	at := slices.IndexFunc(all, func(r refresh) bool { return r.state() == resource.JobRunning })
	if at < 0 {
		return ""
	}
	return words.RefreshOther.With(all[at].id()).String()
}
