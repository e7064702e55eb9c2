package catalog_test

import (
	"testing"

	"reclaim/providers/providertest"
)

func TestEndpointConfig(t *testing.T) {
	const typ = "AWS::SageMaker::EndpointConfig"
	runFull(t, providertest.Sim(t), typ, fullCase(typ, "DescribeEndpointConfig", numbered("EndpointConfigName")))
}
