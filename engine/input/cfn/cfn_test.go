package cfn

import (
	"strings"
	"testing"
)

// S50
func TestRetainIsTheOnlyEdit(t *testing.T) {
	const inJSON = `{"Resources": {"A": {"Properties": {"Z": 1.10, "B": [null, true, "<\ud83d\ude00\/"]}}, "B": {"DeletionPolicy": "Retain"}}}`
	for template, kept := range map[string]string{
		inJSON: `"Z":1.10,"B":[null,true,"<😀/"]`,
		"Resources:\n  A: &a\n    Properties: {Z: 010, B: !Ref yes}\n  B: *a\n":               "{Z:010,B:!Refyes}",
		"Resources: {A: {DeletionPolicy: !Ref Retain, Type: T}, B: {DeletionPolicy: Retain}}": "Type:T",
	} {
		s := &Stack{Template: []byte(template), Resources: map[string]Resource{"A": {}, "B": {}}}
		if s.Retained() {
			t.Errorf("counts as retained: %s", template)
		}
		var err error
		if s.Template, err = s.WithRetain(); err != nil || !s.Retained() ||
			!strings.Contains(strings.Join(strings.Fields(string(s.Template)), ""), kept) {
			t.Errorf("%v\n%s", err, s.Template)
		}
		if s.Resources["C"] = (Resource{}); s.Retained() {
			t.Error("a resource that the template lacks counts as retained")
		}
	}
}

// S50
func TestOnlyChangesOfPoliciesPass(t *testing.T) {
	modify := func(details ...Detail) Change { return Change{ID: "A", Action: "Modify", Details: details} }
	policy, image := Detail{Attribute: deletionPolicy}, Detail{Attribute: "Properties", Name: "ImageId"}
	automatic := Detail{Attribute: "Properties", Source: "Automatic", Dynamic: true}
	output := Detail{Attribute: "Properties", Source: "ResourceAttribute", Cause: "Net.Outputs.Id", Dynamic: true}
	nested := func(inside ...Change) Change {
		return Change{ID: "Net", Action: "Modify", Details: []Detail{automatic}, Nested: &ChangeSet{Changes: inside}}
	}
	for name, c := range map[string]struct {
		changes []Change
		safe    bool
	}{
		"policies":                   {[]Change{modify(policy)}, true},
		"a property too":             {[]Change{modify(policy, image)}, false},
		"no details":                 {[]Change{modify()}, false},
		"a wider scope":              {[]Change{{Action: "Modify", Scope: []string{"Tags"}, Details: []Detail{policy}}}, false},
		"a removal":                  {[]Change{{Action: "Remove", Scope: []string{deletionPolicy}}}, false},
		"an unchanged nested stack":  {[]Change{nested(), modify(policy, output)}, true},
		"a change in a nested stack": {[]Change{nested(modify(image))}, false},
		"an unexplained attribute":   {[]Change{modify(policy, output)}, false},
		"an unexamined nested stack": {[]Change{modify(automatic)}, false},
	} {
		if err := (ChangeSet{Status: "CREATE_COMPLETE", Changes: c.changes}).Check(); (err == nil) != c.safe {
			t.Errorf("%s: %v", name, err)
		}
	}
}
