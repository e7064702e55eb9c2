package scenarios

import (
	"cmp"
	"encoding/json"
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"go.yaml.in/yaml/v3"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/aws/registry"
	"reclaim/ui/text/describe"
)

func TestEverySwitchIsRankedOnlyWhenItGoesOff(t *testing.T) {
	testtool.Long(t)
	catalog := readSwitchCatalog(t)
	var cases int
	for _, s := range describe.Switches {
		for _, off := range s.Off {
			cases++
			dice := rand.New(rand.NewPCG(testtool.Seed(), uint64(cases)))
			t.Run(s.Type+" "+string(s.Path)+" "+cmp.Or(off, "unset"), func(t *testing.T) {
				edit := catalog.switchOff(t, s, off, dice)
				t.Run("plan", func(t *testing.T) { inWorld(t, edit.checkPlans) })
				t.Run("review", func(t *testing.T) { inWorld(t, edit.checkForecast) })
			})
		}
	}
	testtool.WantPlayed(t, "values that switch a property off", cases, 60)
}

const switchScope = "123456789012/eu-west-1"

// switchCatalog is testdata/switches.yaml.
type switchCatalog map[string]struct {
	Type       string  `yaml:"Type"`
	Properties members `yaml:"Properties"`
	Harmless   members `yaml:"Harmless"`
}

func readSwitchCatalog(t *testing.T) (catalog switchCatalog) {
	text, err := os.ReadFile("../../../testdata/switches.yaml")
	if err == nil {
		err = yaml.Unmarshal(text, &catalog)
	}
	if err != nil {
		t.Fatal(err)
	}
	return catalog
}

// switchEdit switches one property of a resource off, among some harmless edits.
type switchEdit struct {
	describe.Switch
	catalog  switchCatalog
	id       string
	on, off  members
	harmless []string
}

func (c switchCatalog) switchOff(t *testing.T, s describe.Switch, off string, dice *rand.Rand) switchEdit {
	ids := lists.Filter(lists.SortedKeys(c), func(id string) bool { return c[id].Type == s.Type && c[id].Properties != nil })
	schema, isKnown := registry.Lookup(s.Type)
	if len(ids) != 1 || !isKnown {
		t.Fatalf("the type needs a schema, and one resource with properties in the catalog, which has %v", ids)
	}
	resource := c[ids[0]]
	edit := switchEdit{Switch: s, catalog: c, id: ids[0], on: resource.Properties}
	edit.off = withValue(t, edit.on, &schema.Root, s.Path.Steps(), off).(members)
	for _, name := range lists.SortedKeys(resource.Harmless) {
		if dice.IntN(4) > 0 {
			edit.off[name] = resource.Harmless[name]
			edit.harmless = append(edit.harmless, name)
		}
	}
	return edit
}

// withValue returns a copy of old with another value at a path, and checks both against the schema. Removing a required
// member also removes its object, for which the result is nil.
func withValue(t *testing.T, old any, schema *registry.Property, path []value.Step, text string) any {
	items, isList := old.([]any)
	switch {
	case schema == nil:
		t.Fatal("the type's schema does not have the path")
	case len(path) == 0 && text == describe.Unset:
		return nil
	case len(path) == 0 && len(schema.Enum) > 0 && !slices.Contains(schema.Enum, text):
		t.Fatalf("the schema allows only %v", schema.Enum)
	case len(path) == 0 && isList:
		return []any{text}
	case len(path) == 0 && schema.Kind&registry.String == 0:
		return json.RawMessage(text)
	case len(path) == 0:
		return text
	case isList:
		edited := lists.Map(items, func(item any) any { return withValue(t, item, schema.Elem, path, text) })
		edited = slices.DeleteFunc(edited, func(item any) bool { return item == nil })
		if len(edited) == 0 {
			return nil
		}
		return edited
	case path[0].Bracketed && strings.HasPrefix(old.(members)[path[0].Field].(string), strings.TrimSuffix(path[0].Name, "*")):
		return withValue(t, old, schema, path[1:], text)
	case path[0].Bracketed:
		return old
	}
	name := path[0].Name
	object, _ := old.(members)
	edited := members{}
	maps.Copy(edited, object)
	edited[name] = withValue(t, object[name], schema.Field(name), path[1:], text)
	if edited[name] == nil {
		delete(edited, name)
		if slices.Contains(schema.Required, name) {
			return nil
		}
	}
	return edited
}

