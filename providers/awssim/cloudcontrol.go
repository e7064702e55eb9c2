package awssim

import (
	"strings"

	jsonpatch "github.com/evanphx/json-patch/v5"

	"reclaim/providers/aws/registry"
	"reclaim/providers/awssim/models"
)

// Shapes of Cloud Control's model.
var (
	typeNameShape    = newShape(10, 196, `[A-Za-z0-9]{2,64}::[A-Za-z0-9]{2,64}::[A-Za-z0-9]{2,64}`)
	identifierShape  = newShape(1, 1024, `.+`)
	clientTokenShape = newShape(1, 128, `[-A-Za-z0-9+/=]+`)
	jsonShape        = newShape(1, 262144, `[\s\S]*`)
)

func cloudControlOperations() []operation {
	object := []string{"Identifier", "TypeName"}
	return []operation{
		{"CreateResource", object, (*Server).createResource},
		{"GetResource", object, (*Server).getResource},
		{"UpdateResource", object, (*Server).updateResource},
		{"DeleteResource", object, (*Server).deleteResource},
		{"ListResources", object, (*Server).listResources},
		{"GetResourceRequestStatus", []string{"RequestToken"}, on((*Server).request, (*Server).getResourceRequestStatus)},
		{"ListResourceRequests", nil, (*Server).listResourceRequests},
		{"CancelResourceRequest", []string{"RequestToken"}, on((*Server).request, (*Server).cancelResourceRequest)},
	}
}

// typeWithHandler reads TypeName, and refuses a type without the handler that the operation needs.
func (s *Server) typeWithHandler(c *call, handler string) (*registry.Type, *failure) {
	name := c.need("TypeName", typeNameShape)
	if f := c.violations(); f != nil {
		return nil, f
	}
	t := typeOf(name)
	if t == nil {
		return nil, reject("TypeNotFoundException", "The type '%s' cannot be found.", name)
	}
	if _, ok := t.Handlers[handler]; !ok {
		return nil, reject("UnsupportedActionException", "Resource type %s does not support %s action", name, strings.ToUpper(handler))
	}
	return t, s.refuseProxyTargetRead(name, handler)
}

func (s *Server) createResource(c *call) (any, *failure) {
	state := c.need("DesiredState", jsonShape)
	t, f := s.typeWithHandler(c, "create")
	if f != nil {
		return nil, f
	}
	if known, f := s.replay(c, "CREATE"); known != nil || f != nil {
		return known, f
	}
	model, err := models.Decode(state)
	if err != nil {
		return nil, validation("DesiredState is not a JSON object: %v", err)
	}
	if assigned := models.Changed(t.ReadOnly, nil, model); len(assigned) > 0 {
		return nil, validation("Invalid request: readOnlyProperties [%s] cannot be specified", strings.Join(assigned, ", "))
	}
	if wrong := models.Check(t, model); len(wrong) > 0 {
		return nil, invalidModel(wrong)
	}
	return s.accept(c, &ResourceRequest{Type: t.Name, Operation: "CREATE", Model: model}), nil
}

func invalidModel(wrong []string) *failure {
	return validation("Model validation failed (%s)", strings.Join(wrong, "\n"))
}

// hasProperties reports whether an object has all the wanted values.
func hasProperties(r *Resource, want map[string]any) bool {
	for key := range want {
		if models.Text(r.Model, key) != models.Text(want, key) {
			return false
		}
	}
	return true
}

// addressed finds the object that a request names. Reads miss a new one during a lag.
func (s *Server) addressed(c *call, t *registry.Type, id string) (*Resource, *failure) {
	var r *Resource
	if strings.HasPrefix(id, "{") { // an identifier may be written as JSON, by its properties
		want, err := models.Decode(id)
		if err != nil {
			return nil, reject("InvalidRequestException", "Identifier %s is not valid JSON", id)
		}
		r = find(s.resources(c, t.Name), func(r *Resource) bool { return hasProperties(r, want) })
	} else {
		if want := len(t.Identifier); want > 1 && len(strings.Split(id, "|")) < want {
			return nil, validation("Identifier %s is not valid for identifier [/properties/%s]", id, strings.Join(t.Identifier, ", /properties/"))
		}
		r = s.resource(c, t.Name, id)
	}
	if r == nil {
		r = find(s.builtIn(c, t.Name), func(r *Resource) bool { return r.ID == id })
		if r != nil && c.changes {
			return nil, reject("InvalidRequestException", "%s belongs to AWS, and the simulated cloud lets nobody change it", id)
		}
	}
	if r == nil || !c.finds(r.Birth) {
		return nil, noResource("Resource of type '%s' with identifier '%s' was not found.", t.Name, id)
	}
	if r.Refusal != nil {
		return nil, r.Refusal
	}
	return r, nil
}

type resourceDescription struct{ Identifier, Properties string }

func (s *Server) getResource(c *call) (any, *failure) {
	id := c.need("Identifier", identifierShape)
	t, f := s.typeWithHandler(c, "read")
	if f != nil {
		return nil, f
	}
	if s.overRestAPILimit(c, t.Name, 1) {
		return nil, reject("ThrottlingException", tooManyRequests)
	}
	r, f := s.addressed(c, t, id)
	if f != nil {
		return nil, f
	}
	r = asAddressed(r, id)
	return struct {
		TypeName            string
		ResourceDescription resourceDescription
	}{t.Name, resourceDescription{r.ID, string(mustJSON(s.shown(c, t, r)))}}, nil
}

