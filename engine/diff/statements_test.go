package diff

import (
	"testing"

	"reclaim/engine/resource"
	"reclaim/engine/value"
)

func TestRepeatedStatementsAndTheCaseOfActionsAreNoDifference(t *testing.T) {
	const read = `{"Action":"s3:GetObject","Resource":"a"}`
	policy := func(statements string) value.Value {
		v, err := value.ParseJSON([]byte(`{"Statement":[` + statements + `]}`))
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	for statements, want := range map[string]bool{
		read + "," + read:                                  true,
		`{"Action":"S3:getobject","Resource":"a"}`:         true,
		`{"Action":"s3:GetObject","Resource":"A"}`:         false,
		read + `,{"Action":"s3:PutObject","Resource":"a"}`: false,
	} {
		if got := Equal(&resource.Field{Type: resource.TJSON, Equal: resource.IAMPolicy}, policy(read), policy(statements), value.Sealer{}); got != want {
			t.Errorf("%s: equal is %v", statements, got)
		}
	}
}
