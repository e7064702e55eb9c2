package awssim

// Some services mostly return what they were sent. Their objects are stored verbatim in Resource.Parts.

// store creates such an object. It reports false if the ID exists.
func (s *Server) store(c *call, typeName, id string, sent map[string]any) (*Resource, bool) {
	if known := s.resource(c, typeName, id); known != nil {
		return known, false
	}
	r := &Resource{Birth: c.born(), Account: c.account, Region: c.regionOf(typeName), Type: typeName, ID: id, Model: properties{}, Parts: sent}
	s.state.Resources = append(s.state.Resources, r)
	return r, true
}

// merged returns a copy with some members replaced, because the log shares the original.
func merged(old, with map[string]any) properties {
	out := properties{}
	for _, m := range []map[string]any{old, with} {
		for k, v := range m {
			out[k] = v
		}
	}
	return out
}
