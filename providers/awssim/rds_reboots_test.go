package awssim

import (
	"strings"
	"testing"
	"time"
)

func TestAnUpdateRebootsAnInstanceOnlyForItsOwnGroup(t *testing.T) {
	w := newImporting(t)
	awaitHandler := func() { // A handler starts only when the cloud serves a request.
		w.ahead.Add(int64(time.Hour))
		say(t, w.at, step{service: "rds", ask: "DescribeDBClusters"})
	}
	create := func(typ, properties string) {
		w.do("", "CreateResource", map[string]any{"TypeName": typ, "DesiredState": properties})
		awaitHandler()
	}
	set := func(typ, id, path, to string) {
		w.do("", "UpdateResource", map[string]any{"TypeName": typ, "Identifier": id,
			"PatchDocument": `[{"op": "add", "path": "` + path + `", "value": ` + to + `}]`})
		awaitHandler()
	}
	clusterGroupIs := func(want string) {
		t.Helper()
		_, answer := say(t, w.at, step{service: "rds", ask: "DescribeDBClusters", body: "DBClusterIdentifier=orders"})
		if !strings.Contains(answer, want) {
			t.Fatalf("the cluster's group is not %s: %s", want, answer)
		}
	}
	create(dbParameterGroupType, `{"DBParameterGroupName": "own", "Description": "a", "Family": "aurora-postgresql17"}`)
	create(dbClusterParameterGroupType,
		`{"DBClusterParameterGroupName": "shared", "Description": "a", "Family": "aurora-postgresql17", "Parameters": {"shared_buffers": "1"}}`)
	create(dbClusterType, `{"DBClusterIdentifier": "orders", "Engine": "aurora-postgresql", "MasterUsername": "shop",
		"ManageMasterUserPassword": true, "DBClusterParameterGroupName": "shared"}`)
	create(dbInstanceType, `{"DBInstanceIdentifier": "writer", "Engine": "aurora-postgresql", "DBInstanceClass": "db.serverless",
		"DBClusterIdentifier": "orders"}`)

	set(dbClusterParameterGroupType, "shared", "/Parameters/shared_buffers", `"2"`)
	set(dbInstanceType, "writer", "/PromotionTier", "2")
	clusterGroupIs("pending-reboot")
	set(dbInstanceType, "writer", "/DBParameterGroupName", `"own"`)
	clusterGroupIs("in-sync")
}
