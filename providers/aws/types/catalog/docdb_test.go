package catalog_test

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/providertest"
)

const (
	docCluster        = "AWS::DocDB::DBCluster"
	docParameterGroup = "AWS::DocDB::DBClusterParameterGroup"
	docSubnetGroup    = "AWS::DocDB::DBSubnetGroup"
)

func TestDocumentCluster(t *testing.T) {
	b := providertest.Sim(t)
	parent(t, b, docSubnetGroup, params("DBSubnetGroupName", "private", "DBSubnetGroupDescription", "a", "SubnetIds", []string{"subnet-1"}))
	for _, name := range []string{"strict", "lax"} {
		parent(t, b, docParameterGroup, params("Name", name, "Family", "docdb5.0", "Description", "a"))
	}
	providertest.AwaitReady(t, b.Provider(t, docCluster, ""), parent(t, b, docCluster, params("DBClusterIdentifier", "source")))
	providertest.Stranger(t, b.Sim, "rds", "CreateDBClusterSnapshot",
		map[string]any{"DBClusterIdentifier": "source", "DBClusterSnapshotIdentifier": "monday"})

	pointInTime := []string{"SourceDBClusterIdentifier", "RestoreType", "RestoreToTime", "UseLatestRestorableTime"}
	from := func(name string, first int, own value.Map, without ...string) providertest.Case {
		c := fullCase(docCluster, "DescribeDBClusters", func(n int) value.Map {
			m := params("DBSubnetGroupName", "private", "DBClusterParameterGroupName", "strict", "DeletionProtection", false,
				"RotateMasterUserPassword", false)
			for _, name := range without {
				m[name] = value.Value{}
			}
			return both(both(m, own), numbered("DBClusterIdentifier")(first+n))
		})
		c.Name = name
		c.Changed = override(c.Changed, params("DBClusterParameterGroupName", "lax", "DeletionProtection", true, "RotateMasterUserPassword", true))
		c.With = map[string]value.Map{"ManageMasterUserPassword": {"MasterUserSecretKmsKeyId": value.Value{}}}
		c.Unsent = map[string]string{"RotateMasterUserPassword": "a new cluster has nothing to rotate"}
		c.Parts = map[string]string{"ListTagsForResource": "Tags"}
		return c
	}
	fresh := from("new", 0, nil, append(pointInTime, "SnapshotIdentifier")...)
	restored := from("from a snapshot", 200, params("SnapshotIdentifier", "monday"), append(pointInTime, "MasterUsername", "StorageEncrypted")...)
	restored.CreateOp = "RestoreDBClusterFromSnapshot"
	copied := from("from a point in time", 400, params("SourceDBClusterIdentifier", "source"),
		"SnapshotIdentifier", "MasterUsername", "StorageEncrypted", "AvailabilityZones", "EngineVersion")
	copied.CreateOp = "RestoreDBClusterToPointInTime"
	for _, c := range []*providertest.Case{&restored, &copied} { // the first case has shown the updates
		c.Changed = nil
		c.Disagrees = map[string]string{"unset a param": "see the new cluster"}
	}
	runFull(t, b, docCluster, fresh, restored, copied)
}

func TestDocumentInstance(t *testing.T) {
	const typ = "AWS::DocDB::DBInstance"
	b := providertest.Sim(t)
	parent(t, b, docCluster, params("DBClusterIdentifier", "orders"))
	c := fullCase(typ, "DescribeDBInstances", func(n int) value.Map {
		return both(numbered("DBInstanceIdentifier")(n), params("DBClusterIdentifier", "orders"))
	})
	c.Together = []string{"CACertificateIdentifier", "CertificateRotationRestart"}
	c.Unsent = map[string]string{"CertificateRotationRestart": "a new instance has no certificate to replace"}
	runFull(t, b, typ, c)
}

func TestDocumentSubnetGroup(t *testing.T) {
	c := fullCase(docSubnetGroup, "DescribeDBSubnetGroups", numbered("DBSubnetGroupName"))
	c.Together = []string{"DBSubnetGroupDescription", "SubnetIds"}
	runFull(t, providertest.Sim(t), docSubnetGroup, c)
}

func TestDocumentParameterGroup(t *testing.T) {
	all := func(tls string) value.Value { return object("audit_logs", "ddl", "tls", tls, "ttl_monitor", "enabled") }
	c := fullCase(docParameterGroup, "DescribeDBClusterParameterGroups", func(n int) value.Map {
		return numbered("Name")(n).With("Parameters", all("disabled"))
	})
	c.Changed["Parameters"] = all("enabled")
	c.Parts = map[string]string{"DescribeDBClusterParameters": "Parameters"}
	runFull(t, providertest.Sim(t), docParameterGroup, c)
}

// S26, S31
func TestOnlyADroppedParameterGoesBackToItsDefault(t *testing.T) {
	b := providertest.Sim(t)
	p := b.Provider(t, docParameterGroup, "")
	key := parent(t, b, docParameterGroup, params("Name", "lax", "Family", "docdb5.0", "Description", "a"))
	write := func(recorded, desired value.Value) {
		providertest.Sync(t, p, resource.Change{Key: key, Desired: params("Parameters", desired), Recorded: params("Parameters", recorded),
			Observed: providertest.Read(t, p, key), Write: []string{"Parameters"}})
	}
	write(object(), object("tls", "disabled", "audit_logs", "ddl", "ttl_monitor", "disabled"))
	write(object("tls", "disabled", "audit_logs", "ddl"), object("audit_logs", "all"))
	want := object("tls", "enabled", "audit_logs", "all", "ttl_monitor", "disabled")
	if got := providertest.Read(t, p, key).Params["Parameters"]; !value.Equal(got, want) {
		t.Errorf("the parameters are %v, want %v", got, want)
	}
}
