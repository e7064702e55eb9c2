package awssim

import (
	"cmp"
	"crypto/rand"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/providers/awssim/models"
)

// docWork is how long a DocumentDB cluster or instance is being created or changed. AWS takes minutes.
const docWork = 500 * time.Millisecond

// docKind is one of DocumentDB's four kinds of object. Its model has the members that were sent.
type docKind struct {
	noun            string // in operations
	id              string // the member with its name
	arn             string // its kind in ARNs
	missing, exists string // error codes
	badState        string // the code for a change that must wait
	slow            bool   // its changes take docWork
	defaults        properties
	show            func(c *call, r *Resource) tree // what a read has instead of, or beside, the model
}

var (
	docClusters = docKind{
		noun:     "DBCluster",
		id:       "DBClusterIdentifier",
		arn:      "cluster",
		slow:     true,
		show:     showDocCluster,
		missing:  "DBClusterNotFoundFault",
		exists:   "DBClusterAlreadyExistsFault",
		badState: "InvalidDBClusterStateFault",
		defaults: properties{
			"BackupRetentionPeriod":       1,
			"CopyTagsToSnapshot":          false,
			"DeletionProtection":          false,
			"EngineVersion":               "5.0.0",
			"DBClusterParameterGroupName": "default.docdb5.0",
			"DBSubnetGroupName":           "default",
			"NetworkType":                 "IPV4",
			"Port":                        27017,
			"PreferredBackupWindow":       "03:10-03:40",
			"PreferredMaintenanceWindow":  "thu:04:03-thu:04:33",
			"ServerlessV2PlatformVersion": "1",
			"StorageEncrypted":            false,
		},
	}
	docInstances = docKind{
		noun:     "DBInstance",
		id:       "DBInstanceIdentifier",
		arn:      "db",
		slow:     true,
		show:     showDocInstance,
		missing:  "DBInstanceNotFound",
		exists:   "DBInstanceAlreadyExists",
		badState: "InvalidDBInstanceState",
		defaults: properties{
			"CACertificateIdentifier":    "rds-ca-rsa2048-g1",
			"EnablePerformanceInsights":  false,
			"PreferredMaintenanceWindow": "sat:01:10-sat:01:40",
		},
	}
	docSubnetGroups = docKind{
		noun:     "DBSubnetGroup",
		id:       "DBSubnetGroupName",
		arn:      "subgrp",
		show:     showDocSubnetGroup,
		missing:  "DBSubnetGroupNotFoundFault",
		exists:   "DBSubnetGroupAlreadyExists",
		badState: "InvalidDBSubnetGroupStateFault",
	}
	docParameterGroups = docKind{
		noun:     "DBClusterParameterGroup",
		id:       "DBClusterParameterGroupName",
		arn:      "cluster-pg",
		show:     func(*call, *Resource) tree { return tree{"Parameters": nil} },
		missing:  "DBParameterGroupNotFound",
		exists:   "DBParameterGroupAlreadyExists",
		badState: "InvalidDBParameterGroupState",
	}

	docKinds = []docKind{docClusters, docInstances, docSubnetGroups, docParameterGroups}
)

// docParameters are some of the parameters that a group has, with their defaults.
var docParameters = map[string]any{"audit_logs": "disabled", "tls": "enabled", "ttl_monitor": "enabled"}

// documentDBOperations has no delete of clusters and instances, because rds.go has those for all engines.
func documentDBOperations() []operation {
	arn := []string{"ResourceName"}
	cluster := []string{docClusters.id}
	group := []string{docParameterGroups.id}
	tag := on((*Server).docTagged, func(_ *Server, c *call, r *Resource) (any, *failure) {
		retag(r, tagPairs(several(c.params["Tags"], "Tag")), texts(c.params["TagKeys"]))
		return nil, nil
	})
	all := []operation{
		{"RestoreDBClusterFromSnapshot", cluster, (*Server).restoreDocCluster},
		{"RestoreDBClusterToPointInTime", cluster, (*Server).restoreDocCluster},
		{"ModifyDBClusterParameterGroup", group, on(docParameterGroups.find, (*Server).setDocParameters)},
		{"ResetDBClusterParameterGroup", group, on(docParameterGroups.find, (*Server).setDocParameters)},
		{"DescribeDBClusterParameters", group, on(docParameterGroups.find, (*Server).describeDocParameters)},
		{"ListTagsForResource", arn, on((*Server).docTagged, (*Server).listDocTags)},
		{"AddTagsToResource", arn, tag},
		{"RemoveTagsFromResource", arn, tag},
	}
	for _, k := range docKinds {
		name := []string{k.id}
		all = append(all,
			operation{"Create" + k.noun, name, k.create},
			operation{"Describe" + k.noun + "s", name, orOfRDS(k.noun, on(k.find, k.describe))},
		)
		if k.noun != docParameterGroups.noun {
			all = append(all, operation{"Modify" + k.noun, name, on(k.find, k.modify)})
		}
		if !k.slow {
			all = append(all, operation{"Delete" + k.noun, name, on(k.find, k.delete)})
		}
	}
	return all
}

