package integration

import (
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/cloudcontrol"
	"reclaim/providers/providertest"
)

// RDS's delete takes no snapshot of a replica, so that needs a call of its own.
func TestMotoHasTheSnapshotOfAReplicaBeforeItsDelete(t *testing.T) {
	moto := providertest.Moto(t)
	client := api.Open(moto.Session, api.Service{ID: "RDS", Host: "rds", Speaks: api.Query("2014-10-31")})
	call := func(operation string, members map[string]string) value.Map {
		answer, _, err := client.Call(t.Context(), api.Request{Operation: operation, Members: value.Of(members).Fields()})
		if err != nil {
			t.Fatal(err)
		}
		return answer
	}
	for _, c := range []struct{ of, kind, source string }{
		{"DBInstance", "DBSnapshot", "SourceDBInstanceIdentifier"},
		{"DBCluster", "DBClusterSnapshot", "ReplicationSourceIdentifier"},
	} {
		of, kind := c.of, c.kind
		call("Create"+of,
			map[string]string{of + "Identifier": "orders", "DBInstanceClass": "db.t3.micro", "Engine": "postgres", "AllocatedStorage": "20",
				"MasterUsername": "root", "MasterUserPassword": "password1"})
		schema, _ := cloudcontrol.Schema("AWS::RDS::" + of)
		d := resource.Delete{Key: resource.Key{of + "Identifier": "orders"}, Snapshot: true, Consent: true}
		replica := &resource.Observation{Params: value.Map{c.source: value.Of("primary")}}
		calls, err := cloudcontrol.Provider(moto.Session, schema).Unmake(d, replica)
		if err != nil || len(calls) != 1 {
			t.Fatalf("unmake: %d calls, %v; want one", len(calls), err)
		}
		if err := calls[0].Run(t.Context()); err != nil {
			t.Fatal(err)
		}
		got := call("Describe"+kind+"s", map[string]string{"SnapshotType": "manual"})[kind+"s"].Get(kind).Fields()
		if got.Text("Status") != "available" || !strings.HasPrefix(got.Text(kind+"Identifier"), "orders-final-") {
			t.Errorf("the snapshot of the %s is %v; want one that is available", of, got)
		}
	}
}

func TestWithoutASnapshotThatConfigWantsNothingIsDeleted(t *testing.T) {
	_, p := open(t, "AWS::EFS::FileSystem", nil)
	if p.Schema().Snapshots {
		t.Error("the schema says that snapshots can be taken")
	}
	calls, err := p.Unmake(resource.Delete{Key: resource.Key{"FileSystemId": "fs-1"}, Snapshot: true, Consent: true}, &resource.Observation{})
	if err == nil || len(calls) > 0 {
		t.Errorf("unmake: %d calls, %v; want a refusal", len(calls), err)
	}
}
