package macro

import (
	"errors"
	"strings"
	"testing"

	"reclaim/engine/model/value"
)

func TestASecretThatContainsAnotherIsHiddenWhole(t *testing.T) { // S32
	secrets := value.Of(map[string]string{"A": "admin", "B": "admin-hunter2", "C": "admin"}).AsSensitive().Fields()
	for range 20 { // maps have no order
		if err := hideSecrets(errors.New("bad: admin-hunter2"), secrets); strings.Contains(err.Error(), "hunter2") {
			t.Fatal(err)
		}
	}
}