func (k docKind) named(s *Server, c *call, name string) (*Resource, *failure) {
	r := s.resource(c, "AWS::DocDB::"+k.noun, strings.ToLower(name))
	if r == nil || !c.finds(r.Birth) {
		return nil, notFound(k.missing, "%s %s not found.", k.noun, name)
	}
	return r, nil
}

func (k docKind) find(s *Server, c *call) (*Resource, *failure) { return k.named(s, c, c.str(k.id)) }

func (s *Server) listDocTags(_ *call, r *Resource) (any, *failure) {
	return tree{"TagList": list{"Tag", tagList(tagsOf(r), "Key", "Value")}}, nil
}

// docTagged finds the object of any kind whose ARN a tagging call names.
func (s *Server) docTagged(c *call) (*Resource, *failure) {
	for _, k := range docKinds {
		if name, ok := strings.CutPrefix(c.str("ResourceName"), k.arnOf(c, "")); ok {
			return k.named(s, c, name)
		}
	}
	if group := s.resource(c, proxyTargetGroupType, c.str("ResourceName")); group != nil {
		return group, nil
	}
	return nil, invalid(c.service, "Invalid resource name: %s", c.str("ResourceName"))
}

func (k docKind) arnOf(c *call, name string) string {
	return strings.Join([]string{"arn:aws:rds", c.region, c.account, k.arn, name}, ":")
}

// sent returns a request's settings. It refuses names of other objects that do not exist, and keeps no password.
func (k docKind) sent(s *Server, c *call) (properties, *failure) {
	model := omit(c.params, "Tags", "MasterUserPassword", "RotateMasterUserPassword", "ApplyImmediately", "AllowMajorVersionUpgrade",
		"CertificateRotationRestart", "CloudwatchLogsExportConfiguration")
	for _, other := range docKinds {
		name := strings.ToLower(c.str(other.id))
		if name == "" {
			continue
		}
		model[other.id] = name
		if _, f := other.named(s, c, name); f != nil && other.id != k.id && !strings.HasPrefix(name, "default") {
			return nil, f
		}
	}
	if protected := c.boolean("DeletionProtection"); protected != nil {
		model["DeletionProtection"] = *protected
	}
	return model, nil
}

func (k docKind) create(s *Server, c *call) (any, *failure) {
	name := strings.ToLower(c.need(k.id, newShape(1, 255, `[\w .-]+`)))
	model, f := k.sent(s, c)
	f = cmp.Or(c.violations(), f)
	if f != nil {
		return nil, f
	}
	r, isNew := s.store(c, "AWS::DocDB::"+k.noun, name, nil)
	if !isNew {
		return nil, reject(k.exists, "%s %s already exists.", k.noun, name)
	}
	r.Model = merged(k.defaults, model)
	r.Model[k.noun+"Arn"] = k.arnOf(c, name)
	retag(r, tagPairs(several(c.params["Tags"], "Tag")), nil)
	if k.slow {
		r.Model["ResourceId"] = k.arn + "-" + rand.Text()
		s.startWork(c, r, "creating", docWork)
	}
	return tree{k.noun: k.shown(c, r)}, nil
}

func (s *Server) restoreDocCluster(c *call) (any, *failure) {
	if source := c.str("SourceDBClusterIdentifier"); source != "" {
		if _, f := docClusters.named(s, c, source); f != nil {
			return nil, f
		}
	} else if s.resource(c, clusterSnapshots.typeName, strings.ToLower(c.str("SnapshotIdentifier"))) == nil {
		return nil, notFound(clusterSnapshots.missing, "DBClusterSnapshot %s not found.", c.str("SnapshotIdentifier"))
	}
	return docClusters.create(s, c)
}

func (k docKind) shown(c *call, r *Resource) tree {
	return merged(omit(r.Model, "Tags", "ResourceId"), k.show(c, r))
}

func (k docKind) describe(_ *Server, c *call, r *Resource) (any, *failure) {
	return tree{k.noun + "s": list{k.noun, []any{k.shown(c, r)}}}, nil
}

func (k docKind) modify(s *Server, c *call, r *Resource) (any, *failure) {
	if status := docStatus(c, r); status != "available" {
		return nil, reject(k.badState, "%s %s is %s.", k.noun, r.ID, status)
	}
	model, f := k.sent(s, c)
	if f != nil {
		return nil, f
	}
	if version := models.Text(model, "EngineVersion"); models.IsDowngrade(models.Text(r.Model, "EngineVersion"), version) {
		return nil, reject("InvalidParameterCombination", "Cannot upgrade docdb to %s", version)
	}
	maps.Copy(r.Model, model)
	if logs := asObject(c.params["CloudwatchLogsExportConfiguration"]); logs != nil {
		kept := filter(texts(r.Model["EnableCloudwatchLogsExports"]), func(kind string) bool {
			return !slices.Contains(texts(logs["DisableLogTypes"]), kind)
		})
		r.Model["EnableCloudwatchLogsExports"] = anyList(append(kept, texts(logs["EnableLogTypes"])...))
	}
	if k.slow {
		s.startWork(c, r, "modifying", docWork)
	}
	return tree{k.noun: k.shown(c, r)}, nil
}

