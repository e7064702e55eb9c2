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
