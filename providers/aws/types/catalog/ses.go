package catalog

import (
	"reclaim/engine/model/resource"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/cloudcontrol"
	"reclaim/providers/aws/native"
)

func init() {
	define("AWS::SES::ReceiptRuleSet", cloudcontrol.SES, ruleSetSchema, native.Table(ruleSet))
	define("AWS::SES::ReceiptRule", cloudcontrol.SES, receiptRuleSchema, native.Table(receiptRule))
}

func ruleSetSchema(s *resource.Schema) {
	s.Doc = "An ordered set of rules for incoming mail. As in CloudFormation, it is not made the active one."
	s.Data = "receipt rules"
	keyedBy(s, "RuleSetName")
	s.Name = &resource.NameRule{Param: "RuleSetName", Max: 63}
}

func ruleSet(*api.Client) native.Type {
	return native.Type{
		SilentCreate: true,
		Keyless:      true,
		Created:      "CreatedTimestamp",
		Create:       native.Op{Name: "CreateReceiptRuleSet"},
		Read:         native.Op{Name: "DescribeReceiptRuleSet", In: "Metadata"},
		Delete:       native.Op{Name: "DeleteReceiptRuleSet"},
	}
}

func receiptRuleSchema(s *resource.Schema) {
	s.Doc = "What happens to incoming mail for some recipients."
	s.Data = ""
	s.Params = append(s.Params, resource.Field{
		Name: "RuleName",
		Type: resource.TString,
		Doc:  "Rule.Name, or a generated name.",
	})
	s.Derived = map[string][]string{"RuleName": {"Rule.Name"}}
	keyedBy(s, "RuleSetName", "RuleName")
	mutable(s)
	s.Name = &resource.NameRule{Param: "RuleName", Max: 63}
	s.Param("After").WriteOnly = true
}

func receiptRule(*api.Client) native.Type {
	named := nameInto("RuleName", "Rule.Name")
	return native.Type{
		SilentCreate: true,
		Normalize:    nameFrom("Rule.Name", "RuleName"),
		FromAPI:      nameFrom("Rule.Name", "RuleName"),
		Create:       native.Op{Name: "CreateReceiptRule", Members: named},
		Read:         native.Op{Name: "DescribeReceiptRule"},
		Delete:       native.Op{Name: "DeleteReceiptRule"},
		Writes: []native.Write{
			{Op: native.Op{Name: "UpdateReceiptRule", Members: named}},
			{Op: native.Op{Name: "SetReceiptRulePosition"}, Params: []string{"After"}, Everything: true},
		},
	}
}
