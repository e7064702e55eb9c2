package template

import (
	"reclaim/engine/model/value"
)

// suffixes are the domains of the partitions other than AWS's main ones.
var suffixes = map[string]string{
	"aws-cn": "amazonaws.com.cn", "aws-iso": "c2s.ic.gov", "aws-iso-b": "sc2s.sgov.gov", "aws-iso-e": "cloud.adc-e.uk",
	"aws-iso-f": "csp.hci.ic.gov", "aws-eusc": "amazonaws.eu",
}

// pseudoValues returns a scope's pseudo parameters. Empty parts are unknown, and a local stack has no AWS ones.
func pseudoValues(in Binding) map[string]value.Value {
	out := map[string]value.Value{noValue: {}}
	set := func(name, text string) {
		if text == "" {
			out[name] = value.Wait(name)
		} else {
			out[name] = value.Of(text)
		}
	}
	set("AWS::StackName", in.Stack)
	if in.Scope.IsLocal() {
		return out
	}
	set("AWS::StackId", in.StackID)
	out["AWS::NotificationARNs"] = emptyList
	set("AWS::AccountId", in.Scope.Account)
	set("AWS::Region", in.Scope.Region)
	set("AWS::Partition", in.Scope.Partition)
	suffix := suffixes[in.Scope.Partition]
	if suffix == "" && in.Scope.Partition != "" {
		suffix = "amazonaws.com"
	}
	set("AWS::URLSuffix", suffix)
	return out
}
