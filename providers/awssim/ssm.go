package awssim

import (
	"cmp"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/providers/awssim/models"
)

const parameterType = "AWS::SSM::Parameter"

func parameterOperations() []operation {
	name := []string{"Name"}
	id := []string{"ResourceId"}
	return []operation{
		{"PutParameter", name, (*Server).putParameter},
		{"GetParameter", name, (*Server).getParameter},
		{"GetParameters", nil, (*Server).getParameters},
		{"DescribeParameters", nil, (*Server).describeParameters},
		{"DeleteParameter", name, (*Server).deleteParameter},
		{"DeleteParameters", nil, (*Server).deleteParameters},
		{"AddTagsToResource", id, on((*Server).taggedParameter, (*Server).tagParameter)},
		{"RemoveTagsFromResource", id, on((*Server).taggedParameter, (*Server).tagParameter)},
		{"ListTagsForResource", id, on((*Server).taggedParameter, (*Server).listParameterTags)},
	}
}

func noParameter(name string) *failure {
	return reject("ParameterNotFound", "Parameter %s not found.", name)
}

// parameterNamed finds a parameter by either spelling of its name.
func (s *Server) parameterNamed(c *call, name string) *Resource {
	return cmp.Or(s.resource(c, parameterType, name), s.resource(c, parameterType, respelledParameter(name)))
}

// respelledParameter adds or removes the first slash of a name of one level, which means the same. Source: go-to-k/cdkd#6272.
func respelledParameter(name string) string {
	bare, hasSlash := strings.CutPrefix(name, "/")
	switch {
	case strings.Contains(bare, "/"):
		return name
	case hasSlash:
		return bare
	}
	return "/" + name
}

var parameterNameShape = newShape(1, 2048, `[a-zA-Z0-9_./:-]+`)

func (s *Server) putParameter(c *call) (any, *failure) {
	name := c.need("Name", parameterNameShape)
	value := c.need("Value", shape{min: 1})
	kind := c.enum("Type", "", "String", "StringList", "SecureString")
	overwrite := isTrue(c.boolean("Overwrite"))
	if f := c.violations(); f != nil {
		return nil, f
	}
	if strings.HasPrefix(strings.Trim(strings.ToLower(name), "/"), "aws") || strings.HasPrefix(strings.ToLower(name), "ssm") {
		return nil, validation("Parameter name: can't be prefixed with \"aws\" or \"ssm\" (case-insensitive).")
	}
	model := map[string]any{"Name": name, "Value": value, "Type": kind}
	for _, key := range []string{"Description", "AllowedPattern", "Tier", "DataType", "Policies"} {
		if v, sent := c.params[key]; sent {
			model[key] = v
		}
	}
	r := s.parameterNamed(c, name)
	switch {
	case r != nil && !overwrite:
		return nil, reject("ParameterAlreadyExists",
			"The parameter already exists. To overwrite this value, set the overwrite option in the request to true.")
	case r != nil && c.params["Tags"] != nil:
		return nil, validation("Invalid request: tags and overwrite can't be used together.")
	case r != nil && r.Model["Tier"] == "Advanced" && model["Tier"] == "Standard":
		return nil, validation("This parameter uses the advanced-parameter tier. You can't downgrade it to the standard-parameter tier.")
	case r != nil:
		if kind == "" {
			delete(model, "Type")
		}
		maps.Copy(r.Model, model)
	case kind == "":
		return nil, validation("A parameter type is required when you create a parameter.")
	default:
		if tags := tagPairs(c.params["Tags"]); len(tags) > 0 {
			model["Tags"] = tags
		}
		var f *failure
		r, f = s.createModel(c, parameterType, model, nil)
		if f != nil {
			return nil, f
		}
		r.Parts = properties{"Version": 0}
	}
	version := versionOf(r) + 1
	r.Parts = properties{"Version": version, "LastModifiedDate": seconds(c.now)}
	return map[string]any{"Version": version, "Tier": orText(r.Model["Tier"], "Standard")}, nil
}

