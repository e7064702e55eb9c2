package catalog

import (
	"context"
	"net/http"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/session"
)

var lambda = api.Service{
	ID:     "Lambda",
	Host:   "lambda",
	Speaks: api.RESTJSON,
	Quotas: session.LambdaQuotas,
	Codes: map[string]resource.Kind{
		"ResourceNotFoundException": resource.NotFound,
		"ResourceInUseException":    resource.Busy,
	},
}

func init() { define("AWS::Lambda::EventSourceMapping", lambda, mappingSchema, native.Table(mapping)) }

func mappingSchema(s *resource.Schema) {
	s.Doc = "Invokes a function with the records of a queue, stream or topic."
	s.Parent = []string{"FunctionName"}
	for _, path := range []string{"DestinationConfig.OnFailure.Destination", "EventSourceArn", "KmsKeyArn"} {
		arn := field(s, path)
		arn.Min, arn.Max = nil, nil // Lambda takes an empty ARN, and a longer one than the registry says.
	}
	defaults(s, map[string]any{"SelfManagedKafkaEventSourceConfig.ConsumptionMode": "Stream"})
	defaults(s, map[string]any{
		"Enabled":                        true,
		"BisectBatchOnFunctionError":     false,
		"MaximumBatchingWindowInSeconds": 0,
		"MaximumRecordAgeInSeconds":      -1,
		"MaximumRetryAttempts":           -1,
		"ParallelizationFactor":          1,
		"TumblingWindowInSeconds":        0,
		"KmsKeyArn":                      "",
	})
	// No update takes these two.
	s.Param("Topics").Mode = resource.Immutable
	s.Param("Queues").Mode = resource.Immutable
}

func mapping(c *api.Client) native.Type {
	const (
		all  = "/2015-03-31/event-source-mappings"
		one  = all + "/{Id}"
		tags = "/2017-03-31/tags/{Resource}"
	)
	reset := resets(map[string]any{
		"FilterCriteria":                      noFields,
		"ScalingConfig":                       noFields,
		"ProvisionedPollerConfig":             noFields,
		"LoggingConfig":                       noFields,
		"DocumentDBEventSourceConfig":         noFields,
		"AmazonManagedKafkaEventSourceConfig": noFields,
		"SelfManagedKafkaEventSourceConfig":   noFields,
		"DestinationConfig":                   map[string]any{"OnFailure": noFields},
		"MetricsConfig":                       map[string]any{"Metrics": noItems},
		"FunctionResponseTypes":               noItems,
		"SourceAccessConfigurations":          noItems,
	})
	reset["BatchSize"] = defaultBatch
	return native.Type{
		Renames: map[string]string{
			"Id":                    "UUID",
			"KmsKeyArn":             "KMSKeyArn",
			"KafkaBootstrapServers": "KAFKA_BOOTSTRAP_SERVERS",
			"TagKeys":               "tagKeys",
		},
		Create: native.Op{Name: "CreateEventSourceMapping", Method: http.MethodPost, Path: all},
		Read:   native.Op{Name: "GetEventSourceMapping", Method: http.MethodGet, Path: one},
		List: native.Op{
			Name:   "ListEventSourceMappings",
			Method: http.MethodGet,
			Path:   all,
			Items:  "EventSourceMappings",
			Token:  "Marker",
			Next:   "NextMarker",
		},
		Delete: native.Op{Name: "DeleteEventSourceMapping", Method: http.MethodDelete, Path: one},
		Writes: []native.Write{{Op: native.Op{
			Name:    "UpdateEventSourceMapping",
			Method:  http.MethodPut,
			Path:    one,
			Members: withEmptyDestination,
		}}},
		Tags: native.Tags{
			Read:   native.Op{Name: "ListTags", Method: http.MethodGet, Path: tags},
			Add:    native.Op{Name: "TagResource", Method: http.MethodPost, Path: tags},
			Remove: native.Op{Name: "UntagResource", Method: http.MethodDelete, Path: tags},
			Address: func(ctx context.Context, m value.Map) (value.Map, error) {
				arn, err := arnOf(ctx, c, "event-source-mapping:"+m.Text("Id"))
				return value.Map{"Resource": value.Of(arn)}, err
			},
		},
		Parents:  func(context.Context) ([]resource.Key, error) { return []resource.Key{{}}, nil }, // without a function the list has all
		UniqueID: "Id",
		Reset:    reset,
		FromAPI: func(m value.Map) value.Map {
			state := m.Text("State")
			disabled := state == "Disabled" || state == "Disabling"
			return m.With("FunctionName", m["FunctionArn"]).With("Enabled", value.Of(!disabled))
		},
		Ready: func(m value.Map) (bool, string) {
			return m.Text("State") == "Enabled" || m.Text("State") == "Disabled", m.Text("State")
		},
		Deleting: func(m value.Map) bool { return m.Text("State") == "Deleting" },
	}
}

// withEmptyDestination spells the removal of a failure destination as Lambda takes it. Lambda refuses an empty
// OnFailure, although its reads show one.
func withEmptyDestination(m value.Map) value.Map {
	config := m["DestinationConfig"]
	if !config.IsSet() || config.Get("OnFailure").Get("Destination").IsSet() {
		return m
	}
	return m.With("DestinationConfig", value.Of(map[string]any{"OnFailure": map[string]any{"Destination": ""}}))
}

// defaultBatch returns the batch size that Lambda chooses for a source.
func defaultBatch(desired value.Map) value.Value {
	if strings.Contains(desired.Text("EventSourceArn"), ":sqs:") {
		return value.Of(10)
	}
	return value.Of(100)
}
