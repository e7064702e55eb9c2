package catalog

import (
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

// docDB is RDS's API, which DocumentDB shares together with the names of clusters, instances and groups.
var docDB = api.Service{
	ID:     "DocDB",
	Host:   "rds",
	Speaks: api.Query("2014-10-31"),
	Codes: map[string]resource.Kind{
		"DBClusterNotFoundFault":          resource.NotFound,
		"DBInstanceNotFound":              resource.NotFound,
		"DBSubnetGroupNotFoundFault":      resource.NotFound,
		"DBParameterGroupNotFound":        resource.NotFound,
		"DBClusterParameterGroupNotFound": resource.NotFound,

		"DBClusterAlreadyExistsFault":   resource.AlreadyExists,
		"DBInstanceAlreadyExists":       resource.AlreadyExists,
		"DBSubnetGroupAlreadyExists":    resource.AlreadyExists,
		"DBParameterGroupAlreadyExists": resource.AlreadyExists,

		"InvalidDBClusterStateFault":     resource.Busy,
		"InvalidDBInstanceState":         resource.Busy,
		"InvalidDBParameterGroupState":   resource.Busy,
		"InvalidDBSubnetGroupStateFault": resource.InUse,
	},
}

func init() {
	define("AWS::DocDB::DBCluster", docDB, docClusterSchema, native.Table(docCluster))
	define("AWS::DocDB::DBInstance", docDB, docInstanceSchema, native.Table(docInstance))
	define("AWS::DocDB::DBSubnetGroup", docDB, docSubnetGroupSchema, native.Table(docSubnetGroup))
	define("AWS::DocDB::DBClusterParameterGroup", docDB, docParameterGroupSchema, native.Table(docParameterGroup))
}

// docSchema is what the four types share: a name that the service keeps in lower case, and tags at an ARN.
func docSchema(s *resource.Schema, name, doc string) {
	s.Doc = doc
	s.Data = ""
	keyedBy(s, name)
	s.FoldKey = true
	s.Param(name).Equal = resource.FoldCase
	s.Name = &resource.NameRule{Param: name, Max: 63, Lower: true, NoDot: true}
	s.Tags = resource.TagList
	inPlace(s, "Tags")
	s.Outputs = append(s.Outputs, resource.Output{Name: "Arn", Doc: "Its ARN."})
}

// databaseSchema is docSchema for clusters and instances, whose changes take long.
func databaseSchema(s *resource.Schema, name, doc string) {
	docSchema(s, name, doc)
	s.Param(name).Pattern = `^[a-zA-Z](-?[a-zA-Z0-9])*$`
	s.Deadlines.Settle = 2 * time.Hour
	s.Deadlines.Delete = 2 * time.Hour
	s.Param("PreferredMaintenanceWindow").Equal = resource.FoldCase
}

// docTable is the table of an object that the API calls noun.
func docTable(noun string) native.Type {
	return native.Type{
		Renames:  map[string]string{"Arn": noun + "Arn"},
		Required: []string{"Arn"},
		ToAPI:    withNamedItems,
		Create:   native.Op{Name: "Create" + noun, In: noun},
		Read: native.Op{
			Name:  "Describe" + noun + "s",
			Items: noun + "s",
			Token: "Marker",
			Pick: func(page, _ value.Map) value.Map {
				return native.First(page[noun+"s"].Get(noun), func(value.Map) bool { return true }) // the request names one
			},
		},
		Delete: native.Op{Name: "Delete" + noun},
		Tags: native.Tags{
			List:    true,
			Address: native.ARNAs("ResourceName"),
			Read: native.Op{
				Name:  "ListTagsForResource",
				Items: "TagList",
				Pick: func(page, _ value.Map) value.Map {
					return value.Map{"TagList": itemsOf(page["TagList"], "Tag")}
				},
			},
			Add:    native.Op{Name: "AddTagsToResource"},
			Remove: native.Op{Name: "RemoveTagsFromResource"},
		},
	}
}

// itemNames has the lists whose items RDS does not call "member".
var itemNames = map[string]string{
	"AvailabilityZones":   "AvailabilityZone",
	"Parameters":          "Parameter",
	"SubnetIds":           "SubnetIdentifier",
	"Tags":                "Tag",
	"VpcSecurityGroupIds": "VpcSecurityGroupId",
}

func withNamedItems(m value.Map) value.Map {
	for list, item := range itemNames {
		if m[list].IsSet() {
			m = m.With(list, api.Named(item, m[list]))
		}
	}
	return m
}

// itemsOf reads such a list from a response.
func itemsOf(list value.Value, item string) value.Value {
	return value.ListOf(api.Items(list.Get(item))...)
}

// eachOf returns one member of each item of such a list.
func eachOf(list value.Value, item, member string) value.Value {
	return native.MapItems(itemsOf(list, item), func(e value.Value) value.Value { return e.Get(member) })
}

// followStatus makes a table wait until the member says "available", and give up where it never will.
func followStatus(t *native.Type, member string) {
	t.Ready = func(answer value.Map) (bool, string) {
		if answer["PendingModifiedValues"].Get("DBInstanceClass").IsSet() { // the status follows some seconds after the call
			return false, "its class is about to change"
		}
		return answer.Text(member) == "available", answer.Text(member)
	}
	t.Adjust = func(o *resource.Observation, answer value.Map) {
		status := answer.Text(member)
		o.Failed = status == "failed" || strings.HasPrefix(status, "inaccessible-") || strings.HasPrefix(status, "incompatible-")
	}
	t.Deleting = func(answer value.Map) bool { return answer.Text(member) == "deleting" }
}

// atOnce applies a change now, as CloudFormation does, and not in the next maintenance window.
var atOnce = with("ApplyImmediately", true)

var withEngine = with("Engine", "docdb")

func docInstanceSchema(s *resource.Schema) {
	databaseSchema(s, "DBInstanceIdentifier", "A server of a DocumentDB cluster. The data belongs to the cluster.")
	inPlace(s, "AutoMinorVersionUpgrade", "CACertificateIdentifier", "CertificateRotationRestart", "DBInstanceClass",
		"EnablePerformanceInsights", "PreferredMaintenanceWindow")
	staying(s, "AutoMinorVersionUpgrade", "CACertificateIdentifier", "CertificateRotationRestart", "PreferredMaintenanceWindow")
	writeOnly(s, "AutoMinorVersionUpgrade", "CertificateRotationRestart")
	defaults(s, map[string]any{"EnablePerformanceInsights": false})
	s.Param("DBClusterIdentifier").Equal = resource.FoldCase
}

func docInstance(*api.Client) native.Type {
	t := docTable("DBInstance")
	followStatus(&t, "DBInstanceStatus")
	t.UniqueID = "DbiResourceId"
	t.Create.Members = func(m value.Map) value.Map { return withEngine(m.Without("CertificateRotationRestart")) }
	t.Writes = []native.Write{{
		Op:       native.Op{Name: "ModifyDBInstance", Members: atOnce},
		Together: []string{"CACertificateIdentifier", "CertificateRotationRestart"},
	}}
	t.FromAPI = func(m value.Map) value.Map {
		endpoint := m["Endpoint"]
		return native.Join(m, value.Map{
			"Endpoint":                  endpoint.Get("Address"),
			"Port":                      endpoint.Get("Port"),
			"EnablePerformanceInsights": m["PerformanceInsightsEnabled"],
		}).Without("AutoMinorVersionUpgrade") // DocumentDB ignores it, so what it returns says nothing
	}
	return t
}

func docSubnetGroupSchema(s *resource.Schema) {
	docSchema(s, "DBSubnetGroupName", "The subnets in which the instances of a DocumentDB cluster may run.")
	inPlace(s, "DBSubnetGroupDescription", "SubnetIds")
	s.Param("SubnetIds").Set = true
}

func docSubnetGroup(*api.Client) native.Type {
	t := docTable("DBSubnetGroup")
	t.Writes = []native.Write{{Op: native.Op{Name: "ModifyDBSubnetGroup"}, Everything: true}}
	t.FromAPI = func(m value.Map) value.Map {
		return m.With("SubnetIds", eachOf(m["Subnets"], "Subnet", "SubnetIdentifier"))
	}
	return t
}

func docParameterGroupSchema(s *resource.Schema) {
	docSchema(s, "Name", "Settings for DocumentDB clusters. A change of tls takes effect when their instances restart.")
	inPlace(s, "Parameters")
	textMaps(s, "Parameters")
}

func docParameterGroup(*api.Client) native.Type {
	const noun = "DBClusterParameterGroup"
	parameters := []string{"Parameters"}
	reset := native.Op{Name: "Reset" + noun}
	t := docTable(noun)
	t.Renames["Name"] = noun + "Name"
	t.Renames["Family"] = "DBParameterGroupFamily"
	t.Parts = []native.Part{{
		Params: parameters,
		Store:  storeParameters,
		Op: native.Op{
			Name:  "DescribeDBClusterParameters",
			Items: "Parameters",
			Token: "Marker",
			Pick: func(page, _ value.Map) value.Map {
				return value.Map{"Parameters": itemsOf(page["Parameters"], "Parameter")}
			},
		},
	}}
	t.Writes = []native.Write{{
		Op:          native.Op{Name: "Modify" + noun},
		Others:      []native.Op{reset},
		Params:      parameters,
		AfterCreate: true,
		Steps: func(c resource.Change, _ []string) []native.Step {
			desired := c.Desired["Parameters"].Fields()
			dropped := c.Recorded["Parameters"].Fields().Without(desired.Keys()...)
			return slices.Concat(parameterSteps(native.Op{}, desired.Keys(), desired), parameterSteps(reset, dropped.Keys(), nil))
		},
	}}
	return t
}

// storeParameters keeps the defaults too, because a parameter that is set to its default is not listed as the user's.
func storeParameters(o *resource.Observation, answer value.Map) {
	all := value.Map{}
	for _, parameter := range answer["Parameters"].Items() {
		if v := parameter.Get("ParameterValue"); wire.Set(v) {
			all[parameter.Fields().Text("ParameterName")] = v
		}
	}
	o.Params["Parameters"] = value.OfMap(all)
}

// parameterSteps sends parameters in as many calls as it takes. Without values it only names them.
func parameterSteps(op native.Op, names []string, values value.Map) (steps []native.Step) {
	const perCall = 20
	for some := range slices.Chunk(names, perCall) {
		var items []value.Value
		for _, name := range some {
			method := "immediate"
			if name == "tls" { // DocumentDB's only static parameter, which may not be applied at once
				method = "pending-reboot"
			}
			items = append(items, value.OfMap(value.Map{
				"ParameterName":  value.Of(name),
				"ParameterValue": values[name],
				"ApplyMethod":    value.Of(method),
			}))
		}
		steps = append(steps, native.Step{
			Op:      op,
			Detail:  strings.Join(some, ", "),
			Members: value.Map{"Parameters": value.ListOf(items...)},
		})
	}
	return steps
}
