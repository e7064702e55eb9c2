package catalog_test

import (
	"testing"

	"reclaim/engine/value"
	"reclaim/providers/providertest"
)

func TestParameter(t *testing.T) {
	const typ = "AWS::SSM::Parameter"
	b := providertest.Sim(t)
	c := fullCase(typ, "GetParameter", numbered("Name"))
	c.Stranger["Tags"], c.Changed["DataType"] = object("scanner", "seen"), value.Of("aws:ec2:image")
	c.Parts = map[string]string{"DescribeParameters": "Description", "ListTagsForResource": "Tags"}
	runFull(t, b, typ, c)
}
