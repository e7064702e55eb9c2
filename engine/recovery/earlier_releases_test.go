package recovery

import (
	"fmt"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// namingProvider has requests that differ in whether they have a name.
type namingProvider struct{ resource.Provider }

func (namingProvider) Body(c resource.Create) ([]byte, error) {
	return fmt.Append(nil, "unnamed: ", c.Unnamed), nil
}

func TestACreateIsRepeatedWithoutANameIfItFirstHadNone(t *testing.T) { // S11
	p := namingProvider{}
	sealer, err := value.NewSealer([]byte("a key of thirty-two characters.."))
	if err != nil {
		t.Fatal(err)
	}
	for _, unnamed := range []bool{false, true} {
		in := &record.Intent{Token: "token", Body: BodyOf(p, sealer, resource.Create{Unnamed: unnamed})}
		_, same := Identical(p, sealer, "store", &record.Record{Intent: in}, nil)
		if again := AsFirstSent(p, sealer, in, nil, nil); !same || again.Unnamed != unnamed {
			t.Errorf("a request with Unnamed=%t: repeatable is %t, and the repeat has Unnamed=%t", unnamed, same, again.Unnamed)
		}
	}
}
