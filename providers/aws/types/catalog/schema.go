package catalog

import (
	"slices"
	"strings"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/wire"
)

// defaults sets the values that the service fills in.
func defaults(s *resource.Schema, all map[string]any) {
	for name, v := range all {
		field(s, name).Default = value.Of(v)
	}
}

// documents marks params that contain JSON, as an object or as text.
func documents(s *resource.Schema, names ...string) {
	for _, name := range names {
		f := field(s, name)
		f.Type = resource.TJSON
		f.Fields = nil
		f.Elem = nil
	}
}

// policyOn describes a resource policy that one operation sets and clears on each object of a list.
func policyOn(targets string, serial resource.Serial, operation, doc string) func(*resource.Schema) {
	return func(s *resource.Schema) {
		s.Doc = doc
		s.Create = operation
		s.Delete = operation
		s.Serial = serial
		keyedBy(s, targets)
		mutable(s)
		s.Identity = resource.Upsert
		s.Param(targets).Mode = resource.MemberParam
		s.Param(targets).Set = true
		documents(s, "PolicyDocument")
		s.Param("PolicyDocument").Equal = resource.IAMPolicy
		s.Param("PolicyDocument").UniqueSids = targets == "Topics" // SNS wants that, as IAM does (aws/aws-cdk#30)
		// For a queue's policy, CloudFormation makes up a text for Ref and Id. A topic's rule serves as well.
		s.Aliases = nil
		s.Ref = "Id"
		s.Outputs = []resource.Output{{Name: "Id", Doc: "The last of the targets that it was created with.", OfCreate: true}}
	}
}

// document is a policy as a service returns it, absent for none.
func document(v value.Value) value.Value {
	if wire.Empty(v) {
		return value.Value{}
	}
	return wire.Parsed(v)
}

// field returns the property at a dotted path for editing. It copies the parents, because the registry's schema is shared.
func field(s *resource.Schema, path string) *resource.Field {
	names := strings.Split(path, ".")
	f := s.Param(names[0])
	for _, name := range names[1:] {
		if f.Elem != nil {
			f.Elem = new(*f.Elem)
			f = f.Elem
		}
		f.Fields = slices.Clone(f.Fields)
		f = f.Lookup(name)
	}
	return f
}

// keyedBy makes params the key of a Named type for which CloudFormation makes up an Id. Ref and Id give the last of them.
// If the service returns a real Id, set Key and Ref yourself, as codecommit.go does.
func keyedBy(s *resource.Schema, names ...string) {
	s.Identity = resource.Named
	s.Key = names
	s.Ref = names[len(names)-1]
	s.Parent = nil
	for _, name := range names {
		s.Param(name).Mode = resource.KeyParam
	}
	alias(s, "Id", "")
}

// alias lets an attribute give the value of another, or with "" that of Ref.
func alias(s *resource.Schema, name, of string) {
	s.Outputs = slices.DeleteFunc(s.Outputs, func(o resource.Output) bool { return o.Name == name })
	s.Aliases = append(s.Aliases, resource.Alias{Name: name, Of: of})
}

// refuseMembers takes members out of the object at a dotted path, or out of its items, with the reason that users see.
func refuseMembers(s *resource.Schema, why, path string, names ...string) {
	f := field(s, path)
	if f.Elem != nil {
		f.Elem = new(*f.Elem)
		f = f.Elem
	}
	f.Fields = slices.DeleteFunc(slices.Clone(f.Fields), func(member resource.Field) bool { return slices.Contains(names, member.Name) })
	f.Unsupported = map[string]string{}
	for _, name := range names {
		f.Unsupported[name] = why
	}
	s.Outputs = slices.DeleteFunc(s.Outputs, func(o resource.Output) bool {
		return slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(o.Name+".", path+"."+name+".") })
	})
}

// mutable marks all params but the key as changeable in place. The registry says so only of types that Cloud Control updates.
func mutable(s *resource.Schema) {
	for i := range s.Params {
		if s.Params[i].Mode != resource.KeyParam {
			s.Params[i].Mode = resource.Mutable
		}
	}
}

// refuse takes properties and attributes out of the schema, with the reason that users see.
func refuse(s *resource.Schema, why string, names ...string) {
	for _, name := range names {
		s.Unsupported[name] = why
		s.Params = slices.DeleteFunc(s.Params, func(f resource.Field) bool { return f.Name == name })
		s.Outputs = slices.DeleteFunc(s.Outputs, func(o resource.Output) bool {
			return strings.HasPrefix(o.Name+".", name+".")
		})
	}
}

// textMaps marks properties that the service takes as a map of texts. The registry leaves them open, and templates write true and 1.
func textMaps(s *resource.Schema, paths ...string) {
	for _, path := range paths {
		f := field(s, path)
		f.Type = resource.TMap
		f.Elem = &resource.Field{Type: resource.TString, Loose: true}
	}
}

// writeOnly marks properties that no read returns.
func writeOnly(s *resource.Schema, paths ...string) {
	for _, path := range paths {
		field(s, path).WriteOnly = true
	}
}

// unchecked leaves it to the service to judge the spelling and length of the strings at some paths. The registry is
// stricter there than the service or CloudFormation is.
func unchecked(s *resource.Schema, paths ...string) {
	for _, path := range paths {
		f := field(s, path)
		f.Enum, f.Pattern, f.Min, f.Max = nil, "", nil, nil
	}
}

// staying marks params that keep their value when the template drops them.
func staying(s *resource.Schema, names ...string) {
	for _, name := range names {
		s.Param(name).Stays = true
	}
}

// inPlace marks params as changeable in place; see mutable.
func inPlace(s *resource.Schema, names ...string) {
	for _, name := range names {
		s.Param(name).Mode = resource.Mutable
	}
}
