package catalog

import (
	"net/http"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

var elasticsearch = api.Service{
	ID:     "Elasticsearch Service",
	Host:   "es",
	Speaks: api.RESTJSON,
	Codes: map[string]resource.Kind{
		"ResourceNotFoundException":      resource.NotFound,
		"ResourceAlreadyExistsException": resource.AlreadyExists,
	},
}

func init() { define("AWS::Elasticsearch::Domain", elasticsearch, domainSchema, native.Table(domain)) }

func domainSchema(s *resource.Schema) {
	s.Doc = "An Elasticsearch cluster. It cannot be upgraded in place. " +
		"A property that is removed from the template keeps its value, except AccessPolicies."
	s.Data = "indexes"
	keyedBy(s, "DomainName")
	mutable(s)
	s.Identity = resource.Upsert // a create under a used name can succeed
	s.Name = &resource.NameRule{Param: "DomainName", Max: 28, Lower: true, NoDot: true}
	s.Tags = resource.TagList
	s.Deadlines.Settle = 90 * time.Minute
	s.Deadlines.Delete = 90 * time.Minute
	documents(s, "AccessPolicies")
	s.Param("AccessPolicies").Equal = resource.IAMPolicy
	s.Param("ElasticsearchVersion").Mode = resource.Immutable
	field(s, "AdvancedSecurityOptions.MasterUserOptions").WriteOnly = true
	field(s, "AdvancedSecurityOptions.MasterUserOptions.MasterUserPassword").Sensitive = true
	field(s, "EncryptionAtRestOptions.KmsKeyId").Equal = resource.KMSKey
	field(s, "VPCOptions.SubnetIds").Set = true
	field(s, "VPCOptions.SecurityGroupIds").Set = true
	for i := range s.Params {
		f := &s.Params[i]
		f.Stays = f.Type == resource.TObject || f.Type == resource.TMap
	}
}

func domain(*api.Client) native.Type {
	const (
		root = "/2015-01-01"
		one  = root + "/es/domain/{DomainName}"
	)
	return native.Type{
		Renames: map[string]string{"Arn": "ARN", "DomainArn": "ARN", "DomainEndpoint": "Endpoint", "Tags": "TagList"},
		Create: native.Op{
			Name:   "CreateElasticsearchDomain",
			Method: http.MethodPost,
			Path:   root + "/es/domain",
			In:     "DomainStatus",
		},
		Read:   native.Op{Name: "DescribeElasticsearchDomain", Method: http.MethodGet, Path: one, In: "DomainStatus"},
		Delete: native.Op{Name: "DeleteElasticsearchDomain", Method: http.MethodDelete, Path: one},
		Writes: []native.Write{{Op: native.Op{
			Name:   "UpdateElasticsearchDomainConfig",
			Method: http.MethodPost,
			Path:   one + "/config",
		}}},
		Tags: native.Tags{
			List:    true,
			Address: native.ARNAs("ARN"),
			Read: native.Op{
				Name:    "ListTags",
				Method:  http.MethodGet,
				Path:    root + "/tags/",
				Items:   "TagList",
				Members: native.Rename("ARN", "arn"),
			},
			Add:    native.Op{Name: "AddTags", Method: http.MethodPost, Path: root + "/tags"},
			Remove: native.Op{Name: "RemoveTags", Method: http.MethodPost, Path: root + "/tags-removal"},
		},
		Reset: resets(map[string]any{"AccessPolicies": ""}),
		FromAPI: func(m value.Map) value.Map {
			return m.With("DomainEndpoint", domainEndpoint(m)).With("AccessPolicies", document(m["AccessPolicies"]))
		},
		Ready: func(m value.Map) (bool, string) {
			busy := m["Processing"].IsTrue() || m["UpgradeProcessing"].IsTrue() || m["Deleted"].IsTrue()
			return !busy && wire.Set(domainEndpoint(m)), "the domain is processing"
		},
		Deleting: func(m value.Map) bool { return m["Deleted"].IsTrue() },
	}
}

func domainEndpoint(status value.Map) value.Value {
	if inVPC := status["Endpoints"].Get("vpc"); wire.Set(inVPC) {
		return inVPC
	}
	return status["Endpoint"]
}
