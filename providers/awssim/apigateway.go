package awssim

import (
	"encoding/json"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Shapes and defaults of API Gateway v2.
var (
	apiNameShape        = shape{min: 1, max: 128}
	apiDescriptionShape = shape{max: 1024}
	apiVersionShape     = shape{max: 64}
)

const (
	apiIDAlphabet     = "abcdefghijklmnopqrstuvwxyz0123456789"
	apiIDLength       = 10
	maxApis           = 600
	maxApiTags        = 50
	maxApiTagKey      = 128
	maxApiTagValue    = 256
	defaultApiPage    = 25
	maxApiPage        = 500
	httpSelection     = "$request.method $request.path"
	defaultKeySource  = "$request.header.x-api-key"
	maxCorsAgeSeconds = 86400
)

func apiOperations() []operation {
	id := []string{"apiId"}
	arn := []string{"resourceArn"}
	return []operation{
		{"CreateApi", []string{"name"}, (*Server).createApi},
		{"GetApi", id, on((*Server).api, (*Server).getApi)},
		{"GetApis", nil, (*Server).getApis},
		{"UpdateApi", id, on((*Server).api, (*Server).updateApi)},
		{"DeleteApi", id, on((*Server).api, (*Server).deleteApi)},
		{"DeleteCorsConfiguration", id, on((*Server).api, (*Server).deleteCors)},
		{"TagResource", arn, (*Server).tagGateway},
		{"UntagResource", arn, (*Server).untagGateway},
		{"GetTags", arn, on((*Server).gatewayTags, (*Server).getGatewayTags)},
	}
}

// Cors is an API's CORS configuration. Header names are kept in lower case; null and {} differ.
type Cors struct {
	AllowCredentials *bool    `json:"allowCredentials,omitempty"`
	AllowHeaders     []string `json:"allowHeaders,omitempty"`
	AllowMethods     []string `json:"allowMethods,omitempty"`
	AllowOrigins     []string `json:"allowOrigins,omitempty"`
	ExposeHeaders    []string `json:"exposeHeaders,omitempty"`
	MaxAge           *int     `json:"maxAge,omitempty"` // seconds
}

type apiJSON struct {
	ApiEndpoint               string            `json:"apiEndpoint"`
	ApiID                     string            `json:"apiId"`
	ApiKeySelectionExpression string            `json:"apiKeySelectionExpression"`
	CorsConfiguration         *Cors             `json:"corsConfiguration,omitempty"`
	CreatedDate               string            `json:"createdDate"`
	Description               string            `json:"description,omitempty"`
	DisableExecuteApiEndpoint bool              `json:"disableExecuteApiEndpoint"`
	IPAddressType             string            `json:"ipAddressType"`
	Name                      string            `json:"name"`
	ProtocolType              string            `json:"protocolType"`
	RouteSelectionExpression  string            `json:"routeSelectionExpression"`
	Tags                      map[string]string `json:"tags"`
	Version                   string            `json:"version,omitempty"`
}

// showApi omits disableSchemaValidation, which the service accepts but never returns.
func showApi(p *Api) apiJSON {
	scheme := "https"
	if p.Protocol == "WEBSOCKET" {
		scheme = "wss"
	}
	return apiJSON{
		ApiEndpoint:               scheme + "://" + p.ID + ".execute-api." + p.Region + ".amazonaws.com",
		ApiID:                     p.ID,
		ApiKeySelectionExpression: p.KeySelection,
		CorsConfiguration:         p.Cors,
		CreatedDate:               p.CreatedAt.UTC().Format(time.RFC3339),
		Description:               p.Description,
		DisableExecuteApiEndpoint: p.DisableEndpoint,
		IPAddressType:             p.IPAddressType,
		Name:                      p.Name,
		ProtocolType:              p.Protocol,
		RouteSelectionExpression:  p.RouteSelection,
		Tags:                      p.Tags,
		Version:                   p.Version,
	}
}

func badRequest(format string, args ...any) *failure {
	return reject("BadRequestException", format, args...)
}

func (s *Server) findApi(account, region, id string) *Api {
	return find(s.state.Apis, func(p *Api) bool { return p.Account == account && p.Region == region && p.ID == id })
}

// api finds the API that a call names.
func (s *Server) api(c *call) (*Api, *failure) { return s.apiByID(c, c.str("apiId")) }

func (s *Server) apiByID(c *call, id string) (*Api, *failure) {
	p := s.findApi(c.account, c.region, id)
	if p == nil || !c.finds(p.Birth) {
		return nil, notFound("NotFoundException", "Invalid API identifier specified %s:%s", c.account, id)
	}
	return p, nil
}

func (s *Server) createApi(c *call) (any, *failure) {
	p := &Api{Birth: c.born(), Account: c.account, Region: c.region, IPAddressType: "ipv4", KeySelection: defaultKeySource}
	p.Name = c.need("name", apiNameShape)
	c.require("protocolType")
	p.Protocol = c.enum("protocolType", "", "HTTP", "WEBSOCKET")
	c.setApi(p)
	p.Tags = c.apiTags()
	if f := c.violations(); f != nil {
		return nil, f
	}
	if f := c.checkApiTags(p.Tags, p.Tags); f != nil {
		return nil, f
	}
	if p.Protocol == "HTTP" && p.RouteSelection == "" {
		p.RouteSelection = httpSelection
	}
	if f := c.checkApi(p); f != nil {
		return nil, f
	}
	inRegion := filter(s.state.Apis, func(o *Api) bool { return o.Account == c.account && o.Region == c.region })
	if len(inRegion) >= maxApis {
		return nil, badRequest("The maximum number of APIs has been reached: %d", maxApis)
	}
	p.ID = randomID(apiIDAlphabet, apiIDLength)
	s.state.Apis = append(s.state.Apis, p)
	return showApi(p), nil
}

// setApi applies the members that were sent. An empty description or version removes it, and the members of CORS are merged.
func (c *call) setApi(p *Api) {
	set := func(name string, sh shape, to *string) {
		if v := c.opt(name, sh); v != nil {
			*to = *v
		}
	}
	set("description", apiDescriptionShape, &p.Description)
	set("version", apiVersionShape, &p.Version)
	set("apiKeySelectionExpression", shape{min: 1}, &p.KeySelection)
	set("routeSelectionExpression", shape{min: 1}, &p.RouteSelection)
	p.IPAddressType = c.enum("ipAddressType", p.IPAddressType, "ipv4", "dualstack")
	c.boolean("disableSchemaValidation")
	if b := c.boolean("disableExecuteApiEndpoint"); b != nil {
		p.DisableEndpoint = *b
	}
	if c.has("corsConfiguration") {
		p.Cors = c.cors(p.Cors)
	}
}

// cors merges the CORS configuration of a call into the old one, which may be nil. Header names become lower case.
func (c *call) cors(old *Cors) *Cors {
	out := &Cors{}
	if json.Unmarshal(mustJSON(old), out) != nil || json.Unmarshal(mustJSON(c.params["corsConfiguration"]), out) != nil {
		c.broken = append(c.broken, "Value at 'corsConfiguration' failed to satisfy constraint: it is not a CORS configuration")
		return nil
	}
	if out.MaxAge != nil && (*out.MaxAge < -1 || *out.MaxAge > maxCorsAgeSeconds) {
		c.breaks("corsConfiguration.maxAge", *out.MaxAge, "Member must be between -1 and 86400")
	}
	lower := func(names []string) {
		for i, n := range names {
			names[i] = strings.ToLower(n)
		}
	}
	lower(out.AllowHeaders)
	lower(out.ExposeHeaders)
	return out
}

// checkApi refuses what the protocol does not support.
func (c *call) checkApi(p *Api) *failure {
	for _, name := range []string{"routeKey", "target", "credentialsArn"} {
		if c.params[name] != nil {
			return badRequest("The simulated cloud has no quick create: create the API without %s", name)
		}
	}
	if p.Protocol == "WEBSOCKET" {
		switch {
		case p.RouteSelection == "":
			return badRequest("RouteSelectionExpression is required for a WEBSOCKET API")
		case p.Cors != nil:
			return badRequest("CORS configuration is supported for HTTP APIs only")
		}
		return nil
	}
	if p.RouteSelection != httpSelection {
		return badRequest("RouteSelectionExpression of an HTTP API must be %s", httpSelection)
	}
	return checkCors(p.Cors)
}

func checkCors(cors *Cors) *failure {
	if cors == nil {
		return nil
	}
	for _, origin := range cors.AllowOrigins {
		if origin != "*" && !strings.Contains(origin, "://") {
			return badRequest("Invalid format for origin %s: it needs a scheme", origin)
		}
	}
	if isTrue(cors.AllowCredentials) && slices.Contains(cors.AllowOrigins, "*") {
		return badRequest("AllowCredentials cannot be true while AllowOrigins is *")
	}
	return nil
}

func (s *Server) getApi(c *call, p *Api) (any, *failure) {
	return showApi(p), nil
}

func (s *Server) getApis(c *call) (any, *failure) {
	limit, f := c.pageSize(defaultApiPage)
	if f != nil {
		return nil, f
	}
	apis := filter(s.state.Apis, func(p *Api) bool {
		return p.Account == c.account && p.Region == c.region && c.sees(p.Birth)
	})
	apis, next, ok := page(apis, func(p *Api) string { return p.ID }, c.str("nextToken"), limit)
	if !ok {
		return nil, badRequest("Invalid nextToken")
	}
	return listing("items", mapped(apis, showApi), "nextToken", next), nil
}

// pageSize reads maxResults.
func (c *call) pageSize(absent int) (int, *failure) {
	v, sent := c.params["maxResults"].(string)
	if !sent {
		return absent, nil
	}
	n, err := strconv.Atoi(v)
	if err != nil || n < 1 || n > maxApiPage {
		return 0, badRequest("Invalid value for maxResults: it must be between 1 and %d", maxApiPage)
	}
	return n, nil
}

func (s *Server) updateApi(c *call, p *Api) (any, *failure) {
	changed := *p
	put(&changed.Name, c.opt("name", apiNameShape))
	c.setApi(&changed)
	if f := c.violations(); f != nil {
		return nil, f
	}
	if f := c.checkApi(&changed); f != nil {
		return nil, f
	}
	*p = changed
	return showApi(p), nil
}

func (s *Server) deleteApi(c *call, p *Api) (any, *failure) {
	s.state.Apis = without(s.state.Apis, p)
	return nil, nil
}

func (s *Server) deleteCors(c *call, p *Api) (any, *failure) {
	p.Cors = nil
	return nil, nil
}

var gatewayRoutes = []restRoute{
	{"GET", "restapis/{restApiId}/resources", "GetResources", http.StatusOK},
	{"GET", "restapis/{restApiId}/gatewayresponses/{responseType}", "GetGatewayResponse", http.StatusOK},
	{"POST", "v2/apis", "CreateApi", http.StatusCreated},
	{"GET", "v2/apis", "GetApis", http.StatusOK},
	{"GET", "v2/apis/{apiId}", "GetApi", http.StatusOK},
	{"PATCH", "v2/apis/{apiId}", "UpdateApi", http.StatusOK},
	{"DELETE", "v2/apis/{apiId}", "DeleteApi", http.StatusNoContent},
	{"DELETE", "v2/apis/{apiId}/cors", "DeleteCorsConfiguration", http.StatusNoContent},
	{"POST", "v2/tags/{resourceArn}", "TagResource", http.StatusCreated},
	{"GET", "v2/tags/{resourceArn}", "GetTags", http.StatusOK},
	{"DELETE", "v2/tags/{resourceArn}", "UntagResource", http.StatusNoContent},
	{"POST", "v2/apis/{apiId}/authorizers", "CreateAuthorizer", http.StatusCreated},
	{"GET", "v2/apis/{apiId}/authorizers", "GetAuthorizers", http.StatusOK},
	{"GET", "v2/apis/{apiId}/authorizers/{authorizerId}", "GetAuthorizer", http.StatusOK},
	{"PATCH", "v2/apis/{apiId}/authorizers/{authorizerId}", "UpdateAuthorizer", http.StatusOK},
	{"DELETE", "v2/apis/{apiId}/authorizers/{authorizerId}", "DeleteAuthorizer", http.StatusNoContent},
	{"POST", "v2/apis/{apiId}/deployments", "CreateDeployment", http.StatusCreated},
	{"GET", "v2/apis/{apiId}/deployments", "GetDeployments", http.StatusOK},
	{"GET", "v2/apis/{apiId}/deployments/{deploymentId}", "GetDeployment", http.StatusOK},
	{"PATCH", "v2/apis/{apiId}/deployments/{deploymentId}", "UpdateDeployment", http.StatusOK},
	{"DELETE", "v2/apis/{apiId}/deployments/{deploymentId}", "DeleteDeployment", http.StatusNoContent},
	{"POST", "v2/apis/{apiId}/integrations", "CreateIntegration", http.StatusCreated},
	{"GET", "v2/apis/{apiId}/integrations", "GetIntegrations", http.StatusOK},
	{"GET", "v2/apis/{apiId}/integrations/{integrationId}", "GetIntegration", http.StatusOK},
	{"PATCH", "v2/apis/{apiId}/integrations/{integrationId}", "UpdateIntegration", http.StatusOK},
	{"DELETE", "v2/apis/{apiId}/integrations/{integrationId}", "DeleteIntegration", http.StatusNoContent},
	{"POST", "v2/apis/{apiId}/routes", "CreateRoute", http.StatusCreated},
	{"GET", "v2/apis/{apiId}/routes", "GetRoutes", http.StatusOK},
	{"GET", "v2/apis/{apiId}/routes/{routeId}", "GetRoute", http.StatusOK},
	{"PATCH", "v2/apis/{apiId}/routes/{routeId}", "UpdateRoute", http.StatusOK},
	{"DELETE", "v2/apis/{apiId}/routes/{routeId}", "DeleteRoute", http.StatusNoContent},
	{"DELETE", "v2/apis/{apiId}/routes/{routeId}/requestparameters/{requestParameterKey}", "DeleteRouteRequestParameter", http.StatusNoContent},
	{"POST", "v2/apis/{apiId}/stages", "CreateStage", http.StatusCreated},
	{"GET", "v2/apis/{apiId}/stages", "GetStages", http.StatusOK},
	{"GET", "v2/apis/{apiId}/stages/{stageName}", "GetStage", http.StatusOK},
	{"PATCH", "v2/apis/{apiId}/stages/{stageName}", "UpdateStage", http.StatusOK},
	{"DELETE", "v2/apis/{apiId}/stages/{stageName}", "DeleteStage", http.StatusNoContent},
	{"DELETE", "v2/apis/{apiId}/stages/{stageName}/accesslogsettings", "DeleteAccessLogSettings", http.StatusNoContent},
	{"DELETE", "v2/apis/{apiId}/stages/{stageName}/routesettings/{routeKey}", "DeleteRouteSettings", http.StatusNoContent},
}
