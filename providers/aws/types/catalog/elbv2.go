package catalog

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/cloudcontrol"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/wire"
)

func init() {
	define("AWS::ElasticLoadBalancingV2::ListenerCertificate", cloudcontrol.LoadBalancing, listenerCertificateSchema, listenerCertificates.Open)
}

func listenerCertificateSchema(s *resource.Schema) {
	const arns = "CertificateArns"
	s.Doc = "Certificates that a listener offers beside its default one. Those that others add are kept."
	s.Data = ""
	s.Params = append(s.Params, resource.Field{
		Name: arns,
		Type: resource.TList,
		Set:  true,
		Elem: &resource.Field{Type: resource.TString},
		Doc:  "ARN of each certificate.",
	})
	keyedBy(s, "ListenerArn", arns)
	s.Identity = resource.Upsert
	s.Ref = "ListenerArn"
	s.Derived = map[string][]string{arns: {"Certificates"}}
	s.Param(arns).Mode = resource.MemberParam
	inPlace(s, "Certificates")
	s.Param("Certificates").Set = true
	s.Param("Certificates").Min = new(int64(1))
	field(s, "Certificates.CertificateArn").Required = true
}

var listenerCertificates = native.Membership{
	Written: "Certificates",
	Item:    "CertificateArn",
	List:    native.Op{Name: "DescribeListenerCertificates", Items: "Certificates", Token: "Marker", Next: "NextMarker"},
	Listed:  furtherCertificates,
	Add:     certificateRequest("AddListenerCertificates"),
	Remove:  certificateRequest("RemoveListenerCertificates"),
}

// furtherCertificates leaves out the default certificate, which belongs to the listener. If it was also added, it is listed twice.
func furtherCertificates(page value.Map) (arns []string) {
	for _, certificate := range api.Items(page["Certificates"]) {
		if !certificate.Get("IsDefault").IsTrue() {
			arns = append(arns, certificate.Fields().Text("CertificateArn"))
		}
	}
	return arns
}

// certificateRequest names one certificate, because the service takes only one in a call.
func certificateRequest(operation string) func(listener, certificate string) api.Request {
	return func(listener, certificate string) api.Request {
		return api.Request{
			Operation: operation,
			Members: value.Map{
				"ListenerArn":  value.Of(listener),
				"Certificates": value.ListOf(wire.Object("CertificateArn", certificate)),
			},
		}
	}
}
