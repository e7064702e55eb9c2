// Package registry describes the types of the CloudFormation registry: their properties, identifiers and handlers.
//
// It makes no calls and imports neither the engine nor a provider, so the simulator can use the same facts.
//
// facts.zip has the schemas of AWS's public registry without descriptions. They come from the copy in
// github.com/pulumi/pulumi-aws-native (Apache License 2.0) of August 2026. `make facts FOLDER=…` rebuilds it.
// Newer types, properties, attributes and permissions come from cfn-lint 1.65.0, by `make newer-facts`.
package registry

import "encoding/json"

// Type is what the registry says of one type. Paths are names joined by "/", with "*" for an item of a list or a value of a
// map: "Rules/*/Id".
type Type struct {
	Name       string
	Identifier []string   // the parts of the primary identifier, in the order in which "|" joins them
	Also       [][]string // other sets of properties that identify an object
	Root       Property   // the type's properties, as one object

	ReadOnly, WriteOnly, CreateOnly []string
	MaybeCreateOnly                 []string // some changes of these need a new object; the service says which
	DeleteFirst                     bool     // a replacement deletes before it creates

	Tags     Tagging
	Handlers map[string]Handler // by "create", "read", "update", "delete", "list"; one that is missing cannot be called
}

// Managed reports whether Cloud Control can create, read and delete the type. Some types work only in CloudFormation.
func (t *Type) Managed() bool {
	for _, name := range []string{"create", "read", "delete"} {
		if _, ok := t.Handlers[name]; !ok {
			return false
		}
	}
	return true
}

// Tagging says where a type has its tags.
type Tagging struct {
	Property          string // "" for a type without tags
	OnCreate, Updates bool   // may be set by the create, may be changed afterwards
}

// Handler is one operation of a type.
type Handler struct {
	Permissions []string // IAM actions that the caller needs
	Minutes     int      // how long it may take; 0 where the registry does not say
	Parents     []string // of "list": the properties that name the parent
}

// Kind is a set of the JSON types that a property may have.
type Kind uint8

// JSON types.
const (
	String Kind = 1 << iota
	Integer
	Number
	Boolean
	List
	Object
)

// Property is one property, or an item of one.
type Property struct {
	Kind     Kind                 // 0: the registry does not say
	Fields   map[string]*Property // of an object with fixed names
	Required []string             // of Fields
	Elem     *Property            // item of a list or value of a map; nil if unspecified
	Any      []*Property          // alternatives; the property is one of them, or has the fields of several

	Unordered bool // the order of the list does not count
	Unique    bool // the list has no duplicates

	Enum     []string
	Pattern  string   // ECMA 262
	Min, Max *float64 // of a number, the length of a text, the items of a list
	Default  json.RawMessage
}

// Field returns the nested property at a path, or nil if there is none.
func (p *Property) Field(path ...string) *Property {
	for _, name := range path {
		switch {
		case p == nil:
			return nil
		case name == "*":
			p = p.Elem
		default:
			p = p.Fields[name]
		}
	}
	return p
}
