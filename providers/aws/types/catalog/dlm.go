package catalog

import (
	"net/http"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

var dlm = api.Service{
	ID:     "DLM",
	Host:   "dlm",
	Speaks: api.RESTJSON,
	Codes:  map[string]resource.Kind{"ResourceNotFoundException": resource.NotFound},
}

func init() {
	define("AWS::DLM::LifecyclePolicy", dlm, snapshotPolicySchema, native.Table(snapshotPolicy))
}

func snapshotPolicySchema(s *resource.Schema) {
	s.Doc = "Takes and expires EBS snapshots or images. They stay when it is deleted. Retaining fewer needs --allow-data-loss."
	s.Data = ""
	s.Identity = resource.Assigned
	s.Parent = nil
	s.Tags = resource.TagList
	mutable(s)
	refuse(s, "it is for default policies; write schedules in PolicyDetails",
		"DefaultPolicy", "CreateInterval", "RetainInterval", "CopyTags", "ExtendDeletion", "CrossRegionCopyTargets", "Exclusions")
	const multiAZ = "it is for Multi-AZ policies, which Reclaim cannot manage yet; write schedules in PolicyDetails"
	refuse(s, multiAZ, "PolicyClass", "CrossRegionCopyConfiguration")
	refuseMembers(s, multiAZ, "PolicyDetails", "CrossRegionCopyConfiguration")
	alias(s, "PolicyId", "Id")
	for _, name := range []string{"Description", "ExecutionRoleArn", "State", "PolicyDetails"} {
		s.Param(name).Required = true
	}
	s.Param("State").Enum = []string{"ENABLED", "DISABLED"}
	field(s, "PolicyDetails.Exclusions.ExcludeVolumeTypes").Elem = &resource.Field{Type: resource.TString} // the registry says object
	s.Losses = []resource.Loss{{Param: "PolicyDetails", What: "older snapshots and images", When: retainsLess}}
}

func snapshotPolicy(*api.Client) native.Type {
	const (
		all  = "/policies"
		one  = all + "/{Id}"
		tags = "/tags/{ResourceArn}"
	)
	return native.Type{
		UniqueID:  "Id",
		Created:   "DateCreated",
		Summaries: true,
		Renames:   map[string]string{"Id": "PolicyId", "Arn": "PolicyArn", "TagKeys": "tagKeys"},
		FromAPI:   func(m value.Map) value.Map { return m.With("Tags", wire.TagList(wire.Tags(m["Tags"]))) },
		Create:    native.Op{Name: "CreateLifecyclePolicy", Method: http.MethodPost, Path: all},
		Read:      native.Op{Name: "GetLifecyclePolicy", Method: http.MethodGet, Path: one, In: "Policy"},
		List:      native.Op{Name: "GetLifecyclePolicies", Method: http.MethodGet, Path: all, Items: "Policies"},
		Delete:    native.Op{Name: "DeleteLifecyclePolicy", Method: http.MethodDelete, Path: one},
		Writes:    []native.Write{{Op: native.Op{Name: "UpdateLifecyclePolicy", Method: http.MethodPatch, Path: one}}},
		Tags: native.Tags{
			Address: native.ARNAs("ResourceArn"),
			Add:     native.Op{Name: "TagResource", Method: http.MethodPost, Path: tags},
			Remove:  native.Op{Name: "UntagResource", Method: http.MethodDelete, Path: tags},
		},
	}
}

// retainsLess reports whether a schedule may expire what it keeps today. A renamed one is compared with all present ones.
func retainsLess(have, want value.Value) bool {
	for _, schedule := range want.Get("Schedules").Items() {
		old := have.Get("Schedules").Items()
		sameName := func(o value.Value) bool { return value.Equal(o.Get("Name"), schedule.Get("Name")) }
		if i := slices.IndexFunc(old, sameName); i >= 0 {
			old = old[i : i+1]
		}
		for _, rule := range []string{"RetainRule", "ArchiveRule.RetainRule.RetentionArchiveTier"} {
			is := native.Get(schedule.Fields(), rule)
			if slices.ContainsFunc(old, func(o value.Value) bool { return shorterRule(native.Get(o.Fields(), rule), is) }) {
				return true
			}
		}
	}
	return false
}

// daysPerUnit has the length of each unit in which a rule can give an age.
var daysPerUnit = map[string]int64{"DAYS": 1, "WEEKS": 7, "MONTHS": 30, "YEARS": 365}

// shorterRule reports whether a retention rule keeps less than it did.
// A change between a number of snapshots and an age counts too, since those cannot be compared.
func shorterRule(was, is value.Value) bool {
	days := func(rule value.Value) int64 {
		n, _ := rule.Get("Interval").Int()
		return n * daysPerUnit[wire.Name(rule.Get("IntervalUnit"))]
	}
	kept, _ := was.Get("Count").Int()
	keeps, _ := is.Get("Count").Int()
	return keeps < kept || days(is) < days(was)
}
