package scenarios

import (
	"cmp"
	"encoding/json"
	"maps"
	"math/rand/v2"
	"os"
	"reflect"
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
		if strings.HasPrefix(s.Type, "Custom::") { // It has no schema. The script dangers-cdk tests its row.
			continue
		}
		for _, off := range valuesToTry(s) {
			cases++
			dice := rand.New(rand.NewPCG(testtool.Seed(), uint64(cases)))
			t.Run(cmp.Or(s.Type, "any")+" "+string(s.Path)+" "+cmp.Or(off, "unset"), func(t *testing.T) {
				edit := catalog.switchOff(t, s, off, dice)
				t.Run("plan", func(t *testing.T) { inWorld(t, edit.checkPlans) })
				t.Run("review", func(t *testing.T) { inWorld(t, edit.checkForecast) })
			})
		}
	}
	testtool.WantPlayed(t, "values that switch a property off", cases, 60)
}

// valuesToTry returns the values that switch a property off. A row for all types lists each service's word, and so gets
// only the word of its sample.
func valuesToTry(s describe.Switch) []string {
	if word := sampleOf[s.Path].off; s.Type == describe.AnyType && word != "" && slices.Contains(s.Off, word) {
		return []string{word}
	}
	return s.Off
}

// sampleOf names the resource of the catalog on which a row for all types is tried.
var sampleOf = map[value.Path]struct{ id, off string }{
	"Enabled": {id: "ApiKey"},
	"Status":  {"AccessKey", "Inactive"}, "State": {"Rule", "DISABLED"}, "DesiredState": {"Pipe", "STOPPED"},
	"SuspendedState.*": {id: "Scaling"}, "TimeToLiveSpecification.Enabled": {id: "Orders"},
	"RedrivePolicy": {id: "Queue"}, "DeadLetterConfig": {id: "Worker"}, "DestinationConfig.OnFailure.Destination": {id: "Poller"},
	"SnsTopicArns": {id: "Chat"}, "MultiAZ": {id: "Database"}, "AutoMinorVersionUpgrade": {id: "Database"},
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
	if s.Type == describe.AnyType {
		ids = []string{sampleOf[s.Path].id}
	}
	if len(ids) != 1 {
		t.Fatalf("the type needs one resource with properties in the catalog, which has %v", ids)
	}
	resource := c[ids[0]]
	schema, isKnown := registry.Lookup(resource.Type)
	if !isKnown {
		t.Fatalf("%s has no schema", ids[0])
	}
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
	case len(path) == 0 && text == describe.Fewer && len(items) > 1:
		return items[1:]
	case len(path) == 0 && (text == describe.Unset || text == describe.Fewer):
		return nil
	case len(path) == 0 && len(schema.Enum) > 0:
		at := slices.IndexFunc(schema.Enum, func(allowed string) bool { return strings.EqualFold(allowed, text) })
		if at < 0 {
			t.Fatalf("the schema allows only %v", schema.Enum)
		}
		return schema.Enum[at]
	case len(path) == 0 && isList:
		return []any{text}
	case len(path) == 0 && schema.Kind&registry.String == 0:
		return json.RawMessage(text)
	case len(path) == 0:
		return text
	case isList && text == describe.Fewer:
		at := slices.IndexFunc(items, func(item any) bool {
			return !reflect.DeepEqual(item, withValue(t, item, schema.Elem, path, text))
		})
		if at < 0 || len(items) < 2 {
			t.Fatal("the catalog needs two items, of which one has the path")
		}
		return slices.Delete(slices.Clone(items), at, at+1)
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
	if name == "*" {
		name = memberBefore(path[1:], object, schema)
	}
	if name == "" || (object[name] == nil && text == describe.Fewer) {
		return old
	}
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

// memberBefore returns the first member of an object that the rest of a path can follow, or "".
func memberBefore(rest []value.Step, object members, schema *registry.Property) string {
	for _, name := range lists.SortedKeys(object) {
		member := schema.Field(name)
		if len(rest) == 0 || cmp.Or(member.Elem, member).Field(rest[0].Name) != nil {
			return name
		}
	}
	return ""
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

// refusedEdits has the switches whose edit alone the simulated cloud refuses, so that it cannot be reversed. A subscriber
// has a read-only member, and a function's subnets can only leave with its security groups.
var refusedEdits = []value.Path{"Subscribers.Address", "VpcConfig.SubnetIds"}

func (e switchEdit) checkPlans(w world) {
	e.write(w, e.on)
	e.deploy(w)
	e.write(w, e.off)
	e.wantRanked(w, e.run(w, "plan"))
	e.wantRanked(w, e.run(w, "plan", "--markdown"))
	if slices.Contains(refusedEdits, e.Path) {
		return
	}
	e.deploy(w)
	e.write(w, e.on)
	reverse := e.run(w, "plan")
	if strings.Contains(reverse, describe.NeedsAttention.Title()) || strings.Contains(reverse, e.Consequence) {
		w.Errorf("switching the property on is ranked:\n%s", reverse)
	}
}

// beyondSimulatedCreate matches the properties that the simulated CloudFormation can import, but cannot create.
var beyondSimulatedCreate = regexp.MustCompile(`StreamSpecification|ReplicationConfiguration`)

// unseenByForecasts has the types whose objects the simulated CloudFormation does not make, so that they seem to be gone.
var unseenByForecasts = []string{"AWS::SES::ReceiptRule", "AWS::CodeCommit::Repository"}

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
	review := []string{"review"}
	if slices.Contains(unseenByForecasts, e.Type) {
		review = append(review, "--allow="+e.id)
	}
	e.wantRanked(w, e.run(w, review...))
	e.wantRanked(w, e.run(w, append(review, "--markdown")...))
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
	namesSwitch := slices.ContainsFunc(e.Path.Steps(), func(step value.Step) bool { return step.Name == "*" || isNamed(step.Name) })
	namesOthers := len(lists.Filter(e.harmless, isNamed)) == len(e.harmless)
	if !isRanked || !namesSwitch || !namesOthers {
		w.Errorf("no ranked row says %q and names %s and %v:\n%s", e.Consequence, e.Path, e.harmless, page)
	}
}
