package catalog

import (
	"context"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
)

var ssm = api.Service{
	ID:     "SSM",
	Host:   "ssm",
	Speaks: api.JSON("1.1", "AmazonSSM"),
	Codes: map[string]resource.Kind{
		"ParameterNotFound":      resource.NotFound,
		"InvalidResourceId":      resource.NotFound,
		"ParameterAlreadyExists": resource.AlreadyExists,
		"TooManyUpdates":         resource.Busy,
	},
}

func init() { define("AWS::SSM::Parameter", ssm, parameterSchema, native.Table(parameter)) }

// described are the params that only DescribeParameters returns.
var described = []string{"Description", "AllowedPattern"}

func parameterSchema(s *resource.Schema) {
	s.Doc = "A named value in Parameter Store."
	// A stack's name may begin with "aws" and a parameter's may not, so generated names get a fixed start.
	s.Name = &resource.NameRule{Param: "Name", Max: 128, Fixed: "reclaim-"}
	defaults(s, map[string]any{"Description": "", "AllowedPattern": "", "DataType": "text"})
	for _, name := range described {
		s.Param(name).WriteOnly = false
	}
	s.Param("Tier").Stays = true
	s.Param("Name").Equal = resource.ParameterName
	unchecked(s, "DataType")
}

func parameter(*api.Client) native.Type {
	describe := native.Op{
		Name:  "DescribeParameters",
		Items: "Parameters",
		Members: func(m value.Map) value.Map {
			filter := value.Map{"Key": value.Of("Name"), "Values": value.ListOf(m["Name"])}
			return m.Without("Name").With("ParameterFilters", value.ListOf(value.OfMap(filter)))
		},
		Pick: func(answer, at value.Map) value.Map {
			return native.First(answer["Parameters"], func(p value.Map) bool {
				return resource.SameParameterName(p.Text("Name"), at.Text("Name"))
			})
		},
	}
	return native.Type{
		Renames:      map[string]string{"Arn": "ARN"},
		SilentCreate: true,
		Keyless:      true,
		Create:       native.Op{Name: "PutParameter"},
		Read:         native.Op{Name: "GetParameter", In: "Parameter"},
		Delete:       native.Op{Name: "DeleteParameter"},
		Parts:        []native.Part{{Op: describe, Params: described}},
		Writes:       []native.Write{{Op: native.Op{Name: "PutParameter", Members: with("Overwrite", true)}, Steps: overwrite}},
		Reset:        resets(map[string]any{"Policies": "[{}]"}),
		Tags: native.Tags{
			List:   true,
			Read:   native.Op{Name: "ListTagsForResource", Items: "TagList"},
			Add:    native.Op{Name: "AddTagsToResource"},
			Remove: native.Op{Name: "RemoveTagsFromResource"},
			Address: func(_ context.Context, p value.Map) (value.Map, error) {
				return value.Map{"ResourceType": value.Of("Parameter"), "ResourceId": p["Name"]}, nil
			},
		},
	}
}

// overwrite sends the whole parameter, since every change is a new version with a value.
func overwrite(c resource.Change, params []string) []native.Step {
	return []native.Step{{Detail: strings.Join(params, ", "), Members: c.Desired.Without("Tags")}}
}
