//go:build long

package edits

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"reclaim/engine/model/record"
	"reclaim/providers"
	"reclaim/providers/aws/registry"
)

// An object is one thing in the simulated cloud, as its state has it.
type object struct {
	owner    string // the logical ID of the resource that made it
	recorded bool   // the store has a record of it
	joined   bool   // its owner has it from another resource
	deleting bool   // AWS may have run a delete of it, or may still do so
	madeBy   int    // the number of the request that made it, which tells it from every other object
	id       string
	fields   map[string]any
	assigned map[string]any // what the cloud chose, by name

	frozen map[string]any // what a publication has copied; nil for any other object
	serves string         // of an alias or stage: the ID of its publication
}

// idMembers names the member with an object's ID, for each list of objects in the cloud's state. Some lists are inside an API.
var idMembers = map[string]string{
	"roles": "name", "logGroups": "name", "functions": "name", "rules": "name", "tables": "tableName", "resources": "id",
	"apis": "apiId", "stages": "stageName", "routes": "routeId", "integrations": "integrationId",
}

// assignedMembers are those of the types with a struct of their own. For the other types, the registry lists them.
var assignedMembers = []string{"id", "arn", "roleId", "tableId", "apiId", "routeId", "integrationId"}

// objectsOf lists what a cloud has. The records only say whose an object without tags is.
func objectsOf(state map[string]any, records []record.Record) []object {
	objects := takeObjects(state)
	followVersions(objects)
	for i := range objects {
		o := &objects[i]
		o.owner = taggedOwner(o.fields)
		for _, r := range records {
			schema, _ := providers.Lookup(r.Type)
			mayKeepAddress := r.TagsBehind || schema.Patched // The tagging API does not reach every Cloud Control type (S4).
			formerID := slices.ContainsFunc(r.MovedFrom, func(d record.Departure) bool { return mayKeepAddress && d.From.ID == o.owner })
			isRule := r.Type == "AWS::EC2::SecurityGroupIngress" || r.Type == "AWS::EC2::SecurityGroupEgress"
			inheritsRule := isRule && !o.recorded // A shared rule keeps the tags of the resource that made it (S81).
			if (o.owner == "" || o.owner == r.ID || formerID || inheritsRule) && o.isAt(r.Physical) {
				o.owner = r.ID
				o.recorded = true
				o.joined = r.Origin == record.ByShare
				o.deleting = r.Status == record.Deleting && !r.DeleteRefused
			}
		}
		o.owner = cmp.Or(o.owner, "(no record)")
	}
	return objects
}

// followVersions says what a version's number stands for where an alias or a group has one, since it depends on the history.
func followVersions(objects []object) {
	for _, user := range objects {
		launch, _ := user.model()["LaunchTemplate"].(map[string]any)
		for _, used := range objects {
			if used.id == fmt.Sprint(user.model()["FunctionName"], ":", user.model()["FunctionVersion"]) {
				user.model()["FunctionVersion"] = used.id
			}
			if used.id == launch["LaunchTemplateId"] && used.assigned["LatestVersionNumber"] == launch["Version"] {
				launch["Version"] = "the latest"
			}
		}
	}
}

// model returns the properties of an object whose type has no struct of its own, or nil.
func (o object) model() map[string]any {
	model, _ := o.fields["model"].(map[string]any)
	return model
}

// takeObjects removes the lists of objects from a state or a parent.
func takeObjects(parent map[string]any) []object {
	var objects []object
	for _, list := range slices.Sorted(maps.Keys(idMembers)) {
		items, _ := parent[list].([]any)
		delete(parent, list)
		for _, item := range items {
			fields := item.(map[string]any)
			if isByProduct(fields) {
				continue
			}
			objects = append(objects, takeObjects(fields)...)
			objects = append(objects, newObject(fields, idMembers[list]))
		}
	}
	return objects
}

// isByProduct reports whether no template describes an object: a snapshot, Reclaim's buckets for answers and for code, the artifacts,
// or what the cloud makes itself, such as a VPC's default group.
func isByProduct(fields map[string]any) bool {
	id, _ := fields["id"].(string)
	isReclaims := strings.HasPrefix(id, "reclaim-answers-") || strings.HasPrefix(id, "reclaim-assets-")
	return fields["type"] == "AWS::RDS::DBSnapshot" || isReclaims || fields["madeBy"] == 0.0
}

