package describe

import (
	"net/url"
	"strings"

	"reclaim/engine/model/record"
)

// consolePages are the console's pages for common types that have no ARN among their outputs. The ID follows each.
var consolePages = map[string]struct{ home, page string }{
	"AWS::EC2::Instance":      {"ec2", "InstanceDetails:instanceId="},
	"AWS::EC2::RouteTable":    {"vpcconsole", "RouteTableDetails:RouteTableId="},
	"AWS::EC2::SecurityGroup": {"ec2", "SecurityGroup:groupId="},
	"AWS::EC2::Subnet":        {"vpcconsole", "SubnetDetails:subnetId="},
	"AWS::EC2::VPC":           {"vpcconsole", "VpcDetails:VpcId="},
}

// ConsoleLink returns the address of a resource in AWS's console, or "" if none is known. Other partitions have other consoles.
func ConsoleLink(r *record.Record) string {
	if r.Stack.Scope.Partition != "aws" || r.Physical == "" {
		return ""
	}
	if known, ok := consolePages[r.Type]; ok {
		region := url.QueryEscape(r.Stack.Scope.Region)
		return "https://console.aws.amazon.com/" + known.home + "/home?region=" + region + "#" + known.page + url.QueryEscape(r.Physical)
	}
	kind := r.Type[strings.LastIndex(r.Type, ":")+1:]
	for _, arn := range []string{Value(r.Output["Arn"]), Value(r.Output[kind+"Arn"]), r.Physical} {
		if strings.HasPrefix(arn, "arn:aws:") {
			return "https://console.aws.amazon.com/go/view?arn=" + url.QueryEscape(arn)
		}
	}
	return ""
}
