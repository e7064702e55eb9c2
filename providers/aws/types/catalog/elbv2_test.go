package catalog_test

import (
	"fmt"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/providertest"
)

const listenerCertificate = "AWS::ElasticLoadBalancingV2::ListenerCertificate"

func certificate(n int) value.Value {
	return object("CertificateArn", fmt.Sprintf("arn:aws:acm:eu-west-1:111122223333:certificate/%03d", n))
}

// listener creates one whose default certificate is number 999.
func listener(t *testing.T, b *providertest.Backend) string {
	return parent(t, b, "AWS::ElasticLoadBalancingV2::Listener", params("LoadBalancerArn", "arn:aws:elasticloadbalancing:::loadbalancer/app/a/1",
		"Certificates", list(certificate(999)), "DefaultActions", list(object("Type", "fixed-response"))))["ListenerArn"]
}

func TestListenerCertificate(t *testing.T) {
	b := providertest.Sim(t)
	arn := listener(t, b)
	one := providertest.Case{
		Name: "one", ReadOp: "DescribeListenerCertificates",
		Sample: func(n int) value.Map { return params("ListenerArn", arn, "Certificates", list(certificate(n))) },
		// The default certificate is the listener's own.
		Absent: resource.Key{"ListenerArn": arn, "CertificateArns": certificate(999).Fields().Text("CertificateArn")},
	}
	two := one
	two.Name = "two"
	two.Sample = func(n int) value.Map {
		return params("ListenerArn", arn, "Certificates", list(certificate(100+n), certificate(200+n)))
	}
	two.Disagrees = map[string]string{"create": "each has a call of its own", "unanswered delete": "the call before the last is no delete"}
	runFull(t, b, listenerCertificate, one, two)
}