// versionOf is 0 for one that Cloud Control made.
func versionOf(r *Resource) int { return number(r.Parts["Version"]) }

// publicParameters has the prefixes of AWS's public parameters. Here, each parameter is a stable image ID.
var publicParameters = []string{"/aws/service/ami-", "/aws/service/bottlerocket/", "/aws/service/canonical/ubuntu/", "/aws/service/debian/release/",
	"/aws/service/deeplearning/ami/", "/aws/service/ecs/optimized-ami/", "/aws/service/eks/optimized-ami/",
	"/aws/service/redhat/", "/aws/service/suse/"}

func publicParameter(c *call, name string) map[string]any {
	if !slices.ContainsFunc(publicParameters, func(p string) bool { return strings.HasPrefix(name, p) }) {
		return nil
	}
	image := stableID(c, "ami", name)
	if strings.HasSuffix(name, "/recommended") {
		image = string(mustJSON(map[string]string{"image_id": image}))
	}
	return map[string]any{
		"Name":             name,
		"Type":             "String",
		"Value":            image,
		"Version":          1,
		"DataType":         "text",
		"ARN":              "arn:aws:ssm:" + c.region + "::parameter" + name,
		"LastModifiedDate": seconds(c.now),
	}
}

// shownParameter finds a parameter by name or ARN, with an optional ":3" or ":label".
func (s *Server) shownParameter(c *call, asked string) map[string]any {
	name := strings.TrimPrefix(asked, "arn:aws:ssm:"+c.region+":"+c.account+":parameter")
	name, selector, _ := strings.Cut(name, ":")
	if p := publicParameter(c, name); p != nil {
		return p
	}
	r := s.parameterNamed(c, name)
	if r == nil && asked != name {
		r = s.parameterNamed(c, strings.TrimPrefix(name, "/"))
	}
	if r == nil || !c.sees(r.Birth) {
		return nil
	}
	version := max(versionOf(r), 1)
	if selector != "" && selector != fmt.Sprint(version) {
		return nil
	}
	value := models.Text(r.Model, "Value")
	decrypt := c.params["WithDecryption"] == true
	if r.Model["Type"] == "SecureString" && !decrypt {
		value = "AQICAH" + hex.EncodeToString([]byte(r.ID)) // imitates KMS ciphertext
	}
	return map[string]any{
		"Name":             r.ID,
		"Type":             r.Model["Type"],
		"Value":            value,
		"Version":          version,
		"DataType":         orText(r.Model["DataType"], "text"),
		"ARN":              parameterARN(c, r.ID),
		"LastModifiedDate": seconds(r.CreatedAt),
	}
}

func parameterARN(c *call, name string) string {
	return "arn:aws:ssm:" + c.region + ":" + c.account + ":parameter/" + strings.TrimPrefix(name, "/")
}

func (s *Server) getParameter(c *call) (any, *failure) {
	name := c.need("Name", shape{min: 1})
	if f := c.violations(); f != nil {
		return nil, f
	}
	p := s.shownParameter(c, name)
	if p == nil {
		return nil, noParameter(name)
	}
	if f := s.refuseDecryption(c, p); f != nil {
		return nil, f
	}
	return map[string]any{"Parameter": p}, nil
}

// parameterNames returns the names of a batch request, which may have at most ten.
func parameterNames(c *call) []string {
	names := c.list("Names", shape{min: 1})
	if len(names) == 0 || len(names) > 10 {
		c.breaks("Names", names, "Member must have length between 1 and 10")
	}
	return names
}

// getParameters lists the missing parameters separately.
func (s *Server) getParameters(c *call) (any, *failure) {
	names := parameterNames(c)
	if f := c.violations(); f != nil {
		return nil, f
	}
	found := []any{}
	missing := []string{}
	for _, name := range names {
		p := s.shownParameter(c, name)
		if f := s.refuseDecryption(c, p); f != nil {
			return nil, f
		}
		if p != nil {
			found = append(found, p)
		} else {
			missing = append(missing, name)
		}
	}
	return map[string]any{"Parameters": found, "InvalidParameters": missing}, nil
}

