package catalog_test

import (
	"testing"

	"reclaim/providers/providertest"
)

func TestDomain(t *testing.T) {
	const typ = "AWS::Elasticsearch::Domain"
	runFull(t, providertest.Sim(t), typ, fullCase(typ, "DescribeElasticsearchDomain", numbered("DomainName")))
}
