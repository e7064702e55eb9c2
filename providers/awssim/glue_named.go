package awssim

import (
	"path"
	"strings"

	"reclaim/providers/awssim/models"
)

// glueObject is a kind of Glue object that has only a name, and keeps what it was sent.
type glueObject struct {
	noun    string // of its type and its operations
	input   string // the member that holds its definition, or "" for the request itself
	created string // the member that says when it was created
}

var (
	glueConnections = glueObject{noun: "Connection", input: "ConnectionInput", created: "CreationTime"}
	glueSecurity    = glueObject{noun: "SecurityConfiguration", created: "CreatedTimeStamp"}
	glueWorkflows   = glueObject{noun: "Workflow", created: "CreatedOn"}
)

func namedGlueOperations() []operation {
	name := []string{"Name", "ConnectionName", "ResourceArn"}
	tag := on((*Server).taggedInGlue, func(_ *Server, c *call, r *Resource) (any, *failure) {
		retag(r, asObject(c.params["TagsToAdd"]), texts(c.params["TagsToRemove"]))
		return map[string]any{}, nil
	})
	getTags := on((*Server).taggedInGlue, func(_ *Server, _ *call, r *Resource) (any, *failure) {
		return map[string]any{"Tags": tagsOf(r)}, nil
	})
	all := []operation{
		{"UpdateConnection", name, on(glueConnections.find, glueConnections.update)},
		{"UpdateWorkflow", name, on(glueWorkflows.find, glueWorkflows.update)},
		{"GetTags", name, getTags},
		{"TagResource", name, tag},
		{"UntagResource", name, tag},
	}
	for _, k := range []glueObject{glueConnections, glueSecurity, glueWorkflows} {
		all = append(all,
			operation{"Create" + k.noun, name, k.create},
			operation{"Get" + k.noun, name, on(k.find, k.get)},
			operation{"Delete" + k.noun, name, on(k.find, (*Server).deleteResourceNow)},
		)
	}
	return all
}

func (s *Server) taggedInGlue(c *call) (*Resource, *failure) {
	if strings.Contains(c.str("ResourceArn"), ":connection/") {
		return glueConnections.find(s, c)
	}
	return glueWorkflows.find(s, c)
}

func (k glueObject) find(s *Server, c *call) (*Resource, *failure) {
	name := orText(c.params["Name"], orText(c.params["ConnectionName"], path.Base(c.str("ResourceArn"))))
	r := s.resource(c, "AWS::Glue::"+k.noun, name)
	if r == nil || !c.finds(r.Birth) {
		return nil, missingEntity("%s %s not found.", k.noun, name)
	}
	return r, nil
}

// definition returns the part of a request that describes the object.
func (k glueObject) definition(c *call) map[string]any {
	if k.input != "" {
		return asObject(c.params[k.input])
	}
	return omit(c.params, "Tags")
}

func (k glueObject) create(s *Server, c *call) (any, *failure) {
	name := models.Text(k.definition(c), "Name")
	if name == "" {
		return nil, invalid(c.service, "%s name cannot be null", k.noun)
	}
	r, isNew := s.store(c, "AWS::Glue::"+k.noun, name, k.definition(c))
	if !isNew {
		return nil, reject("AlreadyExistsException", "%s already exists.", k.noun)
	}
	retag(r, asObject(c.params["Tags"]), nil)
	return map[string]any{}, nil
}

// update replaces the whole definition.
func (k glueObject) update(_ *Server, c *call, r *Resource) (any, *failure) {
	r.Parts = k.definition(c)
	return map[string]any{}, nil
}

func (k glueObject) get(_ *Server, c *call, r *Resource) (any, *failure) {
	shown := merged(r.Parts, map[string]any{k.created: seconds(r.CreatedAt)})
	if k == glueConnections {
		shown = showConnection(c, shown)
	}
	return map[string]any{k.noun: shown}, nil
}

// showConnection leaves out the members that only a request has. It hides the password on request.
func showConnection(c *call, connection map[string]any) map[string]any {
	connection = omit(connection, "ValidateCredentials", "ValidateForComputeEnvironments")
	if isTrue(c.boolean("HidePassword")) {
		connection["ConnectionProperties"] = omit(asObject(connection["ConnectionProperties"]), "PASSWORD")
	}
	if sent := asObject(connection["AuthenticationConfiguration"]); sent != nil {
		shown := omit(sent, "BasicAuthenticationCredentials", "CustomAuthenticationCredentials")
		if oauth := asObject(sent["OAuth2Properties"]); oauth != nil {
			shown["OAuth2Properties"] = omit(oauth, "AuthorizationCodeProperties", "OAuth2Credentials")
		}
		connection["AuthenticationConfiguration"] = shown
	}
	return connection
}

// omit returns a copy without some members.
func omit(m map[string]any, names ...string) map[string]any {
	out := merged(m, nil)
	for _, name := range names {
		delete(out, name)
	}
	return out
}
