package diff

import "reclaim/engine/model/resource"

// param returns the schema of the i-th param. If the param is part of a case-insensitive key, the result compares
// case-insensitively.
func param(s *resource.Schema, i int) *resource.Field {
	f := &s.Params[i]
	if s.FoldKey && f.Mode == resource.KeyParam && f.Equal == resource.Exact {
		c := *f
		c.Equal = resource.FoldCase
		return &c
	}
	return f
}

// elem describes the items of a list or the values of a map. Items inherit the list's equivalence.
func elem(f *resource.Field) *resource.Field {
	if f.Elem == nil && f.Loose {
		return loose
	}
	if f.Elem == nil {
		return &resource.Field{Type: resource.TString, Equal: itemEqual(f.Equal)}
	}
	if f.Elem.Equal != resource.Exact || itemEqual(f.Equal) == resource.Exact {
		return f.Elem
	}
	e := *f.Elem
	e.Equal = f.Equal
	return &e
}

func itemEqual(e resource.Equivalence) resource.Equivalence {
	if e == resource.FoldCase || e == resource.ARNStar {
		return e
	}
	return resource.Exact
}

// free describes a field outside the schema, which is compared literally.
var free = &resource.Field{}

// loose describes an undocumented member of a Loose field.
var loose = &resource.Field{Loose: true}

func member(f *resource.Field, key string) *resource.Field {
	if f.Type == resource.TMap {
		return elem(f)
	}
	if m := f.Lookup(key); m != nil {
		return m
	}
	if f.Loose {
		return loose
	}
	return free
}

// inheritEmpty passes EmptyIsNil on to an object's members.
func inheritEmpty(parent, f *resource.Field) *resource.Field {
	if parent.Equal != resource.EmptyIsNil || f.Equal != resource.Exact {
		return f
	}
	c := *f
	c.Equal = resource.EmptyIsNil
	return &c
}

// isDocument reports whether a field is free-form JSON, or lies inside such a field.
func isDocument(f *resource.Field) bool { return f.Type == resource.TJSON || f.Type == "" }

// isSharedSet reports whether a param is a list that others may add to, and whose items have no key. f may be nil.
func isSharedSet(f *resource.Field) bool {
	if f == nil {
		return false
	}
	isUnkeyedList := f.Type == resource.TList && f.ItemKey == ""
	return f.Shared && isUnkeyedList
}
