package planner

import (
	"slices"
	"testing"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// deployedWithNotes has the resources with these IDs and notes. Each is named like its ID, and uses the resource that its note names.
func deployedWithNotes(t *testing.T, notes map[string]string) *world {
	w := &world{t: t, there: map[string]*resource.Observation{}}
	for id, note := range notes {
		r, o := created(id, named, id), object(id)
		if _, uses := notes[note]; uses {
			r.DependsOn = []record.Ref{{ID: note, Gen: 1}}
		}
		r.Params["Note"] = value.Of(note)
		o.Params["Note"] = value.Of(note)
		w.view.records = append(w.view.records, r)
		w.there[named.Type+" "+id] = o
	}
	return w
}

func TestOnlyAChangeWithoutAnEditFollows(t *testing.T) {
	renamed := thing("Table", named.Type, "Name: other, Note: data")
	for why, c := range map[string]struct {
		user string
		want []string
	}{
		"the reference alone moves": {thing("User", named.Type, "Name: User, Note: !Ref Table"), []string{"Table"}},
		"its text is edited too":    {thing("User", named.Type, "Name: User, Note: !Sub '${Table}/2'"), nil},
		"another param is edited":   {thing("User", named.Type, "Name: Reader, Note: !Ref Table"), nil},
		"its policy is edited":      {thing("User", named.Type, "Name: User, Note: !Ref Table", "DeletionPolicy: Retain"), nil},
	} {
		p := deployedWithNotes(t, map[string]string{"Table": "data", "User": "Table"}).plan(resources(renamed, c.user))
		if got := p.Item("User", 0).CausedBy; !slices.Equal(got, c.want) {
			t.Errorf("%s: it follows %q, want %q", why, got, c.want)
		}
	}
}

// S61
func TestAnUpdateServesTheOnlyEditedResourceThatUsesIt(t *testing.T) {
	role := thing("Role", named.Type, "Name: Role, Note: edited")
	user := func(id, note string) string {
		return thing(id, named.Type, "Name: "+id+", Note: "+note, "DependsOn: Role")
	}
	for why, c := range map[string]struct{ text, want string }{
		"one edited user":      {resources(role, user("Fn", "edited")), "Fn"},
		"its user stays":       {resources(role, user("Fn", "Role")), ""},
		"a second user":        {resources(role, user("Fn", "edited"), user("Other", "new")), ""},
		"an output names it":   {resources(role, user("Fn", "edited")) + "Outputs: {Role: {Value: !Ref Role}}", ""},
		"both uses lead to Fn": {resources(role, user("Policy", "new"), thing("Fn", named.Type, "Name: Fn", "DependsOn: [Role, Policy]")), "Fn"},
	} {
		p := deployedWithNotes(t, map[string]string{"Role": "old", "Fn": "Role"}).plan(c.text)
		if got := p.Item("Role", 0).Serves; got != c.want {
			t.Errorf("%s: it serves %q, want %q", why, got, c.want)
		}
	}
}
