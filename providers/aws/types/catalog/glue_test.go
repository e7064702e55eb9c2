package catalog_test

import (
	"testing"

	"reclaim/engine/model/value"
	"reclaim/providers/providertest"
)

func TestGlueTable(t *testing.T) {
	const typ = "AWS::Glue::Table"
	b := providertest.Sim(t)
	parent(t, b, "AWS::Glue::Database", params("CatalogId", "111122223333", "DatabaseName", "sales", "DatabaseInput", object("Name", "sales")))
	c := fullCase(typ, "GetTable", func(n int) value.Map {
		return both(numbered("TableInput.Name")(n), params("CatalogId", "111122223333", "DatabaseName", "sales",
			"OpenTableFormatInput.IcebergInput.MetadataOperation", "CREATE"))
	})
	c.Changed = override(c.Changed, params("TableInput.Name", value.Value{}))
	c.Needs = map[string]string{"TableInput": "it is the table", "TableInput.Name": "it is the key"}
	runFull(t, b, typ, c)
}

func TestGlueConnection(t *testing.T) {
	const typ = "AWS::Glue::Connection"
	c := fullCase(typ, "GetConnection", func(n int) value.Map {
		return both(numbered("ConnectionInput.Name")(n), params("CatalogId", "111122223333"))
	})
	c.Changed = override(c.Changed, params("ConnectionInput.Name", value.Value{}))
	c.Stranger = params("Tags", object("scanner", "seen"))
	c.Needs = map[string]string{"ConnectionInput.Name": "it is the key"}
	runFull(t, providertest.Sim(t), typ, c)
}

// S32
func TestAConnectionsPasswordsAreNeverRead(t *testing.T) {
	const typ = "AWS::Glue::Connection"
	b := providertest.Sim(t)
	properties := object("USERNAME", "ann", "PASSWORD", "hunter2", "KAFKA_SASL_SCRAM_PASSWORD", "hunter2", "ENCRYPTED_PASSWORD", "hunter2")
	key := parent(t, b, typ, params("CatalogId", "111122223333", "Name", "sales",
		"ConnectionInput", object("ConnectionType", "JDBC", "ConnectionProperties", properties)))
	got := providertest.Read(t, b.Provider(t, typ, ""), key).Params["ConnectionInput"].Get("ConnectionProperties")
	if !value.Equal(got, object("USERNAME", "ann")) {
		t.Errorf("the read has %v", got)
	}
}

func TestGlueSecurityConfiguration(t *testing.T) {
	const typ = "AWS::Glue::SecurityConfiguration"
	runFull(t, providertest.Sim(t), typ, fullCase(typ, "GetSecurityConfiguration", numbered("Name")))
}

func TestGlueWorkflow(t *testing.T) {
	const typ = "AWS::Glue::Workflow"
	c := fullCase(typ, "GetWorkflow", numbered("Name"))
	c.Stranger = params("Tags", object("scanner", "seen"))
	c.Together = []string{"DefaultRunProperties", "Description", "MaxConcurrentRuns"}
	runFull(t, providertest.Sim(t), typ, c)
}
