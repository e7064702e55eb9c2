package custom

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
)

// bucketProperty names, for the CDK's types that work on a bucket, the property with its name.
var bucketProperty = map[string]string{
	autoDeleteType:                "BucketName",
	"Custom::CDKBucketDeployment": "DestinationBucketName",
	notificationsType:             "BucketName",
}

// perTarget lists the properties that name the bucket or log group on which a handler works (S39). It applies to every
// custom type, because other frameworks and hand-written handlers also rewrite a bucket's notifications as a whole.
var perTarget = resource.Serial{Of: Type, By: []string{"Bucket", "BucketName", "DestinationBucketName", "LogGroupName"}}

// Target implements resource.Handler.
func (p *provider) Target(properties value.Map) (resource.Target, bool) {
	if property, onBucket := bucketProperty[p.schema.Type]; onBucket {
		return resource.Target{Type: "AWS::S3::Bucket", Name: plainText(properties[property])}, true
	}
	if p.schema.Type != retentionType {
		return resource.Target{}, false
	}
	group := resource.Target{Type: "AWS::Logs::LogGroup", Name: plainText(properties["LogGroupName"])}
	if region := properties["LogGroupRegion"]; region.IsSet() && plainText(region) != p.session.Region() {
		group.Region = plainText(region)
		if group.Region == "" {
			group.Name = ""
		}
	}
	group.Creates = group.Name != ""
	return group, true
}

// plainText is "" for a secret, since a target is stored.
func plainText(v value.Value) string {
	if v.HasSensitive() || v.HasReference() {
		return ""
	}
	text, _ := v.Str()
	return text
}

// Exists implements resource.Handler. Only a log group is created on the side.
func (p *provider) Exists(ctx context.Context, target resource.Target) (bool, error) {
	group, _, err := readLogGroup(ctx, p.logsIn(target.Region), value.Of(target.Name))
	return group.IsSet(), err
}

// readLogGroup returns an unset value if there is none.
func readLogGroup(ctx context.Context, c *api.Client, name value.Value) (value.Value, session.Reply, error) {
	// The exact name sorts first among those that begin with it.
	out, reply, err := c.Call(ctx, api.Request{Operation: "DescribeLogGroups", Members: value.Map{"logGroupNamePrefix": name}})
	for _, g := range out["logGroups"].Items() {
		if value.Equal(g.Get("logGroupName"), name) {
			return g, reply, nil
		}
	}
	return value.Value{}, reply, err
}
