package cfn

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestAnAssetListHasAValidNameOfItsOwn(t *testing.T) {
	if got := AssetListName("Prod-Api"); got != "reclaim-keep-Prod-Api" {
		t.Errorf("got %s", got)
	}
	valid := regexp.MustCompile(`^[a-zA-Z][-a-zA-Z0-9]{0,127}$`)
	long := strings.Repeat("a", 127)
	owners := map[string]string{}
	for _, stack := range []string{"my-app", "my_app", "my.app", long + "1", long + "2"} {
		name := AssetListName(stack)
		if !valid.MatchString(name) || owners[name] != "" {
			t.Errorf("%s gets %s, which is invalid or that of %q", stack, name, owners[name])
		}
		owners[name] = stack
	}
}

func TestAFullAssetListKeepsItsNewestKeys(t *testing.T) {
	var keys []string
	for i := range 1000 {
		keys = append(keys, fmt.Sprintf("%064d.zip", i))
	}
	template := NewAssetList(keys).Template()
	listed, err := ParseAssetList(template)
	if err != nil || len(listed) < 700 || len(template) > maxListBytes {
		t.Fatalf("%d keys in %d bytes, %v", len(listed), len(template), err)
	}
	if !slices.Equal(listed, keys[:len(listed)]) {
		t.Error("the list lacks some of the newest keys")
	}
}

func TestAnAssetListIsInAStackOnlyOnceItIsApplied(t *testing.T) {
	list := AssetList{"a.zip", "b.zip"}
	for _, c := range []struct {
		status string
		has    AssetList
		want   bool
	}{
		{"UPDATE_COMPLETE", AssetList{"b.zip", "a.zip"}, true},
		{"UPDATE_COMPLETE", AssetList{"a.zip"}, false},
		{"UPDATE_IN_PROGRESS", list, false},
		{"ROLLBACK_COMPLETE", list, false},
	} {
		if got := list.IsIn(&Stack{Status: c.status, Description: c.has.description()}); got != c.want {
			t.Errorf("%s with %v: got %t", c.status, c.has, got)
		}
	}
}