func (k docKind) delete(s *Server, c *call, r *Resource) (any, *failure) {
	if f := s.dropResource(c, r, c.now); f != nil {
		return nil, reject(k.badState, "%s", f.Message)
	}
	return nil, nil
}

func docStatus(c *call, r *Resource) string {
	if !r.GoneAt.IsZero() {
		return "deleting"
	}
	return cmp.Or(r.pendingWork(c.now), "available")
}

func docHost(c *call, r *Resource, kind string) string {
	return r.ID + "." + kind + "c0simulated." + c.region + ".docdb.amazonaws.com"
}

// showDocCluster always lists three zones, and no storage type if that is the standard one. A nil member is left out.
func showDocCluster(c *call, r *Resource) tree {
	groups := mapped(several(r.Model["VpcSecurityGroupIds"], "VpcSecurityGroupId"), func(id any) any {
		return tree{"VpcSecurityGroupId": id}
	})
	shown := tree{
		"Status":                       docStatus(c, r),
		"DbClusterResourceId":          r.Model["ResourceId"],
		"ClusterCreateTime":            xmlTime(r.CreatedAt),
		"Endpoint":                     docHost(c, r, "cluster-"),
		"ReaderEndpoint":               docHost(c, r, "cluster-ro-"),
		"AvailabilityZones":            list{"AvailabilityZone", anyList(zones(c))},
		"VpcSecurityGroups":            list{"VpcSecurityGroupMembership", groups},
		"DBClusterParameterGroup":      r.Model["DBClusterParameterGroupName"],
		"DBSubnetGroup":                r.Model["DBSubnetGroupName"],
		"EnabledCloudwatchLogsExports": r.Model["EnableCloudwatchLogsExports"],
	}
	for _, requestOnly := range []string{"VpcSecurityGroupIds", "DBClusterParameterGroupName", "DBSubnetGroupName", "EnableCloudwatchLogsExports",
		"ManageMasterUserPassword", "MasterUserSecretKmsKeyId", "SnapshotIdentifier", "SourceDBClusterIdentifier", "RestoreType", "RestoreToTime",
		"UseLatestRestorableTime"} {
		shown[requestOnly] = nil
	}
	if r.Model["StorageType"] == "standard" {
		shown["StorageType"] = nil
	}
	if r.Model["ManageMasterUserPassword"] == "true" {
		shown["MasterUserSecret"] = tree{"SecretStatus": "active", "KmsKeyId": r.Model["MasterUserSecretKmsKeyId"]}
	}
	return shown
}

// showDocInstance has an endpoint only once the instance is created.
func showDocInstance(c *call, r *Resource) tree {
	shown := tree{
		"DBInstanceStatus":           docStatus(c, r),
		"DbiResourceId":              r.Model["ResourceId"],
		"AutoMinorVersionUpgrade":    true,
		"PerformanceInsightsEnabled": r.Model["EnablePerformanceInsights"],
		"EnablePerformanceInsights":  nil,
		"PendingModifiedValues":      tree{},
	}
	if docStatus(c, r) != "creating" {
		shown["Endpoint"] = tree{"Address": docHost(c, r, ""), "Port": docClusters.defaults["Port"]}
	}
	return shown
}

func showDocSubnetGroup(_ *call, r *Resource) tree {
	subnets := mapped(several(r.Model["SubnetIds"], "SubnetIdentifier"), func(id any) any {
		return tree{"SubnetIdentifier": id}
	})
	return tree{"Subnets": list{"Subnet", subnets}, "SubnetIds": nil, "SubnetGroupStatus": "Complete"}
}

// setDocParameters also serves a reset, whose parameters have no value.
func (s *Server) setDocParameters(c *call, r *Resource) (any, *failure) {
	sent := several(c.params["Parameters"], "Parameter")
	c.atMost("Parameters", len(sent), 20, "parameters")
	if f := c.violations(); f != nil {
		return nil, f
	}
	set := merged(asObject(r.Model["Parameters"]), nil)
	for _, e := range sent {
		parameter := asObject(e)
		name := models.Text(parameter, "ParameterName")
		if name == "tls" && parameter["ApplyMethod"] != "pending-reboot" {
			return nil, reject("InvalidParameterCombination", "cannot use immediate apply method for static parameter")
		}
		delete(set, name)
		if v := parameter["ParameterValue"]; v != nil {
			set[name] = v
		}
	}
	r.Model["Parameters"] = set
	return tree{docParameterGroups.id: r.ID}, nil
}

func (s *Server) describeDocParameters(_ *call, r *Resource) (any, *failure) {
	all := merged(docParameters, asObject(r.Model["Parameters"]))
	parameters := mapped(sortedKeys(all), func(name string) any {
		return tree{"ParameterName": name, "ParameterValue": all[name]}
	})
	return tree{"Parameters": list{"Parameter", parameters}}, nil
}