var referencedID = regexp.MustCompile(`"(?:Ref|Fn::GetAtt)":"(\w+)`)

// write saves and returns a template with the edited resource, and with all that the resource refers to while it is on.
func (e switchEdit) write(w world, properties members) string {
	resources := map[string]members{}
	var add func(id string)
	add = func(id string) {
		resources[id] = members{"Type": e.catalog[id].Type}
		if declared := e.catalog[id].Properties; declared != nil {
			resources[id]["Properties"] = declared
		}
		for _, match := range referencedID.FindAllStringSubmatch(w.json(resources[id]), -1) {
			add(match[1])
		}
	}
	add(e.id)
	resources[e.id]["Properties"] = properties
	template := w.json(members{"Resources": resources})
	w.WriteFile("shop.yaml", template)
	return template
}

func (e switchEdit) checkPlans(w world) {
	e.write(w, e.on)
	e.deploy(w)
	e.write(w, e.off)
	e.wantRanked(w, e.run(w, "plan"))
	e.wantRanked(w, e.run(w, "plan", "--markdown"))
	e.deploy(w)
	e.write(w, e.on)
	reverse := e.run(w, "plan")
	if strings.Contains(reverse, describe.NeedsAttention.Title()) || strings.Contains(reverse, e.Consequence) {
		w.Errorf("switching the property on is ranked:\n%s", reverse)
	}
}

// beyondSimulatedCreate matches the properties that the simulated CloudFormation can import, but cannot create.
var beyondSimulatedCreate = regexp.MustCompile(`StreamSpecification|ReplicationConfiguration`)

func (e switchEdit) checkForecast(w world) {
	template := e.write(w, e.on)
	if beyondSimulatedCreate.MatchString(template) {
		e.deploy(w)
		tagWorld{w, "store"}.reclaim(deploy.ExitDone, "export", "shop", "--to-cloudformation", "--yes", "--scope", switchScope)
	} else {
		w.Must(w.Cloud.BuildStack("shop", nil, template))
	}
	time.Sleep(time.Hour)
	e.write(w, e.off)
	e.wantRanked(w, e.run(w, "review"))
	e.wantRanked(w, e.run(w, "review", "--markdown"))
}

func (e switchEdit) deploy(w world) {
	w.Helper()
	e.run(w, "deploy", "--yes", "--scope", switchScope)
	time.Sleep(time.Hour)
}

func (switchEdit) run(w world, args ...string) string {
	w.Helper()
	commands := tagWorld{w, "store"}
	return commands.reclaim(deploy.ExitDone, append(args, commands.template())...)
}

// wantRanked checks that the row stands above the ordinary rows, and names every edit after the consequence.
func (e switchEdit) wantRanked(w world, page string) {
	w.Helper()
	ranked, _, _ := strings.Cut(page, describe.Ordinary.Title())
	_, rest, isRanked := strings.Cut(ranked, e.Consequence)
	row, _, _ := strings.Cut(rest, "\n")
	isNamed := func(property string) bool { return strings.Contains(row, words.Setting(property)) }
	namesSwitch := slices.ContainsFunc(e.Path.Steps(), func(step value.Step) bool { return isNamed(step.Name) })
	namesOthers := len(lists.Filter(e.harmless, isNamed)) == len(e.harmless)
	if !isRanked || !namesSwitch || !namesOthers {
		w.Errorf("no ranked row says %q and names %s and %v:\n%s", e.Consequence, e.Path, e.harmless, page)
	}
}
