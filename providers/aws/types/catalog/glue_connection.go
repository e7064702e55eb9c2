package catalog

import (
	"context"
	"maps"
	"slices"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

func init() { define("AWS::Glue::Connection", glue, connectionSchema, native.Table(connection)) }

const (
	connectionProperties = "ConnectionInput.ConnectionProperties"
	authentication       = "ConnectionInput.AuthenticationConfiguration"
)

// connectionSecrets are the connection properties that hold a password. Glue may return one encrypted, under "ENCRYPTED_" and its name.
var connectionSecrets = []string{"PASSWORD", "KAFKA_CLIENT_KEYSTORE_PASSWORD", "KAFKA_CLIENT_KEY_PASSWORD", "KAFKA_SASL_PLAIN_PASSWORD",
	"KAFKA_SASL_SCRAM_PASSWORD"}

func connectionSchema(s *resource.Schema) {
	s.Doc = "How Glue reaches a data store. Its passwords are never read."
	s.Data = ""
	s.Params = append(s.Params, resource.Field{
		Name: "Name",
		Type: resource.TString,
		Doc:  "The same as ConnectionInput.Name.",
	})
	keyedBy(s, "CatalogId", "Name")
	mutable(s)
	s.Name = &resource.NameRule{Param: "Name", Max: 255}
	s.Param("Tags").Shared = true
	textMaps(s, "Tags", connectionProperties, "ConnectionInput.AthenaProperties", "ConnectionInput.PythonProperties", "ConnectionInput.SparkProperties",
		authentication+".CustomAuthenticationCredentials", authentication+".OAuth2Properties.TokenUrlParametersMap")
	writeOnly(s, "ConnectionInput.ValidateCredentials", "ConnectionInput.ValidateForComputeEnvironments",
		authentication+".BasicAuthenticationCredentials", authentication+".CustomAuthenticationCredentials",
		authentication+".OAuth2Properties.AuthorizationCodeProperties", authentication+".OAuth2Properties.OAuth2Credentials")
	field(s, authentication+".CustomAuthenticationCredentials").Sensitive = true
	field(s, authentication+".OAuth2Properties.AuthorizationCodeProperties.AuthorizationCode").Sensitive = true
	field(s, "ConnectionInput.PhysicalConnectionRequirements.SecurityGroupIdList").Set = true
	properties := field(s, connectionProperties)
	for _, name := range connectionSecrets {
		properties.Fields = append(properties.Fields,
			resource.Field{Name: name, Doc: "A password.", Type: resource.TString, Sensitive: true, WriteOnly: true})
	}
}

// connection has tags as an ordinary param. Connections that earlier releases have made carry no ownership tags, and must stay ours.
func connection(c *api.Client) native.Type {
	tagging := func(operation string) native.Op {
		return native.Op{Name: operation, Fill: func(ctx context.Context, m value.Map) (value.Map, error) {
			arn, err := arnOf(ctx, c, "connection/"+m.Text("Name"))
			return m.Without("CatalogId", "Name").With("ResourceArn", value.Of(arn)), err
		}}
	}
	untag := tagging("UntagResource")
	return native.Type{
		SilentCreate: true,
		Created:      "CreationTime",
		Normalize:    nameFrom("ConnectionInput.Name", "Name"),
		Create:       native.Op{Name: "CreateConnection", Members: connectionInput},
		Read: native.Op{
			Name:    "GetConnection",
			In:      "Connection",
			Members: with("HidePassword", true),
			Pick:    withoutPasswords,
		},
		Delete: native.Op{Name: "DeleteConnection", Members: native.Rename("Name", "ConnectionName")},
		Parts:  []native.Part{{Op: tagging("GetTags"), Params: []string{"Tags"}}},
		Writes: []native.Write{
			{Op: native.Op{
				Name:    "UpdateConnection",
				Members: func(m value.Map) value.Map { return connectionInput(m).With("Name", m["Name"]) },
			}},
			{
				Op:     tagging("TagResource"),
				Others: []native.Op{untag},
				Params: []string{"Tags"},
				Steps:  func(change resource.Change, _ []string) []native.Step { return connectionTagSteps(change, untag) },
			},
		},
		Adjust: func(o *resource.Observation, _ value.Map) {
			for _, name := range connectionSecrets {
				o.Gaps[value.Path(connectionProperties).Child(name)] = resource.Gap{Kind: resource.GapWriteOnly}
			}
		},
	}
}

func connectionTagSteps(c resource.Change, untag native.Op) (steps []native.Step) {
	set, remove := wire.TagChange(wire.Tags(c.Desired["Tags"]), wire.Tags(c.Recorded["Tags"]), wire.Tags(c.Observed.Params["Tags"]))
	if len(set) > 0 {
		tags := wire.Pick(c.Desired["Tags"].Fields(), slices.Collect(maps.Keys(set)))
		steps = append(steps, native.Step{Detail: "tags", Members: value.Map{"TagsToAdd": value.OfMap(native.Texts(tags))}})
	}
	if len(remove) > 0 {
		steps = append(steps, native.Step{Op: untag, Detail: "tags", Members: value.Map{"TagsToRemove": value.Of(remove)}})
	}
	return steps
}

// connectionInput completes a request. Glue wants the properties even of a network connection, which has none.
func connectionInput(m value.Map) value.Map {
	if !wire.Set(native.Get(m, connectionProperties)) {
		m = native.Put(m, connectionProperties, noFields)
	}
	return nameInto("Name", "ConnectionInput.Name")(m)
}

// withoutPasswords removes the passwords from a response. HidePassword is not enough: it is documented for the plain password only.
func withoutPasswords(connection, _ value.Map) value.Map {
	properties := connection["ConnectionProperties"].Fields()
	for _, name := range connectionSecrets {
		properties = properties.Without(name, "ENCRYPTED_"+name)
	}
	input := connection.Without("Name").With("ConnectionProperties", value.OfMap(properties))
	return value.Map{
		"Name":            connection["Name"],
		"CreationTime":    connection["CreationTime"],
		"ConnectionInput": value.OfMap(input),
	}
}