// updateResource patches the result of a read and validates the whole. Most write-only values are lost unless the patch repeats them.
func (s *Server) updateResource(c *call) (any, *failure) {
	id := c.need("Identifier", identifierShape)
	document := c.need("PatchDocument", jsonShape)
	t, f := s.typeWithHandler(c, "update")
	if f != nil {
		return nil, f
	}
	if known, f := s.replay(c, "UPDATE"); known != nil || f != nil {
		return known, f
	}
	r, f := s.addressed(c, t, id)
	if f != nil {
		return nil, f
	}
	before := s.shown(c, t, r)
	after, f := applyPatch(before, document)
	if f != nil {
		return nil, f
	}
	if changed := models.Changed(t.ReadOnly, before, after); len(changed) > 0 {
		return nil, validation("Invalid patch update: readOnlyProperties [%s] cannot be updated", strings.Join(changed, ", "))
	}
	if changed := models.Changed(t.CreateOnly, before, after); len(changed) > 0 {
		return nil, reject("NotUpdatableException", "Invalid patch update: createOnlyProperties [%s] cannot be updated",
			strings.Join(changed, ", "))
	}
	if wrong := models.Check(t, after); len(wrong) > 0 {
		return nil, invalidModel(wrong)
	}
	if f := s.busy(c, t.Name, r.ID); f != nil {
		return nil, f
	}
	return s.accept(c, &ResourceRequest{Type: t.Name, Operation: "UPDATE", Identifier: r.ID, Model: after}), nil
}

// applyPatch applies a patch document (RFC 6902), atomically.
func applyPatch(model map[string]any, document string) (map[string]any, *failure) {
	patch, err := jsonpatch.DecodePatch([]byte(document))
	if err != nil {
		return nil, validation("The patch document is not valid: %v", err)
	}
	out, err := patch.Apply(mustJSON(model))
	if err != nil {
		return nil, validation("Invalid patch update: %v", err)
	}
	after, err := models.Decode(string(out))
	if err != nil {
		return nil, validation("Invalid patch update: %v", err)
	}
	return after, nil
}

// deleteResource accepts a request for a missing object, which then fails with NotFound.
func (s *Server) deleteResource(c *call) (any, *failure) {
	id := c.need("Identifier", identifierShape)
	t, f := s.typeWithHandler(c, "delete")
	if f != nil {
		return nil, f
	}
	if known, f := s.replay(c, "DELETE"); known != nil || f != nil {
		return known, f
	}
	switch r, f := s.addressed(c, t, id); {
	case f == nil:
		id = r.ID
	case f.Code != "ResourceNotFoundException":
		return nil, f
	}
	if f := s.busy(c, t.Name, id); f != nil {
		return nil, f
	}
	return s.accept(c, &ResourceRequest{Type: t.Name, Operation: "DELETE", Identifier: id}), nil
}

// liesWithin reports whether an object belongs to the parents that a list names. The object may name each by name or by ARN.
func liesWithin(r *Resource, parents []string, within map[string]any) bool {
	for _, parent := range parents {
		own := models.Text(r.Model, parent)
		wanted := models.Text(within, parent)
		same := own == wanted || strings.HasSuffix(own, ":"+wanted)
		if own != "" && !same {
			return false
		}
	}
	return true
}

// listResources returns little more than identifiers, in its own order.
func (s *Server) listResources(c *call) (any, *failure) {
	token := c.opt("NextToken", shape{})
	limit := c.integer("MaxResults", 100, 1, 100)
	state := c.opt("ResourceModel", jsonShape)
	t, f := s.typeWithHandler(c, "list")
	if f != nil {
		return nil, f
	}
	var within map[string]any
	if state != nil {
		var err error
		within, err = models.Decode(*state)
		if err != nil {
			return nil, validation("ResourceModel is not a JSON object: %v", err)
		}
	}
	parents := t.Handlers["list"].Parents
	for _, parent := range parents {
		if models.Text(within, parent) == "" {
			return nil, reject("InvalidRequestException",
				"Missing or invalid ResourceModel property in %s list handler request input. Required property: [#: required key "+
					"[%s] not found]", t.Name, parent)
		}
	}
	all := append(s.resources(c, t.Name), s.builtIn(c, t.Name)...)
	found := filter(all, func(r *Resource) bool {
		return c.sees(r.Birth) && liesWithin(r, parents, within)
	})
	found, next, ok := page(found, func(r *Resource) string { return r.ID }, orEmpty(token), limit)
	if !ok {
		return nil, reject("InvalidRequestException", "NextToken is not valid")
	}
	out := struct {
		TypeName             string
		ResourceDescriptions []resourceDescription
		NextToken            string `json:",omitempty"`
	}{t.Name, []resourceDescription{}, next}
	for _, r := range found {
		described := resourceDescription{Identifier: r.ID, Properties: string(mustJSON(identifying(t, r)))}
		out.ResourceDescriptions = append(out.ResourceDescriptions, described)
	}
	return out, nil
}

// identifying returns the part of a model that lists and create events contain.
func identifying(t *registry.Type, r *Resource) map[string]any {
	out := map[string]any{}
	for _, path := range t.Identifier {
		name, _, _ := strings.Cut(path, "/")
		out[name] = r.Model[name]
	}
	return out
}
