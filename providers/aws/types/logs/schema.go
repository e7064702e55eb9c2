package logs

import (
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/prop"
)

// LogGroupType is the CloudFormation name of the type.
const LogGroupType = "AWS::Logs::LogGroup"

// retentions are the allowed days. 0 means never, which the service stores as no retention.
var retentions = []int64{0, 1, 3, 5, 7, 14, 30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1096, 1827, 2192, 2557, 2922, 3288, 3653}

func groupSchema() *resource.Schema {
	return &resource.Schema{
		Doc:      "A CloudWatch log group: where log events are kept, how long, and under which key.",
		Identity: resource.Named,
		Key:      []string{"LogGroupName"},
		Params:   groupParams(),
		Outputs:  []resource.Output{{Name: "Arn", Doc: `ARN of the group, ending in ":*", as GetAtt returns it.`}},
		Name:     &resource.NameRule{Param: "LogGroupName", Max: 512},
		Aliases:  []resource.Alias{{Name: "LogGroupArn", Of: "Arn", Without: ":*"}},
		Tags:     resource.TagList,
		Data:     "log events",
		Losses:   []resource.Loss{{Param: "RetentionInDays", What: "older log events", When: resource.Shorter}},
		Window:   10 * time.Second,

		ContainsLogs:     true,
		NamedAfter:       "AWS::Lambda::Function",
		NamedAfterPrefix: "/aws/lambda/",
	}
}

func groupParams() []resource.Field {
	return prop.All(
		prop.Text("LogGroupName", "Name, unique in the account and region.").Key().Between(1, 512).Pattern(`[.\-_/#A-Za-z0-9]+`),
		prop.Text("LogGroupClass", "Class of the group, which decides its price and features.").
			Immutable().Default("STANDARD").OneOf("STANDARD", "INFREQUENT_ACCESS", classDelivery, "ESSENTIALS"),
		prop.Int("RetentionInDays", "Days until events expire. 0 or an empty string means never.").Default(0).OrEmpty().OneOfInts(retentions...),
		prop.Text("KmsKeyId", "ARN of the KMS key that encrypts the events.").Default("").OrEmpty(),
		prop.JSON("DataProtectionPolicy", "Says which data is masked in events.").Default(value.Map{}).Equal(resource.JSONDoc),
		prop.Bool(deletionProtection, "Makes CloudWatch refuse to delete the group.").Default(false),
		prop.Bool(bearerTokens, "Lets clients send events with a bearer token.").Default(false),
		prop.JSON(indexPolicies, "Says which fields are indexed. A group has at most one.").
			Equal(resource.JSONDoc).List().Max(1).OrEmpty().OnDemand(),
		prop.JSON(resourcePolicy, "Which services may write to the group.").Equal(resource.IAMPolicy).OnDemand(),
		prop.Tags(),
	)
}
