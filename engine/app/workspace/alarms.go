package workspace

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/pace"
	"reclaim/engine/support/signin"
)

// alarmsTimeout limits one read of all alarms.
const alarmsTimeout = 20 * time.Second

// StackAlarms is one read of the alarms among a stack's records.
type StackAlarms struct {
	Firing []FiringAlarm // without those that fire by design
	Err    error         // why they were not read
}

// A FiringAlarm is an alarm of a stack. Its Name is the resource's display name.
type FiringAlarm struct {
	resource.Alarm
	Watched RecordedName // the alarm's Function; zero if no stack has it
}

// A RecordedName selects a resource in a command.
type RecordedName struct {
	Stack record.StackID
	Name  string
}

// An AlarmFinder reads the stacks' own alarms for a screen that the user has not asked to call AWS. So it never
// prompts, and never waits for the end of an outage. It is not safe for concurrent use.
type AlarmFinder struct {
	ws     *Workspace
	clouds *SharedClouds
}

// NewAlarmFinder returns an AlarmFinder without connections.
func (ws *Workspace) NewAlarmFinder() *AlarmFinder { return &AlarmFinder{ws, NewSharedClouds()} }

// recordedAlarms has the alarms in the records of one account and Region.
type recordedAlarms struct {
	stacks    []record.StackID // those that have an alarm
	records   []*record.Record
	names     []string                // the display name of each record
	functions map[string]RecordedName // by physical ID
}

// Find returns an entry for each stack that has an alarm. The error is the store's.
func (f *AlarmFinder) Find(ctx context.Context, stacks []record.StackID) (map[record.StackID]StackAlarms, error) {
	if f.ws.Offline {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(signin.WithoutAsking(pace.WithRetryLimit(f.clouds.Attach(ctx), 0)), alarmsTimeout)
	defer cancel()
	scopes, err := f.ws.Read(ctx, func(v record.View) ([]recordedAlarms, error) { return alarmsByScope(v, stacks) })
	if err != nil {
		return nil, err
	}
	states := make([]map[string]resource.Alarm, len(scopes))
	failures := make([]error, len(scopes))
	var reading sync.WaitGroup
	for i, scope := range scopes {
		reading.Go(func() { states[i], failures[i] = f.read(ctx, scope) })
	}
	reading.Wait()
	if cmp.Or(failures...) != nil { // The next read must notice new credentials.
		f.clouds = NewSharedClouds()
	}
	found := map[record.StackID]StackAlarms{}
	for i, scope := range scopes {
		for _, id := range scope.stacks {
			found[id] = StackAlarms{Err: failures[i]}
		}
		scope.addFiring(found, states[i])
	}
	return found, nil
}

func alarmsByScope(v record.View, stacks []record.StackID) (scopes []recordedAlarms, _ error) {
	for _, ofScope := range lists.GroupBy(stacks, func(id record.StackID) resource.Scope { return id.Scope }) {
		scope := recordedAlarms{functions: map[string]RecordedName{}}
		for _, id := range ofScope {
			records, _, err := v.Records(id)
			if err != nil {
				return nil, err
			}
			scope.add(records)
		}
		scope.stacks = lists.Unique(lists.Map(scope.records, func(r *record.Record) record.StackID { return r.Stack }))
		scopes = append(scopes, scope)
	}
	return scopes, nil
}

func (a *recordedAlarms) add(records []record.Record) {
	names := record.Names(records)
	for _, r := range lists.Where(records, func(r *record.Record) bool { return r.Current() && r.Physical != "" }) {
		switch {
		case resource.IsAlarm(r.Type):
			a.records = append(a.records, r)
			a.names = append(a.names, names.Of(r.ID))
		case r.Type == resource.AlarmFunctionType:
			a.functions[r.Physical] = RecordedName{r.Stack, names.Typed(r.ID)}
		}
	}
}

func (a *recordedAlarms) addFiring(found map[record.StackID]StackAlarms, states map[string]resource.Alarm) {
	for i, r := range a.records {
		state := states[r.Physical]
		if !state.Firing || state.ByDesign {
			continue
		}
		state.Name = a.names[i]
		if value.OfMap(r.Params).HasSensitive() { // The reason quotes properties, such as the threshold.
			state.Reason = ""
		}
		found[r.Stack] = StackAlarms{Firing: append(found[r.Stack].Firing, FiringAlarm{state, a.functions[state.Function]})}
	}
}

// read returns the alarms of one account and Region by name. Its stacks may have different profiles and roles, so it
// uses the first of those that works.
func (f *AlarmFinder) read(ctx context.Context, scope recordedAlarms) (_ map[string]resource.Alarm, failure error) {
	var tried []Cloud
	for _, id := range scope.stacks {
		cloud, err := f.connect(ctx, id)
		if err != nil || slices.Contains(tried, cloud) {
			failure = cmp.Or(failure, err)
			continue
		}
		tried = append(tried, cloud)
		alarms, err := cloud.Alarms(ctx, lists.Map(scope.records, func(r *record.Record) string { return r.Physical }))
		if err != nil {
			failure = err
			continue
		}
		byName := map[string]resource.Alarm{}
		for _, alarm := range alarms {
			byName[alarm.Name] = alarm
		}
		return byName, nil
	}
	return nil, failure
}

// connect is Connect without a refresh of the team store. It checks the account for each read, because the next sign-in
// may lead to another account that has alarms of the same names (S2).
func (f *AlarmFinder) connect(ctx context.Context, id record.StackID) (Cloud, error) {
	st, err := f.ws.Store()
	if err != nil {
		return nil, err
	}
	w := &Stack{Store: st, ID: id}
	if err := f.ws.openRecorded(ctx, w); err != nil {
		return nil, err
	}
	return w.Cloud, w.checkScope(ctx)
}
