package awssim

import "net/http"

// operations is every operation that is served, by service and name. Tests enumerate it.
var operations map[string]map[string]operation

func init() { // an initializer would be cyclic, because faults look up operations
	operations = map[string]map[string]operation{
		"sts":             table(identityOperations()),
		"iam":             table(roleOperations(), policyOperations(), profileOperations(), principalOperations()),
		"cloudcontrolapi": table(cloudControlOperations()),
		"tagging":         table(taggingOperations()),
		"ssm":             table(parameterOperations()),
		"secretsmanager":  table(secretOperations()),
		"ec2":             table(networkOperations(), defaultGroupOperations()),
		"cloudformation":  table(stackOperations(), changeSetOperations()),
		"sqs":             table(queueOperations()),
		"sns":             table(topicOperations()),
		"appsync":         table(graphOperations()),
		"codebuild":       table(buildOperations()),
		"codecommit":      table(repositoryOperations()),
		"es":              table(domainOperations()),
		"ecr":             table(imageOperations()),
		"glue":            table(glueOperations()),
		"kinesis":         table(streamOperations()),
		"route53":         table(zoneOperations()),
		"ses":             table(receiptOperations()),
		"s3":              table(bucketOperations(), objectOperations()),
		"dynamodb":        table(tableOperations(), tableAspectOperations(), itemOperations()),
		"events":          table(ruleOperations(), eventBusOperations()),
		"lambda":          table(functionOperations(), settingOperations(), permissionOperations(), mappingOperations()),
		"logs":            table(logGroupOperations(), logDataOperations()),
		"apigateway": table(apiOperations(), integrationOperations(), routeOperations(), authorizerOperations(), stageOperations(),
			deploymentOperations()),
	}
}

func table(parts ...[]operation) map[string]operation {
	out := map[string]operation{}
	for _, part := range parts {
		for _, o := range part {
			out[o.name] = o
		}
	}
	return out
}

// born returns the Birth of an object that this call creates.
func (c *call) born() Birth {
	return Birth{CreatedAt: c.now, VisibleAt: c.now.Add(c.lag), MadeBy: c.n}
}

// sees reports whether a read sees an object yet.
func (c *call) sees(b Birth) bool {
	return !c.now.Before(b.VisibleAt) && !(c.lag > 0 && c.now.Before(b.CreatedAt.Add(c.lag)))
}

func notFound(code, format string, args ...any) *failure {
	return fail(code, http.StatusNotFound, format, args...)
}
