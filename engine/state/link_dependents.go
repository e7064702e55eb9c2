package state

import (
	"slices"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

// CarriedBy returns the records whose objects prevent a link from being detached (see resource.Schema.Carries). A link
// is a resource that connects two others, such as a gateway attachment. objectOf returns a record's object, or nil if
// the record has none.
func (s *Stack) CarriedBy(cloud resource.Cloud, link *record.Record, objectOf func(*record.Record) *resource.Observation) []record.Ref {
	p, known := cloud.Provider(link.Type)
	if !known || p.Schema().Carries == nil || objectOf(link) == nil {
		return nil
	}
	records := s.Records()
	paramsOf := func(id string) value.Map {
		i := slices.IndexFunc(records, func(r record.Record) bool { return r.Physical == id })
		if i < 0 {
			return nil
		}
		return SentParams(&records[i])
	}
	var carried []record.Ref
	for i := range records {
		r := &records[i]
		object := objectOf(r)
		if object != nil && p.Schema().Carries(SentParams(link), r.Type, object, paramsOf) {
			carried = append(carried, r.Ref())
		}
	}
	return carried
}

// RecordedObject builds an observation from a record's params and outputs, without reading AWS.
func RecordedObject(r *record.Record) *resource.Observation {
	return &resource.Observation{Params: SentParams(r), Output: r.Output}
}
