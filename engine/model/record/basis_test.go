package record

import "testing"

func TestARefusedDeployLiftsNoProtection(t *testing.T) {
	protected := Execution{Verb: "deploy", Basis: Basis{CDK: CDK{Protected: true}}}
	for _, refused := range []bool{true, false} {
		if got := Protected([]Execution{protected, {Verb: "deploy", Refused: refused}}); got != refused {
			t.Errorf("after a deploy without protection, refused %t: protected %t", refused, got)
		}
	}
}
