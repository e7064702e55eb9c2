package catalog

import (
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

const (
	logExports     = "EnableCloudwatchLogsExports"
	rotatePassword = "RotateMasterUserPassword"
)

// pointInTime are the params of a cluster that starts as a copy of another.
var pointInTime = []string{"SourceDBClusterIdentifier", "RestoreType", "RestoreToTime", "UseLatestRestorableTime"}

// notRestored are the params that no restore takes, and that an update sets afterwards.
var notRestored = []string{"BackupRetentionPeriod", "ManageMasterUserPassword", "MasterUserPassword", "MasterUserSecretKmsKeyId",
	"PreferredBackupWindow", "PreferredMaintenanceWindow"}

// clusterOrigin is one of the three ways to create a cluster.
type clusterOrigin struct {
	operation string
	later     []string // params that an update must add
	ignored   []string // params that do not apply, or that the source decides
}

// originOf tells from a cluster's params how it is created.
func originOf(params value.Map) clusterOrigin {
	switch {
	case !wire.Empty(params["SnapshotIdentifier"]):
		return clusterOrigin{
			operation: "RestoreDBClusterFromSnapshot",
			later:     notRestored,
			ignored:   append([]string{"MasterUsername", "StorageEncrypted"}, pointInTime...),
		}
	case !wire.Empty(params["SourceDBClusterIdentifier"]):
		return clusterOrigin{
			operation: "RestoreDBClusterToPointInTime",
			later:     append([]string{"DBClusterParameterGroupName"}, notRestored...),
			ignored:   []string{"MasterUsername", "StorageEncrypted", "SnapshotIdentifier", "AvailabilityZones", "EngineVersion", "Engine"},
		}
	}
	return clusterOrigin{operation: "CreateDBCluster", ignored: append([]string{"SnapshotIdentifier"}, pointInTime...)}
}

func docClusterSchema(s *resource.Schema) {
	databaseSchema(s, "DBClusterIdentifier", "A DocumentDB database: its storage, its backups and its endpoints. It needs an instance to serve requests.")
	s.Data = "documents and automatic backups"
	s.Address = "its endpoint"
	s.Losses = []resource.Loss{{Param: "BackupRetentionPeriod", What: "older backups", When: resource.Shorter}}
	refuse(s, "Reclaim cannot join global clusters yet", "GlobalClusterIdentifier")
	keptIfDropped := []string{"DBClusterParameterGroupName", "EngineVersion", "MasterUserPassword", "MasterUserSecretKmsKeyId", "PreferredBackupWindow",
		"PreferredMaintenanceWindow", rotatePassword, "ServerlessV2ScalingConfiguration", "VpcSecurityGroupIds"}
	inPlace(s, keptIfDropped...)
	staying(s, keptIfDropped...)
	inPlace(s, "BackupRetentionPeriod", "CopyTagsToSnapshot", "DeletionProtection", logExports, "ManageMasterUserPassword", "NetworkType", "Port",
		"StorageType")
	defaults(s, map[string]any{
		"BackupRetentionPeriod":    1,
		"CopyTagsToSnapshot":       false,
		"DeletionProtection":       false,
		"ManageMasterUserPassword": false,
		"NetworkType":              "IPV4",
		"Port":                     27017,
		"StorageType":              "standard",
	})
	writeOnly(s, pointInTime...)
	writeOnly(s, "AvailabilityZones", "MasterUserPassword", rotatePassword, "SnapshotIdentifier")
	s.Param("DBClusterParameterGroupName").Equal = resource.FoldCase
	s.Param("DBSubnetGroupName").Equal = resource.FoldCase
	s.Param("VpcSecurityGroupIds").Set = true
	s.Param(logExports).Set = true
	s.Outputs = append(s.Outputs, resource.Output{
		Name:    "Port",
		Doc:     "The port of its endpoints.",
		Follows: []value.Path{"Port"},
	})
	s.Output("PortAsString").Follows = []value.Path{"Port"}
	s.Unsent = func(params value.Map) []string {
		return slices.DeleteFunc(slices.Clone(originOf(params).later), func(name string) bool {
			return !wire.Set(params[name])
		})
	}
}

func docCluster(*api.Client) native.Type {
	modify := native.Op{
		Name: "ModifyDBCluster",
		Members: func(m value.Map) value.Map {
			if m["EngineVersion"].IsSet() {
				m = m.With("AllowMajorVersionUpgrade", value.Of(true))
			}
			return atOnce(m)
		},
	}
	t := docTable("DBCluster")
	followStatus(&t, "Status")
	t.UniqueID = "ClusterResourceId"
	t.Protection = "DeletionProtection"
	t.Renames["ClusterResourceId"] = "DbClusterResourceId"
	t.Renames["ReadEndpoint"] = "ReaderEndpoint"
	t.FromAPI = clusterFromAPI
	t.Create.Request = func(r *api.Request) {
		origin := originOf(r.Members)
		r.Operation = origin.operation
		r.Members = withEngine(r.Members).Without(rotatePassword).Without(origin.later...).Without(origin.ignored...)
	}
	t.Delete.Members = with("SkipFinalSnapshot", true) // unless the template asks for a snapshot; see snapshot.InDelete
	t.Writes = []native.Write{{Op: modify}, {Op: modify, Params: []string{logExports}, Steps: logExportSteps}}
	return t
}

// clusterFromAPI drops the zones, because the service fills the template's list up to three.
func clusterFromAPI(m value.Map) value.Map {
	secret := m["MasterUserSecret"]
	if !m["StorageType"].IsSet() {
		m = m.With("StorageType", value.Of("standard"))
	}
	return native.Join(m, value.Map{
		"DBClusterParameterGroupName": m["DBClusterParameterGroup"],
		"DBSubnetGroupName":           m["DBSubnetGroup"],
		logExports:                    m["EnabledCloudwatchLogsExports"],
		"ManageMasterUserPassword":    value.Of(!wire.Empty(secret)),
		"MasterUserSecretKmsKeyId":    secret.Get("KmsKeyId"),
		"PortAsString":                value.Of(m["Port"].Reveal()),
		"VpcSecurityGroupIds":         eachOf(m["VpcSecurityGroups"], "VpcSecurityGroupMembership", "VpcSecurityGroupId"),
	}).Without("AvailabilityZones")
}

// logExportSteps turns a new list of log types into those to enable and those to disable, as the API wants it.
func logExportSteps(c resource.Change, _ []string) []native.Step {
	want := c.Desired[logExports].Items()
	have := c.Observed.Params[logExports].Items()
	change := wire.Compact(value.Map{
		"EnableLogTypes":  value.ListOf(without(want, have)...),
		"DisableLogTypes": value.ListOf(without(have, want)...),
	})
	if len(change) == 0 {
		return nil
	}
	return []native.Step{{Detail: logExports, Members: value.Map{"CloudwatchLogsExportConfiguration": value.OfMap(change)}}}
}