func newObject(fields map[string]any, idMember string) object {
	o := object{madeBy: int(fields["madeBy"].(float64)), id: fields[idMember].(string), fields: fields, assigned: map[string]any{}}
	move := func(from map[string]any, paths []string) {
		for _, path := range paths {
			if value := cut(from, path); value != nil {
				o.assigned[path] = value
			}
		}
	}
	move(fields, assignedMembers)
	o.frozen, _ = cut(fields, "frozen").(map[string]any)
	cut(fields, "parts/Revision") // A state machine's version has it, and it is random.
	if model, ok := fields["model"].(map[string]any); ok {
		if facts, known := registry.Lookup(fields["type"].(string)); known {
			move(model, innermostFirst(facts.ReadOnly))
		}
		cut(model, "ForceNewDeployment") // It starts a deployment, and is no state. A retry sends its own.
		if model["GenerateSecretString"] != nil {
			cut(model, "SecretString") // It is random.
		}
		// The simulated cloud keeps a service's cluster as it was given. Its name and its ARN mean the same.
		if cluster, ok := model["Cluster"].(string); ok {
			model["Cluster"] = cluster[strings.LastIndex(cluster, "/")+1:]
		}
	}
	return o
}

func innermostFirst(paths []string) []string {
	return slices.SortedFunc(slices.Values(paths), func(a, b string) int { return cmp.Compare(len(b), len(a)) })
}

// cut removes the value at a path such as Endpoint/Address, and returns it.
func cut(fields map[string]any, path string) any {
	name, below, nested := strings.Cut(path, "/")
	value := fields[name]
	if nested {
		members, _ := value.(map[string]any)
		return cut(members, below)
	}
	delete(fields, name)
	return value
}

// isAt reports whether a physical ID means the object. That of a child or a rule has other parts too.
func (o object) isAt(physical string) bool {
	parts := strings.FieldsFunc(physical, func(c rune) bool { return c == '|' || c == '/' })
	return strings.EqualFold(physical, o.id) || (len(parts) > 1 && parts[len(parts)-1] == o.id)
}

// isAmong reports whether an object is in a list, or else one that has taken its name.
func (o object) isAmong(objects []object) bool {
	return slices.ContainsFunc(objects, func(other object) bool { return other.id == o.id })
}

var ownerTag = regexp.MustCompile(`"reclaim:resource"(?:,"Value")?:"(\w+)"`)

func taggedOwner(fields map[string]any) string {
	if match := ownerTag.FindStringSubmatch(encode(fields)); match != nil {
		return match[1]
	}
	return ""
}

// name returns the value of a naming property.
func (o object) name(property string) string {
	if o.model() == nil {
		return o.id
	}
	name, _ := o.model()[property].(string)
	return name
}

// A picture has one line for each setting in a cloud, and for each output. Two deploys of one template give the same picture, because
// it says <Queue1.Arn> in place of an assigned value or a generated name.
type picture struct {
	settings, outputs lines
	served            map[string]lines // by the logical ID of an alias or stage: what its publication has copied
}

// lines are sorted.
type lines []string

func pictureOf(objects []object, outputs []record.Output, t template) picture {
	p := picture{served: map[string]lines{}}
	for _, o := range objects {
		p.settings = appendSettings(p.settings, o.owner, o.fields)
		if publication := o.publicationAmong(objects); publication != nil {
			p.served[o.owner] = appendSettings(nil, "", publication.frozen)
		}
	}
	for _, output := range outputs {
		p.outputs = append(p.outputs, fmt.Sprintf("output %s = %s, exported as %s", output.Name, output.Value.Reveal(), output.Export))
	}
	symbols := symbolsOf(objects, t)
	for _, part := range append(slices.Collect(maps.Values(p.served)), p.settings, p.outputs) {
		for i := range part {
			part[i] = rotatedValue.ReplaceAllString(symbols.Replace(part[i]), "<the rotated secret>")
		}
		slices.Sort(part)
	}
	return p
}

func (p picture) whole() lines { return slices.Concat(p.settings, p.outputs) }

// statementID matches the ID of a permission in a function's policy.
var statementID = regexp.MustCompile(`reclaim-[0-9a-f]{32}`)

// shortestSymbol keeps values such as "1" or "true" from being taken for an ID.
const shortestSymbol = 6

