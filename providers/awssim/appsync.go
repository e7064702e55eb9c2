package awssim

import (
	"encoding/base64"
	"net/http"
	"time"

	"reclaim/providers/awssim/models"
)

const (
	graphType  = "AWS::AppSync::GraphQLApi"
	apiKeyType = "AWS::AppSync::ApiKey"

	schemaTime = 100 * time.Millisecond // until a schema is read
)

var graphRoutes = []lambdaRoute{
	{"GET", "v1/apis/{apiId}", "GetGraphqlApi", http.StatusOK},
	{"POST", "v1/apis/{apiId}/apikeys", "CreateApiKey", http.StatusOK},
	{"GET", "v1/apis/{apiId}/apikeys", "ListApiKeys", http.StatusOK},
	{"POST", "v1/apis/{apiId}/apikeys/{id}", "UpdateApiKey", http.StatusOK},
	{"DELETE", "v1/apis/{apiId}/apikeys/{id}", "DeleteApiKey", http.StatusOK},
	{"POST", "v1/apis/{apiId}/schemacreation", "StartSchemaCreation", http.StatusOK},
	{"GET", "v1/apis/{apiId}/schemacreation", "GetSchemaCreationStatus", http.StatusOK},
	{"GET", "v1/apis/{apiId}/schema", "GetIntrospectionSchema", http.StatusOK},
}

func graphOperations() []operation {
	api := []string{"apiId"}
	return []operation{
		{"GetGraphqlApi", api, (*Server).getGraph},
		{"CreateApiKey", api, (*Server).createAPIKey},
		{"ListApiKeys", api, (*Server).listAPIKeys},
		{"UpdateApiKey", api, (*Server).updateAPIKey},
		{"DeleteApiKey", api, (*Server).deleteAPIKey},
		{"StartSchemaCreation", api, (*Server).startSchema},
		{"GetSchemaCreationStatus", api, (*Server).getSchemaStatus},
		{"GetIntrospectionSchema", api, (*Server).getSchema},
	}
}

func (s *Server) graph(c *call) (*Resource, *failure) {
	r := s.resource(c, graphType, c.str("apiId"))
	if r == nil || !c.changes && !c.sees(r.Birth) {
		return nil, notFound("NotFoundException", "GraphQL API %s not found.", c.str("apiId"))
	}
	return r, nil
}

func (s *Server) getGraph(c *call) (any, *failure) {
	r, f := s.graph(c)
	if f != nil {
		return nil, f
	}
	return map[string]any{"graphqlApi": map[string]any{"apiId": r.ID, "name": r.Model["Name"], "arn": r.Model["Arn"], "authenticationType": r.Model["AuthenticationType"],
		"uris": map[string]any{"GRAPHQL": r.Model["GraphQLUrl"], "REALTIME": r.Model["RealtimeUrl"]}}}, nil
}

// keyDays is a key's default lifetime.
const keyDays = 7 * 24 * time.Hour

func showAPIKey(r *Resource) map[string]any {
	expires := number(r.Parts["expires"])
	if expires == 0 {
		expires = int(r.CreatedAt.Add(keyDays).Unix())
	}
	expires -= expires % 3600 // rounded down to the hour
	out := map[string]any{"id": models.Text(r.Model, "ApiKeyId"), "expires": expires, "deletes": expires + 60*24*3600}
	if d := r.Parts["description"]; d != nil {
		out["description"] = d
	}
	return out
}

func (s *Server) createAPIKey(c *call) (any, *failure) {
	api, f := s.graph(c)
	if f != nil {
		return nil, f
	}
	if expires := number(c.params["expires"]); expires != 0 && int64(expires) < c.now.Add(24*time.Hour).Unix() {
		return nil, fail("ApiKeyValidityOutOfBoundsException", http.StatusBadRequest, "API key must be valid for a minimum of 1 days.")
	}
	id := "da2-" + randomID("abcdefghijklmnopqrstuvwxyz234567", 26)
	r, _ := s.store(c, apiKeyType, api.ID+"|"+id, c.params)
	r.Model = properties{"ApiId": api.ID, "ApiKeyId": id}
	return map[string]any{"apiKey": showAPIKey(r)}, nil
}

func (s *Server) listAPIKeys(c *call) (any, *failure) {
	api, f := s.graph(c)
	if f != nil {
		return nil, f
	}
	keys := []any{}
	for _, r := range s.resources(c, apiKeyType) {
		if r.Model["ApiId"] == any(api.ID) && c.sees(r.Birth) {
			keys = append(keys, showAPIKey(r))
		}
	}
	return map[string]any{"apiKeys": keys}, nil
}

func (s *Server) apiKey(c *call) (*Resource, *failure) {
	if r := s.resource(c, apiKeyType, c.str("apiId")+"|"+c.str("id")); r != nil {
		return r, nil
	}
	return nil, notFound("NotFoundException", "API key not found")
}

func (s *Server) updateAPIKey(c *call) (any, *failure) {
	r, f := s.apiKey(c)
	if f != nil {
		return nil, f
	}
	r.Parts = merged(r.Parts, c.params)
	return map[string]any{"apiKey": showAPIKey(r)}, nil
}

func (s *Server) deleteAPIKey(c *call) (any, *failure) {
	r, f := s.apiKey(c)
	if f != nil {
		return nil, f
	}
	return map[string]any{}, s.dropResource(c, r, c.now)
}

func (s *Server) startSchema(c *call) (any, *failure) {
	api, f := s.graph(c)
	if f != nil {
		return nil, f
	}
	if c.str("definition") == "" {
		return nil, fail("BadRequestException", http.StatusBadRequest, "Schema definition is missing.")
	}
	api.Parts = properties{"definition": c.params["definition"], "Until": c.now.Add(s.scaled(schemaTime)).Format(time.RFC3339Nano)}
	return map[string]any{"status": "PROCESSING"}, nil
}

func (s *Server) getSchemaStatus(c *call) (any, *failure) {
	api, f := s.graph(c)
	if f != nil {
		return nil, f
	}
	until, err := time.Parse(time.RFC3339Nano, models.Text(api.Parts, "Until"))
	switch {
	case err != nil:
		return map[string]any{"status": "NOT_APPLICABLE"}, nil
	case c.now.Before(until):
		return map[string]any{"status": "PROCESSING"}, nil
	}
	return map[string]any{"status": "SUCCESS", "details": "Successfully created schema."}, nil
}

func (s *Server) getSchema(c *call) (any, *failure) {
	api, f := s.graph(c)
	if f != nil {
		return nil, f
	}
	definition, err := base64.StdEncoding.DecodeString(models.Text(api.Parts, "definition"))
	if err != nil {
		return nil, fail("GraphQLSchemaException", http.StatusBadRequest, "The GraphQL schema is not valid.")
	}
	return raw(definition), nil
}
