package catalog_test

import (
	"testing"

	"reclaim/providers/providertest"
)

func TestProject(t *testing.T) {
	const typ = "AWS::CodeBuild::Project"
	b := providertest.Sim(t)
	c := fullCase(typ, "BatchGetProjects", numbered("Name"))
	c.Changed = override(c.Changed, params("Triggers.Webhook", true))
	c.Together, c.FilledIn = []string{"Visibility", "ResourceAccessRole"}, params("EncryptionKey", "alias/aws/s3")
	runFull(t, b, typ, c)
}
