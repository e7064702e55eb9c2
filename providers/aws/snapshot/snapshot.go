// Package snapshot takes the final snapshot of a database, a cache or a volume, for the types where CloudFormation takes one.
// A service's own delete takes the snapshot after the last write. For a volume, a replica and a member of a global cluster,
// the snapshot is a call of its own, which ends before the delete begins.
package snapshot

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/pace"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// Describe tells a schema whether its type takes snapshots, and when it does so unasked.
func Describe(s *resource.Schema) {
	_, s.Snapshots = kinds[s.Type]
	if s.Type == dbInstance || s.Type == dbCluster {
		s.SnapshotByDefault = func(params value.Map) bool { return takenByHandler(s.Type, params) }
	}
	if s.Type == dbInstance {
		s.RefusesSnapshot = hasFailed
	}
}

// hasFailed reports whether an instance is in a state in which RDS deletes it only without a snapshot. Source: DeleteDBInstance.
func hasFailed(o *resource.Observation) bool {
	return slices.Contains([]string{"failed", "incompatible-network", "incompatible-restore"}, o.Output.Text("DBInstanceStatus"))
}

// takenByHandler reports whether RDS's delete handler takes a snapshot unless it is told not to. That is CloudFormation's default too.
func takenByHandler(typ string, params value.Map) bool {
	if typ != dbInstance {
		return typ == dbCluster
	}
	replica := !wire.Empty(params["SourceDBInstanceIdentifier"]) || !wire.Empty(params["SourceDBClusterIdentifier"])
	return !replica && hasOwnData(typ, params)
}

// hasOwnData is false for a member of a cluster and for Memcached, of which the services take no snapshot.
func hasOwnData(typ string, params value.Map) bool {
	member := typ == dbInstance && !wire.Empty(params["DBClusterIdentifier"])
	return !member && !strings.EqualFold(params.Text("Engine"), "memcached")
}

// IsGlobal reports whether a database is a member of a global cluster, which only its delete handler detaches.
func IsGlobal(d resource.Delete, observed value.Map) bool {
	isSet := func(param string) bool { return !wire.Empty(observed[param]) || !wire.Empty(d.Recorded[param]) }
	return isSet("GlobalClusterIdentifier") || isSet("GlobalReplicationGroupId")
}

// Final is the snapshot that a service's delete takes. The zero value stands for none.
type Final struct {
	Name   string
	member string
}

// InDelete returns the final snapshot that the service's delete is to take. RDS takes none of a replica.
func InDelete(schema *resource.Schema, d resource.Delete, observed value.Map) Final {
	k := kinds[schema.Type]
	mayTakeOne := func(params value.Map) bool {
		isReplica := !wire.Empty(params["ReplicationSourceIdentifier"]) || (schema.Type == dbInstance && !takenByHandler(dbInstance, params))
		return hasOwnData(schema.Type, params) && !isReplica
	}
	if !d.Snapshot || k.finalMember == "" || !mayTakeOne(observed) || !mayTakeOne(d.Recorded) || IsGlobal(d, observed) {
		return Final{}
	}
	return Final{Name: nameFor(schema.Physical(d.Key), k.longestName, time.Now()), member: k.finalMember}
}

// AddTo returns the members of a delete with the request for the snapshot.
func (f Final) AddTo(members value.Map) value.Map {
	if f.Name == "" {
		return members
	}
	return members.Without("SkipFinalSnapshot").With(f.member, value.Of(f.Name))
}

// Report adds the snapshot to the result of a delete that the service has accepted.
func (f Final) Report(d resource.Delete) {
	if f.Name != "" {
		d.Leave(words.SnapshotTaken.With(f.Name).String())
	}
}

// Actions returns the IAM actions that a snapshot of the type needs.
func Actions(typ string) []string {
	k, ok := kinds[typ]
	if !ok {
		return nil
	}
	return []string{k.service.Host + ":" + k.create, k.service.Host + ":" + k.describe}
}

