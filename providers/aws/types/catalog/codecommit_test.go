package catalog_test

import (
	"testing"

	"reclaim/providers/providertest"
)

func TestRepository(t *testing.T) {
	const typ = "AWS::CodeCommit::Repository"
	runFull(t, providertest.Sim(t), typ, fullCase(typ, "GetRepository", numbered("RepositoryName")))
}
