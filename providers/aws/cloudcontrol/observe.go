package cloudcontrol

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/aws/registry"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// observe converts a read to an observation. It changes nothing except to separate the ownership tags.
func observe(s *resource.Schema, identifier string, properties []byte, served time.Time) (*resource.Observation, error) {
	doc, err := value.ParseJSON(properties)
	if err != nil || doc.Kind() != value.Object {
		return nil, session.Invalid("GetResource", "the properties are not a JSON object")
	}
	key, err := parseIdentifier(s, identifier, doc.Fields())
	if err != nil {
		return nil, session.Invalid("GetResource", err.Error())
	}
	o := &resource.Observation{
		Key:      key,
		Params:   value.Map{},
		Output:   value.Map{},
		Gaps:     map[value.Path]resource.Gap{},
		ServedAt: served,
		Ready:    true,
		Sources:  map[string]string{"object": "GetResource", "tags": "GetResource"},
	}
	for _, out := range s.Outputs {
		if v := native.Get(doc.Fields(), out.Name); wire.Set(v) {
			o.Output[out.Name] = conceal(s, out.Name, v)
		}
	}
	for i := range s.Params {
		f := &s.Params[i]
		if v := doc.Get(f.Name); wire.Set(v) {
			o.Params[f.Name] = v
		} else if f.WriteOnly {
			o.Gaps[value.Path("").Child(f.Name)] = resource.Gap{Kind: resource.GapWriteOnly}
		}
	}
	o.Unlisted = unlistedIn(s, doc.Fields())
	address(s, o, identifier)
	if attribute := quirks[s.Type].uniqueID; attribute != "" {
		o.Identity.UniqueID = o.Output.Text(attribute)
	}
	o.Deleting = isDeleting(s, o.Output)
	splitTags(s, o)
	return o, nil
}

// unlistedIn returns the members of a read that the registry's schema lacks.
func unlistedIn(s *resource.Schema, read value.Map) value.Map {
	facts, ok := registry.Lookup(s.Type)
	if !ok {
		return nil
	}
	return read.Without(slices.Collect(maps.Keys(facts.Root.Fields))...)
}

// isDeleting reports whether the object's own status shows a running delete.
func isDeleting(s *resource.Schema, output value.Map) bool {
	return hasStatus(s, output, "DELETING", "DELETE_IN_PROGRESS")
}

// hasStatus reports whether the object's own status, such as Status or DBInstanceStatus, is one of these. The status of a
// feature, such as ReplicationStatus, does not count.
func hasStatus(s *resource.Schema, output value.Map, statuses ...string) bool {
	kind := s.Type[strings.LastIndexByte(s.Type, ':')+1:]
	return slices.ContainsFunc([]string{"Status", "State", "State.Name", kind + "Status", kind + "State"}, func(name string) bool {
		return slices.Contains(statuses, strings.ToUpper(output.Text(name)))
	})
}

// address fills in values from the identifier, because a read may omit them.
func address(s *resource.Schema, o *resource.Observation, identifier string) {
	for name, text := range o.Key {
		if s.Param(name) != nil && !wire.Set(o.Params[name]) {
			o.Params[name] = value.Of(text)
		}
	}
	maps.Copy(o.Output, keyOutputs(s, o.Key, identifier))
	o.Identity = identityOf(s, o.Key, o.Params)
}

// keyOutputs returns the outputs that follow from the identifier: the key's parts and Ref.
func keyOutputs(s *resource.Schema, key resource.Key, identifier string) value.Map {
	out := value.Map{}
	for name, text := range key {
		out[name] = value.Of(text)
	}
	if s.Ref == wholeKey {
		out[wholeKey] = value.Of(identifier)
	}
	return out
}

// splitTags separates ownership tags, ours and other tools'. The remaining tags keep members such as PropagateAtLaunch.
func splitTags(s *resource.Schema, o *resource.Observation) {
	o.Owner = resource.Tags{}
	param := cmp.Or(s.TagParam, "Tags")
	switch tags := o.Params[param]; tags.Kind() {
	case value.Object:
		own := value.Map{}
		for name, v := range tags.Fields() {
			if resource.IsMark(name) {
				o.Owner[name] = v.Reveal()
			} else {
				own[name] = v
			}
		}
		o.Params[param] = value.OfMap(own)
	case value.List:
		o.Params[param] = value.ListOf(slices.DeleteFunc(slices.Clone(tags.Items()), func(tag value.Value) bool {
			name := tag.Fields().Text("Key")
			if resource.IsMark(name) {
				o.Owner[name] = tag.Fields().Text("Value")
			}
			if isReserved(name) {
				o.ReservedTags = append(o.ReservedTags, tag)
			}
			return resource.IsMark(name)
		})...)
	}
}

// isReserved reports whether only AWS can set or remove a tag.
func isReserved(tag string) bool { return strings.HasPrefix(tag, "aws:") }

// conceal marks an output that is a secret by its name, or repeats a secret param.
func conceal(s *resource.Schema, name string, v value.Value) value.Value {
	f := s.Param(name)
	repeatsSecret := f != nil && f.Sensitive
	lastName := name[strings.LastIndexByte(name, '.')+1:]
	if repeatsSecret || secret(lastName, resource.TString) {
		return v.AsSensitive()
	}
	return v
}