// Calls returns what must come before the delete of an object: one call that ends when its snapshot is complete, or none.
func Calls(s *session.Session, schema *resource.Schema, d resource.Delete, observed *resource.Observation) ([]resource.Call, error) {
	k, supported := kinds[schema.Type]
	switch {
	case !d.Snapshot:
		return nil, nil
	case !supported:
		return nil, words.NoSnapshot.With(schema.Type)
	case !hasOwnData(schema.Type, observed.Params), beingDeleted(observed), InDelete(schema, d, observed.Params).Name != "":
		return nil, nil
	}
	source := schema.Physical(d.Key)
	j := job{kind: k, client: api.Open(s, k.service), source: source, name: nameFor(source, k.longestName, time.Now())}
	run := func(ctx context.Context) error {
		id, err := j.start(ctx)
		if err != nil {
			return err
		}
		d.Leave(words.SnapshotTaken.With(id).String())
		ctx, cancel := context.WithTimeout(resource.AfterAccepted(ctx), crash.Scale(schema.Deadlines.Delete))
		defer cancel()
		if err := j.await(ctx, id); err != nil {
			return &resource.Error{
				Kind:     resource.Uncertain,
				Op:       k.create,
				Executed: resource.Perhaps,
				Err:      words.SnapshotNotWhole.With(id, err),
			}
		}
		return nil
	}
	return []resource.Call{{Name: k.create, Detail: j.name, Run: run}}, nil
}

// beingDeleted reports whether an earlier run has sent the delete, and so has completed its snapshot.
func beingDeleted(o *resource.Observation) bool {
	return o.Deleting || o.Output.Text("DBInstanceStatus") == "deleting"
}

// nameFor makes a name that says what the snapshot is of, and when it was taken.
func nameFor(source string, longest int, now time.Time) string {
	end := "-final-" + now.UTC().Format("20060102-150405")
	kept := min(len(source), longest-len(end))
	return strings.TrimRight(source[:kept], "-") + end
}

// job is one snapshot.
type job struct {
	kind
	client       *api.Client
	source, name string
}

// start requests the snapshot and returns its ID.
func (j job) start(ctx context.Context) (string, error) {
	members := value.Map{j.sourceMember: value.Of(j.source)}
	if j.sourceOf != nil {
		var err error
		members, err = j.sourceOf(ctx, j.client, j.source)
		if err != nil {
			return "", err
		}
	}
	answer, _, err := j.client.Call(ctx, api.Request{
		Operation: j.create,
		Members:   members.With(j.nameMember, value.Of(j.name)),
		Once:      true,
	})
	if err != nil || j.assignedID == "" {
		return j.name, err
	}
	id := answer.Text(j.assignedID)
	if id == "" {
		return "", &resource.Error{
			Kind:     resource.Uncertain,
			Op:       j.create,
			Executed: resource.Perhaps,
			Err:      words.NoIdentifier.With(),
		}
	}
	return id, nil
}

var (
	complete = []string{"available", "completed"}
	hopeless = []string{"deleted", "deleting", "error", "failed", "incompatible-parameters", "incompatible-restore"}
)

// await polls until the snapshot is complete.
func (j job) await(ctx context.Context, id string) error {
	for n := 0; ; n++ {
		answer, _, err := j.client.Call(ctx, api.Request{
			Operation: j.describe,
			Members:   value.Map{j.idMember: value.Of(id)},
		})
		if err := session.SkipGone(err); err != nil { // it may not be listed yet
			return err
		}
		status := ""
		if found := j.listed(answer); len(found) == 1 {
			status = found[0].Fields().Text(j.status)
		}
		switch {
		case slices.Contains(complete, status):
			return nil
		case slices.Contains(hopeless, status):
			return errors.New("its status is " + status)
		}
		if err := pace.AwaitPoll(ctx, n); err != nil {
			return err
		}
	}
}

// ReportUnasked names the snapshot that RDS's handler took when it deleted an object. Nobody can tell it not to, and the snapshot is billed.
// observed is the read before the delete.
func ReportUnasked(ctx context.Context, s *session.Session, schema *resource.Schema, d resource.Delete, observed *resource.Observation) {
	if !takenByHandler(schema.Type, d.Recorded) {
		return
	}
	k := kinds[schema.Type]
	filter := value.Map{k.sourceMember: value.Of(schema.Physical(d.Key)), "SnapshotType": value.Of("manual")}
	client := api.Open(s, k.service)
	err := session.Pages(k.describe, "Marker", filter, func(in value.Map) (string, error) {
		answer, _, err := client.Call(ctx, api.Request{Operation: k.describe, Members: in})
		for _, item := range k.listed(answer) {
			if !wire.Time(item.Get("SnapshotCreateTime")).Before(observed.ServedAt) {
				d.Leave(words.SnapshotUnasked.With(item.Fields().Text(k.idMember)).String())
			}
		}
		return answer.Text("Marker"), err
	})
	if err != nil {
		d.Leave(words.SnapshotUnlisted.With().String())
	}
}
