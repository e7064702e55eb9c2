// Package logs provides AWS::Logs::LogGroup.
//
// Log events cannot be recreated, so a delete needs approval (S25). "Never expire" is the absence of a retention, not a number.
package logs

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

// classDelivery is the class with a fixed retention.
const classDelivery = "DELIVERY"

const (
	deletionProtection = "DeletionProtectionEnabled"
	bearerTokens       = "BearerTokenAuthenticationEnabled"
	indexPolicies      = "FieldIndexPolicies"
	resourcePolicy     = "ResourcePolicyDocument"
)

var service = api.Service{
	ID:     "CloudWatch Logs",
	Host:   "logs",
	Speaks: api.JSON("1.1", "Logs_20140328"),
	Codes: map[string]resource.Kind{
		"ResourceAlreadyExistsException": resource.AlreadyExists,
		"ResourceNotFoundException":      resource.NotFound,
		"OperationAbortedException":      resource.Busy,
	},
}

func init() { native.Define(LogGroupType, service, groupSchema, native.Table(group)) }

func group(c *api.Client) native.Type {
	byIdentifier := native.Rename("logGroupName", "logGroupIdentifier")
	protection := func(verb string) native.Op {
		return native.Op{Name: verb + "DataProtectionPolicy", Members: byIdentifier}
	}
	return native.Type{
		Spell:   native.Lower,
		Renames: map[string]string{"DataProtectionPolicy": "policyDocument"},
		Create:  native.Op{Name: "CreateLogGroup"},
		Read: native.Op{
			Name:    "DescribeLogGroups",
			Items:   "logGroups",
			Members: native.Rename("logGroupName", "logGroupNamePrefix"),
			Pick:    exactName,
		},
		List:   native.Op{Name: "DescribeLogGroups", Items: "logGroups"},
		Delete: native.Op{Name: "DeleteLogGroup"},
		Parts: []native.Part{
			{Op: protection("Get"), Params: []string{"DataProtectionPolicy"}, If: protected},
			{Op: describeIndexes, Params: []string{indexPolicies}, If: isStandard},
			{Op: describePolicy(c), Params: []string{resourcePolicy}},
		},
		Writes: []native.Write{
			{Op: native.Op{Name: "AssociateKmsKey"}, Params: []string{"KmsKeyId"}},
			{Op: protection("Put"), Params: []string{"DataProtectionPolicy"}, AfterCreate: true},
			{
				Op:          native.Op{Name: "PutRetentionPolicy"},
				Params:      []string{"RetentionInDays"},
				AfterCreate: true,
				Unless:      delivers,
			},
			{
				Op:     native.Op{Name: "PutLogGroupDeletionProtection", Members: byIdentifier},
				Params: []string{deletionProtection},
			},
			{Op: native.Op{Name: "PutBearerTokenAuthentication", Members: byIdentifier}, Params: []string{bearerTokens}, AfterCreate: true},
			{Op: putIndexes, Params: []string{indexPolicies}, AfterCreate: true},
			{Op: changePolicy(c, "PutResourcePolicy"), Params: []string{resourcePolicy}, AfterCreate: true},
		},
		Clear: map[string]native.Op{
			"KmsKeyId":             {Name: "DisassociateKmsKey"},
			"DataProtectionPolicy": protection("Delete"),
			"RetentionInDays":      {Name: "DeleteRetentionPolicy"},
			indexPolicies:          {Name: "DeleteIndexPolicy", Members: byIdentifier},
			resourcePolicy:         changePolicy(c, "DeleteResourcePolicy"),
		},
		Tags: native.Tags{
			Read:   native.Op{Name: "ListTagsForResource", Items: "tags", Request: byNameIfNeeded("ListTagsLogGroup")},
			Add:    native.Op{Name: "TagResource", Request: byNameIfNeeded("TagLogGroup")},
			Remove: native.Op{Name: "UntagResource", Request: byNameIfNeeded("UntagLogGroup")},
			Address: func(_ context.Context, g value.Map) (value.Map, error) {
				return value.Map{"ResourceArn": value.Of(bareARN(g))}, nil
			},
		},
		SilentCreate: true,
		Created:      "CreationTime",
		Required:     []string{"CreationTime"},
		Adjust:       adjust,
		Protection:   deletionProtection,
		Refused:      refusesKeyID,
	}
}

// refusesKeyID marks the refusal of a key that is not an ARN as final, such as the ID that Ref returns for a key. The
// error is that for a key which is too new, so it would otherwise be retried (S14).
func refusesKeyID(_ context.Context, err error, _ int, params value.Map) error {
	key := params.Text("KmsKeyId")
	if key == "" || strings.HasPrefix(key, "arn:") {
		return err
	}
	return native.Retype(err, "InvalidParameterException", func(e *resource.Error) { e.Final = true })
}

// byNameIfNeeded turns a tagging request into its older form where the group's name has a "#", which the newer one refuses in an ARN.
func byNameIfNeeded(older string) func(*api.Request) {
	return func(r *api.Request) {
		_, name, _ := strings.Cut(r.Members.Text("resourceArn"), ":log-group:")
		if !strings.Contains(name, "#") {
			return
		}
		r.Operation = older
		r.Members = r.Members.Without("resourceArn").With("logGroupName", value.Of(name))
		if r.Members["tagKeys"].IsSet() {
			r.Members = native.Rename("tagKeys", "tags")(r.Members)
		}
	}
}

// exactName picks the group from a search, which the service only does by prefix.
func exactName(answer, at value.Map) value.Map {
	return native.First(answer["logGroups"], func(g value.Map) bool {
		return g.Text("logGroupName") == at.Text("LogGroupName")
	})
}

// protected reports whether a group has a data protection policy.
func protected(g value.Map) bool {
	return !slices.Contains([]string{"", "DELETED"}, g.Text("dataProtectionStatus"))
}

// delivers reports whether a group has the class whose retention cannot be set.
func delivers(params value.Map) bool { return wire.Name(params["LogGroupClass"]) == classDelivery }

// bareARN is the ARN without ":*", as the tagging operations take it.
func bareARN(output value.Map) string { return strings.TrimSuffix(output.Text("Arn"), ":*") }

// adjust adds a group's size, and spells its ARN as GetAtt does.
func adjust(o *resource.Observation, answer value.Map) {
	o.Contents = size(answer)
	if arn := bareARN(o.Output); arn != "" {
		o.Output["Arn"] = value.Of(arn + ":*")
	}
	if delivers(o.Params) {
		delete(o.Params, "RetentionInDays")
		o.Gaps["RetentionInDays"] = resource.Gap{
			Kind:   resource.GapNotReturned,
			Reason: "the service fixes it for class " + classDelivery,
		}
	}
}

// size says how much a group holds.
func size(g value.Map) string {
	n, _ := g["storedBytes"].Int()
	if n == 0 {
		return "" // may be a count from before the first event
	}
	units := []string{"kB", "MB", "GB", "TB"}
	amount := float64(n) / 1000
	for amount >= 1000 && len(units) > 1 {
		amount /= 1000
		units = units[1:]
	}
	return fmt.Sprintf("%.1f %s", amount, units[0])
}
