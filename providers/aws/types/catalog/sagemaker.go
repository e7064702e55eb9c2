package catalog

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
)

var sageMaker = api.Service{
	ID:      "SageMaker",
	Host:    "api.sagemaker",
	Signing: "sagemaker",
	Speaks:  api.JSON("1.1", "SageMaker"),
	Messages: map[string]resource.Kind{
		"Could not find endpoint configuration": resource.NotFound,
		"Cannot create already existing":        resource.AlreadyExists,
	},
}

func init() {
	define("AWS::SageMaker::EndpointConfig", sageMaker, endpointConfigSchema, native.Table(endpointConfig))
}

func endpointConfigSchema(s *resource.Schema) {
	const name = "EndpointConfigName"
	s.Doc = "The models and instances behind an endpoint. Only its tags change in place."
	s.Data = ""
	s.Identity = resource.Named
	s.Key = []string{name}
	s.FoldKey = true
	s.Ref = "Id"
	alias(s, "EndpointConfigArn", "Id")
	s.Parent = nil
	s.Param(name).Mode = resource.KeyParam
	s.Name = &resource.NameRule{Param: name, Max: 63, NoDot: true}
	s.Tags = resource.TagList
	s.Param("Tags").Mode = resource.Mutable
	defaults(s, map[string]any{"EnableNetworkIsolation": false})
	for _, list := range []string{"FeatureHeaders", "FeatureTypes", "LabelHeaders"} { // the registry calls their items objects
		field(s, "ExplainerConfig.ClarifyExplainerConfig.InferenceConfig."+list).Elem = &resource.Field{Type: resource.TString}
	}
}

func endpointConfig(*api.Client) native.Type {
	return native.Type{
		SilentCreate: true,
		Created:      "CreationTime",
		Renames:      map[string]string{"Id": "EndpointConfigArn"},
		Create:       native.Op{Name: "CreateEndpointConfig"},
		Read:         native.Op{Name: "DescribeEndpointConfig"},
		Delete:       native.Op{Name: "DeleteEndpointConfig"},
		Tags: native.Tags{
			List:   true,
			Read:   native.Op{Name: "ListTags"},
			Add:    native.Op{Name: "AddTags"},
			Remove: native.Op{Name: "DeleteTags"},
			Address: func(_ context.Context, m value.Map) (value.Map, error) {
				return value.Map{"ResourceArn": m["Id"]}, nil
			},
		},
	}
}
