package cloudcontrol

import (
	"slices"

	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

// awaitsPerson has the types whose create can last until somebody does something outside AWS. The source is each type's page in
// CloudFormation's template reference.
var awaitsPerson = map[string]func(params value.Map) string{
	"AWS::Amplify::Domain":                 func(value.Map) string { return words.AwaitsDomain.With().String() },
	"AWS::CertificateManager::Certificate": certificateValidation,
}

// certificateValidation says how a person proves a certificate's domains. The handler adds the record of each that has a hosted zone.
func certificateValidation(params value.Map) string {
	if !params["CertificateAuthorityArn"].IsNil() {
		return ""
	}
	if params.Text("ValidationMethod") != "DNS" {
		return words.AwaitsMail.With().String()
	}
	lacksZone := func(domain value.Value) bool {
		return !slices.ContainsFunc(params["DomainValidationOptions"].Items(), func(option value.Value) bool {
			return value.Equal(option.Get("DomainName"), domain) && !option.Get("HostedZoneId").IsNil()
		})
	}
	if lacksZone(params["DomainName"]) || slices.ContainsFunc(params["SubjectAlternativeNames"].Items(), lacksZone) {
		return words.AwaitsRecord.With().String()
	}
	return ""
}
