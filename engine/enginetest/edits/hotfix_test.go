//go:build long

package edits

import (
	"encoding/base64"
	"maps"
	"slices"

	"reclaim/engine/support/lists"
	"reclaim/providers/aws/registry"
	"reclaim/providers/awssim"
)

// A hotfix is a change by hand of an opaque value, which every template of its kinds sets.
type hotfix struct {
	kinds []string
	do    func(o object, build string) awssim.Action
	// unseen names the catalog's property if no read shows the change. It may then stay until a template edits that property.
	// Any other hotfix is drift, and the next deploy undoes it.
	unseen string
}

var hotfixes = []hotfix{
	{kinds: []string{"Function", "Container", "Repackaged", "Published"}, do: replaceCode},
	{kinds: []string{"Machine"}, do: overwrite("DefinitionString", func(build string) any { return definition(build) })},
	{kinds: []string{"Server"}, do: overwrite("UserData", userData)},
	{kinds: []string{"Launch"}, do: overwrite("LaunchTemplateData", func(build string) any {
		return map[string]any{"ImageId": "ami-11111111", "UserData": userData(build)}
	})},
	{kinds: []string{"RestApi"}, unseen: "Body", do: overwrite("Body", func(build string) any { return apiBody(build) }, "BodyS3Location")},
	{kinds: []string{"Secret"}, unseen: "Value", do: overwrite("SecretString", handMadePassword, "GenerateSecretString")},
	{kinds: []string{"Database"}, unseen: "MasterUserPassword", do: overwrite("MasterUserPassword", handMadePassword)},
}

func userData(build string) any { return base64.StdEncoding.EncodeToString([]byte("echo " + build)) }

func handMadePassword(build string) any { return "by-hand-" + build }

// replaceCode keeps the key that encrypts the archive. Reclaim judges code by its hash, so it misses the same code under another key.
func replaceCode(o object, build string) awssim.Action {
	params := map[string]any{"FunctionName": o.id, "S3Bucket": artifacts, "S3Key": build + ".zip", "SourceKMSKeyArn": o.fields["sourceKmsKeyArn"]}
	if o.fields["imageUri"] != nil {
		params = map[string]any{"FunctionName": o.id, "ImageUri": repository + ":" + build}
	}
	return awssim.Action{Op: "UpdateFunctionCode", Params: params}
}

// overwrite sets a property through Cloud Control, in place of its other forms. It repeats the other write-only values, or they would be lost.
func overwrite(property string, valueOf func(build string) any, otherForms ...string) func(object, string) awssim.Action {
	return func(o object, build string) awssim.Action {
		typ := o.fields["type"].(string)
		values := o.writeOnly()
		maps.DeleteFunc(values, func(name string, _ any) bool { return slices.Contains(otherForms, name) })
		values[property] = valueOf(build)
		return patchAll(typ, o.id, values)
	}
}

// writeOnly returns those properties of an object of Cloud Control that no read shows.
func (o object) writeOnly() map[string]any {
	facts, _ := registry.Lookup(o.fields["type"].(string))
	values := maps.Clone(o.model())
	maps.DeleteFunc(values, func(name string, _ any) bool { return !slices.Contains(facts.WriteOnly, name) })
	return values
}

// An unseenHotfix is one that may stay.
type unseenHotfix struct {
	before, after object
	number        int // of the resource
	property      string
	setting       string // of that property when the hotfix was made
}

// hotfix changes an opaque value by hand, if the stack has one. The number chooses the object and the build. That may be the build
// which runs already, or the one that the next template brings.
func (pl *player) hotfix(number int) {
	if pl.stack.IsZero() {
		return
	}
	p := pl.start()
	defer p.end()
	isWhole := len(pl.tried) == 1
	fitsOn := func(o object) int {
		known := versions(pl.all, o.owner)
		return slices.IndexFunc(hotfixes, func(h hotfix) bool {
			mayBeMade := o.recorded && len(known) > 0 && (isWhole || h.unseen == "")
			return mayBeMade && slices.Contains(h.kinds, known[0].kind.name)
		})
	}
	fitting := lists.Filter(pl.objects(p), func(o object) bool { return fitsOn(o) >= 0 })
	if len(fitting) == 0 {
		return
	}
	before := fitting[number%len(fitting)]
	h := hotfixes[fitsOn(before)]
	pl.provideArtifacts()
	pl.unseen = slices.DeleteFunc(pl.unseen, func(u unseenHotfix) bool { return u.before.isSame(before) })
	pl.act(h.do(before, builds[number/len(fitting)%len(builds)]))
	objects := pl.objects(p)
	after := objects[slices.IndexFunc(objects, before.isSame)]

	if h.unseen != "" {
		r := pl.tried[0].find(before.owner)
		pl.unseen = append(pl.unseen, unseenHotfix{before, after, r.number, h.unseen, withoutIDs(r.settings[h.unseen])})
		return
	}
	hadHotfix := slices.ContainsFunc(pl.hotfixed, before.isSame) // A second one may bring the deployed value back.
	pl.hotfixed = append(pl.hotfixed, before)
	changed := len(appendSettings(nil, "", after.fields).minus(appendSettings(nil, "", before.fields))) > 0
	if isWhole && changed && !hadHotfix && !pl.hasDrift(p, before.owner) {
		fail("a hotfix is no drift", "%s", before.owner)
	}
}

// withoutIDs leaves out the logical IDs of a setting, because a resource that is moved to another one gives the same value.
func withoutIDs(setting string) string { return reference.ReplaceAllString(setting, "") }

// expectHotfixesUndone is called when a template was deployed whole. Only the unseen hotfixes whose values it has not edited may stay.
func (pl *player) expectHotfixesUndone(t template) {
	pl.overwritten = append(pl.overwritten, pl.hotfixed...)
	pl.hotfixed = nil
	pl.unseen = slices.DeleteFunc(pl.unseen, func(u unseenHotfix) bool {
		r := t.numbered(u.number)
		return r != nil && withoutIDs(r.settings[u.property]) != u.setting
	})
}

// overlook gives an object its values from before the hotfix, wherever it still has those of the hotfix.
func (u unseenHotfix) overlook(o object) {
	if !o.isSame(u.before) {
		return
	}
	was, fixed, model := u.before.writeOnly(), u.after.writeOnly(), o.model()
	names := slices.Concat(slices.Collect(maps.Keys(was)), slices.Collect(maps.Keys(fixed)))
	changed := lists.Filter(names, func(name string) bool { return encode(was[name]) != encode(fixed[name]) })
	if slices.ContainsFunc(changed, func(name string) bool { return encode(model[name]) != encode(fixed[name]) }) {
		return
	}
	for _, name := range changed {
		model[name] = was[name]
	}
}