// parameterFits reports whether a parameter has one of the values of a filter. Only filters by name and by tag are known.
func parameterFits(r *Resource, key string, values []string) bool {
	if tagKey, byTag := strings.CutPrefix(key, "tag:"); byTag {
		text, tagged := tagsOf(r)[tagKey].(string)
		return tagged && slices.Contains(values, text)
	}
	return key == "Name" && (slices.Contains(values, r.ID) || slices.Contains(values, respelledParameter(r.ID)))
}

// describeParameters returns everything but the value.
func (s *Server) describeParameters(c *call) (any, *failure) {
	token := c.opt("NextToken", shape{})
	limit := c.integer("MaxResults", 10, 1, 50)
	if f := c.violations(); f != nil {
		return nil, f
	}
	wanted := map[string][]string{}
	filters, _ := c.params["ParameterFilters"].([]any)
	for _, e := range filters {
		m, _ := e.(map[string]any)
		wanted[models.Text(m, "Key")] = texts(m["Values"])
	}
	all := filter(s.resources(c, parameterType), func(r *Resource) bool {
		for key, values := range wanted {
			if !parameterFits(r, key, values) {
				return false
			}
		}
		return c.sees(r.Birth)
	})
	all, next, ok := page(all, func(r *Resource) string { return r.ID }, orEmpty(token), limit)
	if !ok {
		return nil, reject("InvalidNextToken", "The specified token isn't valid.")
	}
	out := []any{}
	for _, r := range all {
		p := map[string]any{
			"Name":     r.ID,
			"Version":  max(versionOf(r), 1),
			"Tier":     "Standard",
			"DataType": "text",
			"Policies": []any{},
			"ARN":      parameterARN(c, r.ID),
		}
		for _, key := range []string{"Type", "Description", "AllowedPattern", "Tier", "DataType"} {
			if v := r.Model[key]; v != nil {
				p[key] = v
			}
		}
		out = append(out, p)
	}
	return listing("Parameters", out, "NextToken", next), nil
}

func (s *Server) deleteParameter(c *call) (any, *failure) {
	name := c.need("Name", parameterNameShape)
	if f := c.violations(); f != nil {
		return nil, f
	}
	r := s.parameterNamed(c, name)
	if r == nil {
		return nil, noParameter(name)
	}
	return map[string]any{}, s.dropResource(c, r, c.now)
}

// deleteParameters lists the missing parameters separately.
func (s *Server) deleteParameters(c *call) (any, *failure) {
	names := parameterNames(c)
	if f := c.violations(); f != nil {
		return nil, f
	}
	deleted := []string{}
	missing := []string{}
	for _, name := range names {
		r := s.parameterNamed(c, name)
		if r == nil {
			missing = append(missing, name)
			continue
		}
		f := s.dropResource(c, r, c.now)
		if f != nil {
			return nil, f
		}
		deleted = append(deleted, name)
	}
	return map[string]any{"DeletedParameters": deleted, "InvalidParameters": missing}, nil
}

func (s *Server) taggedParameter(c *call) (*Resource, *failure) {
	kind := c.need("ResourceType", shape{min: 1})
	id := c.need("ResourceId", shape{min: 1})
	if f := c.violations(); f != nil {
		return nil, f
	}
	r := s.parameterNamed(c, id)
	if kind != "Parameter" || r == nil {
		return nil, reject("InvalidResourceId", "The resource ID isn't valid. Verify that you entered the correct ID and try again.")
	}
	return r, nil
}

func (s *Server) tagParameter(c *call, r *Resource) (any, *failure) {
	retag(r, tagPairs(c.params["Tags"]), texts(c.params["TagKeys"]))
	return map[string]any{}, nil
}

func (s *Server) listParameterTags(c *call, r *Resource) (any, *failure) {
	return map[string]any{"TagList": tagList(tagsOf(r), "Key", "Value")}, nil
}
