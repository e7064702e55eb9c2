package state

import (
	"slices"
	"strings"
	"unicode"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// This file decides whether a record refers to an object. A false match stops a release, so only a reference that
// would break counts. For the table orders:
//
//	Environment.Variables.TABLE: orders     counts, because the property names the type
//	Environment.Variables.SERVICE: orders   does not, because so short a name may mean anything
//	Targets[0].Arn: the table's ARN         counts, also in another account or Region
//	Statement[0].Resource: the table's ARN  does not, because a permission for nothing does no harm

// A target is an Ending with the identifiers that end with it.
type target struct {
	*Ending
	ids      []identifier
	hasARN   bool
	noun     string // the last word of the type, in lower case, such as "table"
	isGlobal bool   // its name means the same object in every Region
}

type identifier struct {
	text string
	// isName is set for the object's own name, which objects of other types may have too.
	isName bool
	// needsNoun is set if the text could mean something else, unless its property names the type.
	needsNoun bool
}

// shortestID is the length from which an ID that AWS has assigned does not occur by chance. An API's ID has ten characters.
const shortestID = 8

// ownIdentifiers returns the ARN, URL, host, ID and name of a record's object. It omits a physical ID that only repeats
// another object's, as that of a bucket's policy does, and the attributes of a custom resource, which may be anything.
func ownIdentifiers(r *record.Record, schema *resource.Schema) (ids []identifier) {
	if schema.MemberKind != "" { // Several DNS records have one name, and none of them owns it.
		return nil
	}
	params := SentParams(r)
	name := params.Text(nameParam(schema))
	isParam := NamedIn(value.OfMap(params))
	texts := []string{r.Physical}
	for _, attribute := range r.Output.Keys() {
		if text, _ := r.Output[attribute].Str(); identifiesObject(attribute) && !resource.IsCustom(r.Type) {
			texts = append(texts, text)
		}
	}
	for _, text := range Identifiers(lists.Unique(texts)).WithoutSmallNumbers() {
		isOthers := isParam(text) || text == r.Stack.Scope.Account
		if text != name && !isOthers {
			isAssigned := text == r.Physical && len(text) >= shortestID && !resource.IsCustom(r.Type)
			ids = append(ids, identifier{text: text, needsNoun: len(text) < distinctiveLength && !isAssigned})
		}
	}
	if name != "" {
		mayBeDomain := strings.Contains(name, ".") // A certificate or an alias may have a bucket's name.
		ids = append(ids, identifier{text: name, isName: true, needsNoun: len(name) < distinctiveLength || mayBeDomain})
	}
	return ids
}

// nameParam returns the param with an object's own name, or "".
func nameParam(schema *resource.Schema) string {
	switch {
	case schema.Name != nil:
		return schema.Name.Param
	case resource.IsCustom(schema.Type):
		return ""
	case schema.Param(kindOf(schema.Type)+"Name") != nil:
		return kindOf(schema.Type) + "Name"
	}
	return "Name"
}

// kindOf returns the last part of a type's name, such as LogGroup.
func kindOf(typ string) string { return typ[strings.LastIndex(typ, ":")+1:] }

// nounOf returns the word by which a property names a type: "group" for a LogGroup, and "domain" for a DomainName.
func nounOf(typ string) string {
	kind := strings.TrimSuffix(kindOf(typ), "Name")
	return strings.ToLower(kind[max(strings.LastIndexFunc(kind, unicode.IsUpper), 0):])
}

// identifiesObject reports whether an attribute belongs to one object. Many load balancers share a hosted zone.
func identifiesObject(attribute string) bool {
	return hasAnySuffix(attribute, "Arn", "ARN", "Url", "URL", "Uri", "Id", "ID", "Name", "Endpoint", "Address") && !strings.Contains(attribute, "Zone")
}

func hasAnySuffix(text string, suffixes ...string) bool {
	return slices.ContainsFunc(suffixes, func(suffix string) bool { return strings.HasSuffix(text, suffix) })
}

func newTarget(e *Ending, schema *resource.Schema) *target {
	t := &target{Ending: e, noun: nounOf(e.Record.Type), isGlobal: schema.Space != resource.PerRegion}
	if len(e.Attributes) > 0 {
		t.ids = lists.Map(e.Attributes, func(name string) identifier { return identifier{text: e.Record.Output.Text(name)} })
		return t
	}
	t.ids = ownIdentifiers(e.Record, schema)
	t.hasARN = slices.ContainsFunc(t.ids, func(id identifier) bool { return isARN(id.text) })
	t.ids = slices.DeleteFunc(t.ids, func(id identifier) bool {
		return slices.Contains(e.NextNames, id.text) || slices.Contains(e.NextNames, OwnName(id.text))
	})
	return t
}

func (t *target) has(text string) bool {
	return slices.ContainsFunc(t.ids, func(id identifier) bool { return id.text == text })
}

// isSpelledBy reports whether a value that is known to come from the target contains one of its identifiers.
func (t *target) isSpelledBy(v value.Value) bool {
	return Identifiers(lists.Map(t.ids, func(id identifier) string { return id.text })).InDependent(v)
}

// yieldTo drops the identifiers that an object which stays has too. A namesake of another type only makes the name
// ambiguous.
func (t *target) yieldTo(other *record.Record, schema *resource.Schema) {
	isSameType := other.Type == t.Record.Type
	if len(t.Attributes) > 0 || (resource.IsCustom(other.Type) && !isSameType) {
		return
	}
	for _, theirs := range ownIdentifiers(other, schema) {
		at := slices.IndexFunc(t.ids, func(id identifier) bool { return id.text == theirs.text })
		switch {
		case at < 0:
		case t.ids[at].isName && !isSameType:
			t.ids[at].needsNoun = true
		default:
			t.ids = slices.Delete(t.ids, at, at+1)
		}
	}
}

// A targetIndex finds targets by the last word of each identifier, so that one pass over the records serves any number
// of endings.
type targetIndex map[string][]*target

func newTargetIndex(schemas SchemaFunc, endings []Ending, all recordsByStack) targetIndex {
	index := targetIndex{}
	ends := map[record.Ref]bool{}
	for i := range endings {
		e := &endings[i]
		ends[e.Record.Ref()] = true
		if schema, isKnown := schemas(e.Record.Type); isKnown {
			index.add(newTarget(e, schema))
		}
	}
	own := endings[0].Record.Stack
	for stack, records := range all {
		stays := func(r *record.Record) bool {
			isEnding := stack == own && ends[r.Ref()]
			return stack.Scope == own.Scope && !isEnding && !r.DeleteBegun()
		}
		for _, r := range lists.Where(records, stays) {
			for _, t := range index.lookUp(value.Of(r.Physical), value.OfMap(r.Output)) {
				if schema, isKnown := schemas(r.Type); isKnown {
					t.yieldTo(r, schema)
				}
			}
		}
	}
	return index
}

func (index targetIndex) add(t *target) {
	for _, id := range t.ids {
		if parts := strings.FieldsFunc(id.text, endsWord); len(parts) > 0 {
			last := parts[len(parts)-1]
			index[last] = append(index[last], t)
		}
	}
}

func endsWord(c rune) bool { return !isNameCharacter(c) }

// candidatesIn returns the targets that a record may refer to.
func (index targetIndex) candidatesIn(r *record.Record) []*target {
	values := lists.Map(paramsOf(r), value.OfMap)
	if r.Contents != nil {
		values = append(values, lists.Map(r.Contents.Uses, func(id string) value.Value { return value.Of(id) })...)
	}
	return index.lookUp(values...)
}

func (index targetIndex) lookUp(values ...value.Value) (found []*target) {
	for _, text := range Scalars(value.ListOf(values...)) {
		for word := range strings.FieldsFuncSeq(unescaped(text), endsWord) {
			found = append(found, index[word]...)
		}
	}
	return lists.Unique(found)
}

// A matcher searches one resource's properties for a target.
type matcher struct {
	target *target
	schema *resource.Schema // of the resource
	scope  resource.Scope   // likewise
}

// findIn returns the path of the first reference in params, or "".
func (m matcher) findIn(params value.Map) value.Path {
	for _, name := range params.Keys() {
		if found := m.findAt(value.Path("").Child(name), params[name]); found != "" {
			return found
		}
	}
	return ""
}

// findAt returns the path of the first reference in the value at a path, or "".
func (m matcher) findAt(at value.Path, v value.Value) (found value.Path) {
	isPermission := m.schema.PermitsCaller != ""
	isOwnName := at.Top() == nameParam(m.schema)
	if isPermission || isOwnName || m.schema.Derived[at.Top()] != nil {
		return ""
	}
	labels := map[value.Path]string{} // A container's variable is {Name: TABLE, Value: orders}.
	v.Walk(at, func(path value.Path, part value.Value) bool {
		if found != "" || onlyMentions(path) {
			return false
		}
		if name, _ := part.Get("Name").Str(); name != "" {
			labels[path.Child("Value")] = name
		}
		if text, _ := part.Str(); text != "" && m.isIn(text, propertyOf(path)+" "+labels[path]) {
			found = path
		}
		return true
	})
	return found
}

// propertyOf returns the last name in a path, with the one before it if the last says too little, as in Table.Name.
func propertyOf(path value.Path) string {
	steps := lists.Without(lists.Map(path.Steps(), func(step value.Step) string { return step.Name }), "")
	last := max(len(steps)-1, 0)
	if last > 0 && slices.Contains([]string{"Name", "Id", "Value"}, steps[last]) {
		last--
	}
	return strings.Join(steps[last:], ".")
}

// mentionOnly has the endings of the names of properties that work without the objects that they name: descriptions,
// tags, policies, metrics, event patterns and dashboards.
var mentionOnly = []string{
	"Description", "Comment", "Tags", "TagSpecifications", "Statement", "PolicyDocument", "PolicyText", "Dimensions", "Metrics",
	"MetricName", "MetricTransformations", "EventPattern", "FilterPattern", "FilterCriteria", "FilterPolicy", "DashboardBody",
}

func onlyMentions(path value.Path) bool {
	return slices.ContainsFunc(path.Steps(), func(step value.Step) bool { return hasAnySuffix(step.Name, mentionOnly...) })
}

// isIn reports whether a string refers to the target. label has the names of the string's property.
func (m matcher) isIn(text, label string) bool {
	t := m.target
	isPolicy := strings.Contains(text, `"Statement"`) && strings.Contains(text, `"Effect"`)
	if isPolicy {
		return false
	}
	own := t.Record.Stack.Scope
	isNear := m.scope.Account == own.Account && (t.isGlobal || m.scope.Region == own.Region)
	text = unescaped(text)
	return slices.ContainsFunc(t.ids, func(id identifier) bool {
		if id.text == "" || (!isNear && !isAddress(id.text)) {
			return false
		}
		return occurs(text, id.text, func(o occurrence) bool { return o.isWhole() && t.isMeantBy(o, id, label) })
	})
}

// isAddress reports whether an identifier means the same object in every account and Region.
func isAddress(text string) bool { return isARN(text) || strings.Contains(text, ".amazonaws.") }

// isMeantBy reports whether a whole occurrence of an identifier means the target, and not something else by chance.
func (t *target) isMeantBy(o occurrence, id identifier, label string) bool {
	prefix := o.before[strings.LastIndexAny(o.before, wordSeparators)+1:]
	if id.isName {
		isInOtherARN := isARN(prefix) && t.hasARN // The target's own ARN is another identifier.
		isInURL := strings.Contains(prefix, "://")
		namesService := strings.Contains(prefix+o.after, strings.ToLower(Service(t.Record.Type)))
		isLongerPath := strings.Contains(id.text, "/") && strings.HasPrefix(o.after, "/")
		switch {
		case isInOtherARN, isLongerPath, strings.HasPrefix(prefix, "/"):
			return false
		case isInURL: // such as s3://orders/key
			return namesService
		}
	}
	if !id.needsNoun {
		return true
	}
	// In a JSON string or a command line, the key or the flag comes just before its value.
	const longestKey = 24
	key := o.before[max(len(o.before)-longestKey, 0):]
	return !o.isByChance(t.hasARN) && strings.Contains(strings.ToLower(label+" "+key), t.noun)
}