// symbolsOf replaces what differs from one deploy to the next. The ID of an object that is gone has no symbol, so it shows.
func symbolsOf(objects []object, t template) *strings.Replacer {
	symbols := map[string]string{}
	written := strings.ToLower(t.String())
	add := func(value, symbol string) {
		if len(value) >= shortestSymbol && !strings.Contains(written, value) {
			symbols[value] = min(symbol, cmp.Or(symbols[value], symbol))
		}
	}
	for _, o := range objects {
		for name, value := range o.assigned {
			text, _ := value.(string)
			add(text, "<"+o.owner+"."+name+">")
		}
		for _, statement := range statementID.FindAllString(encode(o.fields["policy"]), -1) {
			add(statement, "<a permission of "+o.owner+">")
		}
		if version, ok := o.assigned["LatestVersionNumber"]; ok {
			add(fmt.Sprint(o.id, "@", version), "<"+o.owner+" at its latest version>")
		}
		// An object keeps its name when the template drops it, so even a fixed one may stand for a generated one.
		if property, ok := t.omittedName(o.owner); ok {
			symbols[o.name(property)] = "<" + o.owner + ".Name>"
		}
	}
	delete(symbols, "")
	longestFirst := func(a, b string) int { return cmp.Compare(len(b), len(a)) }
	var pairs []string
	for _, value := range slices.SortedFunc(maps.Keys(symbols), longestFirst) {
		pairs = append(pairs, value, symbols[value])
	}
	return strings.NewReplacer(pairs...)
}

// omittedName returns the naming property of a resource that does not set it.
func (t template) omittedName(id string) (property string, ok bool) {
	r := t.find(id)
	if r == nil || r.sets(naming) {
		return "", false
	}
	for _, p := range r.kind.properties {
		if p.is(naming) {
			return p.name, true
		}
	}
	return "", false
}

// history matches the members that tell when and how an object came to be as it is.
var history = regexp.MustCompile(`^(madeBy|revision|invoked|LastModifiedDate|Doing|Until|till|reclaim:.*|change .*|granting acl|.*(At|Till))$`)

// appendSettings adds a line for each scalar below a path. It ignores the order of lists, and so an item of a list is one line.
func appendSettings(list lines, path string, value any) lines {
	switch value := value.(type) {
	case nil:
	case map[string]any:
		for name, member := range value {
			if !history.MatchString(name) {
				list = appendSettings(list, path+"."+name, member)
			}
		}
	case []any:
		for _, item := range value {
			settings := appendSettings(nil, "", item)
			slices.Sort(settings)
			if line := strings.Join(settings, ", "); !strings.Contains(line, `"reclaim:`) {
				list = append(list, path+" has {"+line+"}")
			}
		}
	default:
		if !meansUnset(path, value) {
			list = append(list, fmt.Sprintf("%s = %q", path, fmt.Sprint(value)))
		}
	}
	return list
}

// meansUnset reports whether a member says no more than that the object was edited.
func meansUnset(path string, value any) bool {
	return (value == "" && unsetByEmptyText.MatchString(path)) || strings.HasSuffix(path, ".parts.Version")
}

// unsetByEmptyText matches the settings for which AWS has no other way to remove them.
var unsetByEmptyText = regexp.MustCompile(`([dD]escription|\.DisplayName|\.AllowedPattern|\.Policy|\.part acl)$`)

// minus returns the lines that the others lack, or have less often.
func (l lines) minus(other lines) lines {
	rest := slices.Clone(l)
	for _, line := range other {
		if i := slices.Index(rest, line); i >= 0 {
			rest = slices.Delete(rest, i, i+1)
		}
	}
	return rest
}

// withoutInheritedDescriptions drops the descriptions of the rules that a resource has joined, since those are their makers' (S81).
func (l lines) withoutInheritedDescriptions(objects []object) lines {
	return slices.DeleteFunc(slices.Clone(l), func(line string) bool {
		return slices.ContainsFunc(objects, func(o object) bool { return o.joined && strings.HasPrefix(line, o.owner+".model.Description =") })
	})
}

func encode(v any) string { return string(must(json.Marshal(v))) }

func decode(text string) map[string]any {
	var fields map[string]any
	check(json.Unmarshal([]byte(text), &fields))
	return fields
}
