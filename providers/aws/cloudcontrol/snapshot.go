package cloudcontrol

import (
	"context"
	"errors"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/crash"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

// snapshots maps the types that support a final snapshot to RDS's name for it. Other types refuse the policy.
// Cloud Control cannot take snapshots. Neptune uses RDS's endpoint.
var snapshots = map[string]string{"AWS::RDS::DBInstance": "DBSnapshot", "AWS::RDS::DBCluster": "DBClusterSnapshot",
	"AWS::Neptune::DBCluster": "DBClusterSnapshot"}

var rds = api.Service{ID: "RDS", Host: "rds", Speaks: api.Query("2014-10-31"), Codes: map[string]resource.Kind{
	"DBSnapshotNotFound": resource.NotFound, "DBClusterSnapshotNotFoundFault": resource.NotFound,
	"InvalidDBInstanceState": resource.Busy, "InvalidDBClusterStateFault": resource.Busy,
}}

// Unmake implements resource.Provider. It refuses a protected object (S42), and finishes a requested snapshot before the delete.
func (p *provider) Unmake(d resource.Delete, observed *resource.Observation) ([]resource.Call, error) {
	if observed == nil {
		return nil, nil
	}
	if setting := protection(observed.Params); setting != "" {
		return nil, words.DeleteProtected.With(setting)
	}
	if !d.Snapshot {
		return nil, nil
	}
	kind, ok := snapshots[p.schema.Type]
	if !ok {
		return nil, words.NoSnapshot.With(p.schema.Type)
	}
	client, key := api.Open(p.session, rds), p.schema.Key[0]
	return []resource.Call{{Name: "Create" + kind, Detail: d.Key[key] + "-final-…", Run: func(ctx context.Context) error {
		name := d.Key[key] + "-final-" + time.Now().UTC().Format("20060102-150405")
		snapshot := value.Map{kind + "Identifier": value.Of(name)}
		if _, _, err := client.Call(ctx, api.Request{Operation: "Create" + kind, Members: snapshot.With(key, value.Of(d.Key[key]))}); err != nil {
			return err
		}
		ctx, cancel := context.WithTimeout(resource.Taken(ctx), crash.Scale(p.schema.Deadlines.Delete))
		defer cancel()
		if err := awaitSnapshot(ctx, client, kind, snapshot); err != nil {
			return &resource.Error{Kind: resource.Uncertain, Op: "Create" + kind, Executed: resource.Perhaps,
				Err: words.SnapshotNotWhole.With(name, err)}
		}
		return nil
	}}}, nil
}

func awaitSnapshot(ctx context.Context, client *api.Client, kind string, snapshot value.Map) error {
	for {
		answer, _, err := client.Call(ctx, api.Request{Operation: "Describe" + kind + "s", Members: snapshot})
		if err := session.SkipGone(err); err != nil { // it may not be listed yet
			return err
		}
		switch status := answer[kind+"s"].Get(kind).Fields().Text("Status"); status {
		case "available":
			return nil
		case "failed", "deleting", "deleted", "incompatible-restore", "incompatible-parameters":
			return errors.New("its status is " + status)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(crash.Scale(10 * time.Second)):
		}
	}
}
