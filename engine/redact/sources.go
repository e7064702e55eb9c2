package redact

import (
	"strings"

	"reclaim/engine/diff"
	"reclaim/engine/input/cfn"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
)

// addAnswers registers the results of a template's lookups, and returns the values of SSM parameters.
func (m *Mask) addAnswers(answers []resource.Answered) (fromSSM []string) {
	for _, a := range answers {
		m.AddAnswer(a)
		if a.Kind == resource.LookupParameter {
			fromSSM = append(fromSSM, state.Scalars(a.Value)...)
		}
	}
	return fromSSM
}

// AddAnswer registers the result of a lookup. The repository does not show an SSM parameter or an imported value.
func (m *Mask) AddAnswer(a resource.Answered) {
	switch {
	case m == nil:
	case a.Kind == resource.LookupParameter, a.IsFromStack():
		m.Suspect(state.Scalars(a.Value)...)
	case a.Kind == resource.LookupZones, a.Kind == resource.LookupNestedID:
		m.public.addValue(a.Value)
	}
}

// AddRecord makes a resource's physical ID and attributes public. That excludes a handler's attributes, and an
// attribute that repeats a property, such as the Value of an SSM parameter.
func (m *Mask) AddRecord(r *record.Record) {
	if m == nil {
		return
	}
	m.public.add(r.ID, r.Physical)
	for name, attribute := range r.Output {
		if r.Custom != nil || value.OfMap(r.Params).At(value.Path(name)).IsSet() {
			m.Suspect(state.Scalars(attribute)...)
		} else {
			m.public.addValue(attribute)
		}
	}
}

// AddCloudFormationStack makes the physical IDs and tags of a stack in CloudFormation public. Nothing says where the
// values of its parameters came from, so they are not public.
func (m *Mask) AddCloudFormationStack(s *cfn.Stack) {
	if m == nil {
		return
	}
	m.public.add(s.ID)
	for id, r := range s.Resources {
		m.public.add(id, r.Physical)
		m.addType(r.Type)
	}
	for key, text := range s.Tags {
		m.public.add(key, text)
	}
	for name, text := range s.Parameters {
		m.Suspect(text, s.Resolved[name])
	}
}

// addPlan registers what a plan says about itself.
func (m *Mask) addPlan(p *plan.Plan) {
	m.addName(p.Stack)
	m.addParameters(p)
	m.addAnswers(p.Basis.Answers)
	if p.Disclosure != nil {
		m.public.add(p.Disclosure.Words...)
		m.public.withhold(p.Disclosure.Withheld...)
	}
}

func (m *Mask) addName(stack record.StackID) {
	m.public.add(stack.String())
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, name := range []string{stack.Name, stack.Scope.String()} {
		if name != "" && m.names[name] == nil {
			m.names[name] = newNeedle(name, name)
		}
	}
}

// addType makes the enums and defaults of a type public. It returns the type's properties as the members of one field.
func (m *Mask) addType(typ string) *resource.Field {
	if m.schemas == nil {
		return nil
	}
	stored, _ := m.types.Load(typ)
	if properties, isAdded := stored.(*resource.Field); isAdded {
		return properties
	}
	schema, known := m.schemas(typ)
	if !known {
		return nil
	}
	properties := &resource.Field{Type: resource.TObject, Fields: schema.Params}
	m.addEnums(properties, map[*resource.Field]bool{})
	m.types.Store(typ, properties)
	return properties
}

// addEnums implements addType. seen prevents endless recursion in a type that contains itself.
func (m *Mask) addEnums(f *resource.Field, seen map[*resource.Field]bool) {
	if f == nil || seen[f] {
		return
	}
	seen[f] = true
	m.public.add(f.Enum...)
	m.public.addValue(f.Default)
	m.addEnums(f.Elem, seen)
	for i := range f.Fields {
		m.addEnums(&f.Fields[i], seen)
	}
}

// addProperties makes public what the schema says about a resource's properties.
func (m *Mask) addProperties(typ string, properties value.Map) {
	m.addNumbers(m.addType(typ), value.OfMap(properties))
}

// addFields is addProperties for the result of a comparison.
func (m *Mask) addFields(typ string, fields []diff.Field) {
	properties := m.addType(typ)
	for _, f := range fields {
		schema := properties
		for _, step := range f.Path.Steps() {
			schema = memberOf(schema, step.Name)
		}
		m.addNumbers(schema, f.Observed)
		m.addNumbers(schema, f.Recorded)
		m.addNumbers(schema, f.Desired)
	}
}

// addNumbers makes the values of numeric properties public, because some services return a number as a string.
func (m *Mask) addNumbers(f *resource.Field, v value.Value) {
	if f == nil {
		return
	}
	isNumeric := f.Type == resource.TInt || f.Type == resource.TNumber
	if isNumeric && v.Kind() == value.String && strings.Trim(v.Reveal(), "-.0123456789") == "" {
		m.public.addValue(v)
	}
	for _, item := range v.Items() {
		m.addNumbers(f.Elem, item)
	}
	for name, member := range v.Fields() {
		m.addNumbers(memberOf(f, name), member)
	}
}

// memberOf returns the schema of a member or a list item, or nil. f may be nil.
func memberOf(f *resource.Field, name string) *resource.Field {
	if f == nil {
		return nil
	}
	if member := f.Lookup(name); member != nil {
		return member
	}
	return f.Elem
}
