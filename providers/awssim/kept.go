package awssim

// Some services give back what they were given, and little else. Their objects are kept as they were sent, in Resource.Parts.

// store makes such an object; false where there is one of that ID.
func (s *Server) store(c *call, typeName, id string, sent map[string]any) (*Resource, bool) {
	if known := s.resource(c, typeName, id); known != nil {
		return known, false
	}
	r := &Resource{Birth: c.born(), Account: c.account, Region: c.regionOf(typeName), Type: typeName, ID: id, Model: properties{}, Parts: sent}
	s.state.Resources = append(s.state.Resources, r)
	return r, true
}

// merged is a copy with some members replaced: the log holds what was sent, and never changes.
func merged(old, with map[string]any) properties {
	out := properties{}
	for _, m := range []map[string]any{old, with} {
		for k, v := range m {
			out[k] = v
		}
	}
	return out
}
