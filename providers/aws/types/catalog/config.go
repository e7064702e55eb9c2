package catalog

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

var configService = api.Service{
	ID:     "Config Service",
	Host:   "config",
	Speaks: api.JSON("1.1", "StarlingDoveService"),
	Codes: map[string]resource.Kind{
		"NoSuchConfigurationRecorderException": resource.NotFound,
		"NoSuchDeliveryChannelException":       resource.NotFound,
		"ResourceNotFoundException":            resource.NotFound,
		// Recorder and channel need each other, so templates cannot order them. Each waits for the other.
		"NoAvailableConfigurationRecorderException": resource.Busy,
		"NoAvailableDeliveryChannelException":       resource.Busy,
		"LastDeliveryChannelDeleteFailedException":  resource.Busy,
	},
}

func init() {
	define("AWS::Config::ConfigurationRecorder", configService, recorderSchema, native.Table(recorder))
	define("AWS::Config::DeliveryChannel", configService, channelSchema, native.Table(channel))
}

// onePerRegion is the part of the schema that recorder and channel share.
func onePerRegion(s *resource.Schema, doc string) {
	s.Doc = doc + " A region has at most one. Recorder and channel wait up to 100 s for each other, so put no DependsOn between them. " +
		"Set the recorder's Recording to false before you delete or rename only the channel."
	s.Data = ""
	keyedBy(s, "Name")
	mutable(s)
	s.Identity = resource.Upsert
	s.DeleteFirst = true
	s.Name = &resource.NameRule{Param: "Name", Max: 256}
}

// configObject is the table that recorder and channel share: operations and members are named after the noun.
func configObject(noun string) native.Type {
	put := native.Op{
		Name: "Put" + noun,
		Members: func(m value.Map) value.Map {
			return value.Map{noun: value.OfMap(m.Without("Tags", "startedOnCreate"))}.With("Tags", m["Tags"])
		},
	}
	return native.Type{
		Spell:        native.Lower,
		SilentCreate: true,
		Create:       put,
		Writes:       []native.Write{{Op: put, Everything: true}},
		Read:         describeByName("Describe"+noun+"s", noun+"Names", noun+"s"),
		Delete:       native.Op{Name: "Delete" + noun, Members: native.Rename("name", noun+"Name")},
	}
}

// describeByName returns a read that takes a list of names in the member names, and answers in the member items.
func describeByName(operation, names, items string) native.Op {
	return native.Op{
		Name:    operation,
		Items:   items,
		Members: func(m value.Map) value.Map { return value.Map{names: value.ListOf(m["name"])} },
		Pick: func(answer, at value.Map) value.Map {
			return native.First(answer[items], func(m value.Map) bool { return m.Text("name") == at.Text("Name") })
		},
	}
}

const startedOnCreate = "StartedOnCreate"

// recorderSchema makes the start a property, so that a recovery finishes it and drift shows a stopped recorder.
func recorderSchema(s *resource.Schema) {
	s.Params = append(s.Params, resource.Field{
		Name: "Recording",
		Type: resource.TBool,
		Doc:  "Whether it runs; true unless set. With StartedOnCreate false, it is left as it is.",
	})
	// The registry lacks its tags. A put sets them only on a new recorder, so they prove the create (S9).
	s.Params = append(s.Params, resource.Field{
		Name:   "Tags",
		Type:   resource.TMap,
		Elem:   &resource.Field{Type: resource.TString},
		Equal:  resource.EmptyIsNil,
		Shared: true,
		Doc:    "Its tags.",
	})
	s.Tags = resource.TagMap
	s.Outputs = append(s.Outputs, resource.Output{Name: "Arn"})
	onePerRegion(s, "Records changes to resources, once there is a delivery channel.")
	alias(s, "ResourceARN", "Arn")
	s.Param(startedOnCreate).NeedsNoCall = true
}

func recorder(*api.Client) native.Type {
	t := configObject("ConfigurationRecorder")
	recording := []string{"Recording"}
	start := native.Op{Name: "StartConfigurationRecorder", Members: t.Delete.Members}
	stop := native.Op{Name: "StopConfigurationRecorder", Members: t.Delete.Members}
	t.Renames = map[string]string{
		"ResourceArn": "ResourceArn",
		"Tags":        "Tags",
		"TagKeys":     "TagKeys",
		"Key":         "Key",
		"Value":       "Value",
	}
	t.Tags = native.Tags{
		List:    true,
		Address: native.ARNAs("ResourceArn"),
		Read:    native.Op{Name: "ListTagsForResource"},
		Add:     native.Op{Name: "TagResource"},
		Remove:  native.Op{Name: "UntagResource"},
	}
	t.Normalize = func(m value.Map) value.Map {
		if wire.Set(m[startedOnCreate]) && !m[startedOnCreate].IsTrue() {
			return m
		}
		return native.Join(value.Map{"Recording": value.Of(true)}, m)
	}
	t.Parts = []native.Part{{
		Params: recording,
		Op:     describeByName("DescribeConfigurationRecorderStatus", "ConfigurationRecorderNames", "ConfigurationRecordersStatus"),
	}}
	t.Writes = append(t.Writes, native.Write{
		Op:          start,
		Others:      []native.Op{stop},
		Params:      recording,
		AfterCreate: true,
		Steps: func(change resource.Change, _ []string) []native.Step {
			if change.Desired["Recording"].IsTrue() {
				return []native.Step{{Op: start}}
			}
			return []native.Step{{Op: stop}}
		},
	})
	return t
}

func channelSchema(s *resource.Schema) { onePerRegion(s, "Where AWS Config delivers what it records.") }

func channel(*api.Client) native.Type {
	return configObject("DeliveryChannel")
}
