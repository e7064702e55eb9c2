package awssim

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"time"
)

const (
	maxFunctionPage  = 50 // whatever MaxItems says
	maxFunctionTags  = 50
	maxConcurrency   = 1000 // of an account, over all functions
	leastUnreserved  = 100  // of these, for functions that reserve none
	functionDateForm = "2006-01-02T15:04:05.000+0000"
)

// functionReference is how a request names a function: name, account and name, or ARN, each with a version or an alias.
var functionReference = pattern(
	`^(?:arn:aws[a-zA-Z-]*:lambda:([a-z0-9-]+):(\d{12}):function:|(\d{12}):function:)?([a-zA-Z0-9_-]{1,64})(?::(\$LATEST|[a-zA-Z0-9_-]+))?$`)

// functionRef is a parsed functionReference. What it leaves out is empty.
type functionRef struct{ region, account, name, qualifier string }

func parseFunctionRef(text string) (functionRef, bool) {
	m := functionReference().FindStringSubmatch(text)
	if m == nil {
		return functionRef{}, false
	}
	return functionRef{region: m[1], account: cmp.Or(m[2], m[3]), name: m[4], qualifier: m[5]}, true
}

// Function is a Lambda function. Only the hash of its code is kept.
type Function struct {
	Birth
	FunctionConfig
	Account    string            `json:"account"`
	Region     string            `json:"region"`
	Name       string            `json:"name"`
	ActiveAt   time.Time         `json:"activeAt"`  // until then it is Pending
	UpdatedAt  time.Time         `json:"updatedAt"` // until then an update is in progress
	ModifiedAt time.Time         `json:"modifiedAt"`
	Revision   string            `json:"revision"` // new with each change
	CodeSha256 string            `json:"codeSha256"`
	CodeSize   int64             `json:"codeSize"`
	ImageURI   string            `json:"imageUri,omitempty"`
	SourceKey  string            `json:"sourceKmsKeyArn,omitempty"`
	Tags       map[string]string `json:"tags"`
	Broken     string            `json:"broken,omitempty"` // "create" or "update": what ended in state Failed
	// Serving is the code that the function still runs after an update of its code has failed. Reads show the failed code until
	// the next update.
	Serving    *FunctionCode `json:"serving,omitempty"`
	Reserved   *int          `json:"reservedConcurrency,omitempty"`
	Recursion  string        `json:"recursiveLoop"`
	RuntimeOn  string        `json:"updateRuntimeOn"`
	RuntimeARN string        `json:"runtimeVersionArn,omitempty"`
	SigningARN string        `json:"codeSigningConfigArn,omitempty"`
	Policy     []*Permission `json:"policy"`
	Invoked    int           `json:"invoked"` // how often it ran
}

// FunctionCode identifies a function's code.
type FunctionCode struct {
	CodeSha256 string `json:"codeSha256"`
	ImageURI   string `json:"imageUri,omitempty"`
}

// LiveCode returns the code that invocations run.
func (f *Function) LiveCode() FunctionCode {
	if f.Serving != nil {
		return *f.Serving
	}
	return FunctionCode{f.CodeSha256, f.ImageURI}
}

func functionOperations() []operation {
	name := []string{"FunctionName"}
	resource := []string{"Resource"}
	return []operation{
		{"CreateFunction", name, (*Server).createFunction},
		{"GetFunction", name, on((*Server).function, (*Server).getFunction)},
		{"GetFunctionConfiguration", name, on((*Server).function, (*Server).getFunctionConfiguration)},
		{"ListFunctions", nil, (*Server).listFunctions},
		{"UpdateFunctionCode", name, on((*Server).changeFunction, (*Server).updateFunctionCode)},
		{"UpdateFunctionConfiguration", name, on((*Server).changeFunction, (*Server).updateFunctionConfiguration)},
		{"DeleteFunction", name, on((*Server).function, (*Server).deleteFunction)},
		{"Invoke", name, (*Server).invoke},
		{"ListTags", resource, orMapping(on((*Server).taggedFunction, (*Server).listFunctionTags))},
		{"TagResource", resource, orMapping((*Server).tagFunction)},
		{"UntagResource", resource, orMapping((*Server).untagFunction)},
	}
}

func (f *Function) arn() string {
	return "arn:aws:lambda:" + f.Region + ":" + f.Account + ":function:" + f.Name
}

// status returns a function's state at a given time.
func (f *Function) status(now time.Time) (state, update string) {
	switch {
	case now.Before(f.ActiveAt):
		return "Pending", ""
	case f.Broken == "create":
		return "Failed", ""
	case now.Before(f.UpdatedAt):
		return "Active", "InProgress"
	case f.Broken == "update":
		return "Active", "Failed"
	}
	return "Active", "Successful"
}

func badFunction(format string, args ...any) *failure {
	return reject("InvalidParameterValueException", format, args...)
}

func conflict(format string, args ...any) *failure {
	return fail("ResourceConflictException", http.StatusConflict, format, args...)
}

func (s *Server) findFunction(account, region, name string) *Function {
	return find(s.state.Functions, func(f *Function) bool {
		return f.Account == account && f.Region == region && f.Name == name
	})
}

// reference splits a function reference into name and qualifier. Another account's or region's function is not found.
func (c *call) reference(member string) (name, qualifier string, f *failure) {
	text := c.need(member, shape{min: 1, max: 170})
	if f := c.violations(); f != nil {
		return "", "", f
	}
	ref, ok := parseFunctionRef(text)
	if !ok {
		c.breaks(member, text, "Member must satisfy regular expression pattern: "+functionReference().String())
		return "", "", c.violations()
	}
	otherRegion := ref.region != "" && ref.region != c.region
	otherAccount := ref.account != "" && ref.account != c.account
	if otherRegion || otherAccount {
		return "", "", notFound("ResourceNotFoundException", "Function not found: %s", text)
	}
	return ref.name, ref.qualifier, nil
}

// function finds the function that a call names. A version or an alias exists only if Cloud Control has made it.
func (s *Server) function(c *call) (*Function, *failure) {
	name, qualifier, f := c.reference("FunctionName")
	if f != nil {
		return nil, f
	}
	if q := c.str("Qualifier"); q != "" {
		qualifier = q
	}
	fn := s.findFunction(c.account, c.region, name)
	if fn == nil || !c.finds(fn.Birth) || !s.hasQualifier(c, fn, qualifier) {
		arn := (&Function{Account: c.account, Region: c.region, Name: name}).arn()
		if qualifier != "" {
			arn += ":" + qualifier
		}
		return nil, notFound("ResourceNotFoundException", "Function not found: %s", arn)
	}
	return fn, nil
}

// hasQualifier reports whether a qualifier names the function itself, or an alias or version that Cloud Control has made.
func (s *Server) hasQualifier(c *call, fn *Function, qualifier string) bool {
	if qualifier == "" || qualifier == "$LATEST" {
		return true
	}
	arn := fn.arn() + ":" + qualifier
	return s.resource(c, aliasType, arn) != nil || s.resource(c, versionType, arn) != nil
}

// qualified is what a call adds to the ARN of its function: ":live", or "".
func (c *call) qualified() string {
	ref, _ := parseFunctionRef(c.str("FunctionName"))
	if qualifier := cmp.Or(c.str("Qualifier"), ref.qualifier); qualifier != "" {
		return ":" + qualifier
	}
	return ""
}

// changeFunction finds a function, and refuses while another change is pending.
func (s *Server) changeFunction(c *call) (*Function, *failure) {
	fn, f := s.function(c)
	if f != nil {
		return nil, f
	}
	state, update := fn.status(c.now)
	switch {
	case state != "Active":
		return nil, conflict("The operation cannot be performed at this time. The function is currently in the following state: %s", state)
	case update == "InProgress":
		return nil, conflict("The operation cannot be performed at this time. An update is in progress for resource: %s", fn.arn())
	}
	return fn, checkRevision(c, fn)
}

// checkRevision refuses a call that expects another revision of the function.
func checkRevision(c *call, fn *Function) *failure {
	if r := c.str("RevisionId"); r != "" && r != fn.Revision {
		return fail("PreconditionFailedException", http.StatusPreconditionFailed,
			"The RevisionId provided does not match the latest RevisionId for the Lambda function.")
	}
	return nil
}

// startUpdate starts an asynchronous update.
func (s *Server) startUpdate(c *call, fn *Function) {
	fn.Revision = requestID()
	fn.ModifiedAt = c.now
	fn.UpdatedAt = c.now.Add(s.takes("function-update"))
	fn.Broken = ""
}

func (s *Server) createFunction(c *call) (any, *failure) {
	name, qualifier, f := c.reference("FunctionName")
	if f != nil {
		return nil, f
	}
	in, f := c.functionInput()
	if f != nil {
		return nil, f
	}
	fn := s.newFunction(c, name, in)
	switch {
	case qualifier != "":
		return nil, badFunction("A function is created without a version: %s", qualifier)
	case in.Role == nil:
		c.missing("Role")
	case in.Code == nil:
		c.missing("Code")
	}
	if f := c.violations(); f != nil {
		return nil, f
	}
	if f := fn.set(in); f != nil {
		return nil, f
	}
	if f := s.checkNewLayers(c, fn.Layers, nil); f != nil {
		return nil, f
	}
	if f := s.fetchCode(c, in.Code); f != nil {
		return nil, f
	}
	if f := fn.setCode(*in.Code); f != nil {
		return nil, f
	}
	if f := c.checkFunctionTags(in.Tags, in.Tags); f != nil {
		return nil, f
	}
	if s.findFunction(c.account, c.region, name) != nil || s.resource(c, "AWS::Lambda::Function", name) != nil {
		return nil, conflict("Function already exist: %s", name)
	}
	if f := s.checkFunctionRole(c, fn.Role); f != nil {
		return nil, f
	}
	s.state.Functions = append(s.state.Functions, fn)
	return fn.show(c.now), nil
}

// newFunction returns a function with Lambda's defaults, which has neither settings nor code yet.
func (s *Server) newFunction(c *call, name string, in *functionInput) *Function {
	fn := &Function{
		Birth:          c.born(),
		Account:        c.account,
		Region:         c.region,
		Name:           name,
		ModifiedAt:     c.now,
		Revision:       requestID(),
		ActiveAt:       c.now.Add(s.takes("function-create")),
		Tags:           in.Tags,
		Recursion:      "Terminate",
		RuntimeOn:      "Auto",
		SigningARN:     in.CodeSigningConfigArn,
		Policy:         []*Permission{},
		FunctionConfig: newFunctionConfig(name),
	}
	fn.UpdatedAt = fn.ActiveAt
	fn.PackageType = cmp.Or(in.PackageType, fn.PackageType)
	if fn.Tags == nil {
		fn.Tags = map[string]string{}
	}
	return fn
}

// checkFunctionRole refuses a role that is missing, too new, or does not trust Lambda. All three get the same error.
func (s *Server) checkFunctionRole(c *call, arn string) *failure {
	cannot := badFunction("The role defined for the function cannot be assumed by Lambda.")
	if !strings.HasPrefix(arn, "arn:aws:iam::"+c.account+":") {
		return fail("AccessDeniedException", http.StatusForbidden, "Cross-account pass role is not allowed.")
	}
	r := find(s.state.Roles, func(r *Role) bool { return r.ARN == arn })
	if r == nil {
		return cannot
	}
	tooNew := c.now.Before(r.VisibleAt) || c.now.Before(r.CreatedAt.Add(s.takes("role")))
	if tooNew || !trustsService(r.Trust, "lambda.amazonaws.com") {
		return cannot
	}
	return nil
}

// checkNewLayers refuses a layer version of the caller's account that does not exist, unless the function has it already.
// The simulator does not know the layers that other accounts share.
func (s *Server) checkNewLayers(c *call, layers, attached []string) *failure {
	for _, arn := range layers {
		isOwn := strings.Contains(arn, ":"+c.account+":layer:")
		if isOwn && !slices.Contains(attached, arn) && s.resource(c, "AWS::Lambda::LayerVersion", arn) == nil {
			return badFunction("Layer version %s does not exist.", arn)
		}
	}
	return nil
}

func (s *Server) getFunction(c *call, fn *Function) (any, *failure) {
	out := map[string]any{"Configuration": fn.show(c.now), "Code": fn.showCode()}
	if len(fn.Tags) > 0 {
		out["Tags"] = fn.Tags
	}
	if fn.Reserved != nil {
		out["Concurrency"] = map[string]any{"ReservedConcurrentExecutions": *fn.Reserved}
	}
	return withNulls(out, "Concurrency", "Tags", "TagsError"), nil
}

func (s *Server) getFunctionConfiguration(c *call, fn *Function) (any, *failure) {
	return fn.show(c.now), nil
}

// notListed are the members that ListFunctions leaves out of a configuration.
var notListed = []string{"State", "StateReason", "StateReasonCode", "LastUpdateStatus", "RuntimeVersionConfig"}

func (s *Server) listFunctions(c *call) (any, *failure) {
	limit := min(c.integer("MaxItems", maxFunctionPage, 1, 10000), maxFunctionPage)
	if f := c.violations(); f != nil {
		return nil, f
	}
	functions := filter(s.state.Functions, func(f *Function) bool {
		return f.Account == c.account && f.Region == c.region && c.sees(f.Birth)
	})
	functions, next, ok := page(functions, func(f *Function) string { return f.Name }, c.str("Marker"), limit)
	if !ok {
		return nil, badFunction("Invalid Marker.")
	}
	list := []map[string]any{}
	for _, fn := range functions {
		x := fn.show(c.now)
		for _, member := range notListed {
			delete(x, member)
		}
		list = append(list, x)
	}
	return listing("Functions", list, "NextMarker", next), nil
}

func (s *Server) updateFunctionConfiguration(c *call, fn *Function) (any, *failure) {
	in, f := c.functionInput()
	if f != nil {
		return nil, f
	}
	changed := *fn
	if f := changed.set(in); f != nil {
		return nil, f
	}
	if f := s.checkNewLayers(c, changed.Layers, fn.Layers); f != nil {
		return nil, f
	}
	if in.Role != nil {
		if f := s.checkFunctionRole(c, changed.Role); f != nil {
			return nil, f
		}
	}
	live := fn.LiveCode()
	changed.CodeSha256 = live.CodeSha256
	changed.ImageURI = live.ImageURI
	changed.Serving = nil
	*fn = changed
	s.startUpdate(c, fn)
	return fn.show(c.now), nil
}

func (s *Server) updateFunctionCode(c *call, fn *Function) (any, *failure) {
	in, f := c.functionInput()
	if f != nil {
		return nil, f
	}
	changed := *fn
	if f := s.fetchCode(c, &in.CodeInput); f != nil {
		return nil, f
	}
	if f := changed.setCode(in.CodeInput); f != nil {
		return nil, f
	}
	if f := changed.setArchitectures(in.Architectures); f != nil {
		return nil, f
	}
	changed.Serving = nil
	if c.neverReady {
		changed.Serving = new(fn.LiveCode())
	}
	*fn = changed
	s.startUpdate(c, fn)
	return fn.show(c.now), nil
}

func (s *Server) deleteFunction(c *call, fn *Function) (any, *failure) {
	if state, _ := fn.status(c.now); state == "Pending" {
		return nil, conflict("The operation cannot be performed at this time. The function is currently in the following state: %s", state)
	}
	s.state.Functions = without(s.state.Functions, fn)
	for _, version := range s.resources(c, versionType) {
		if belongsTo(version, fn.Name) {
			s.state.Resources = without(s.state.Resources, version)
		}
	}
	s.leaveInterfaces(c, fn)
	return nil, nil
}

var lambdaRoutes = append(mappingRoutes, []restRoute{
	{"POST", "2015-03-31/functions", "CreateFunction", http.StatusCreated},
	{"GET", "2015-03-31/functions", "ListFunctions", http.StatusOK},
	{"GET", "2015-03-31/functions/{FunctionName}", "GetFunction", http.StatusOK},
	{"DELETE", "2015-03-31/functions/{FunctionName}", "DeleteFunction", http.StatusNoContent},
	{"GET", "2015-03-31/functions/{FunctionName}/configuration", "GetFunctionConfiguration", http.StatusOK},
	{"PUT", "2015-03-31/functions/{FunctionName}/configuration", "UpdateFunctionConfiguration", http.StatusOK},
	{"PUT", "2015-03-31/functions/{FunctionName}/code", "UpdateFunctionCode", http.StatusOK},
	{"POST", "2015-03-31/functions/{FunctionName}/invocations", "Invoke", http.StatusOK},
	{"POST", "2015-03-31/functions/{FunctionName}/policy", "AddPermission", http.StatusCreated},
	{"GET", "2015-03-31/functions/{FunctionName}/policy", "GetPolicy", http.StatusOK},
	{"DELETE", "2015-03-31/functions/{FunctionName}/policy/{StatementId}", "RemovePermission", http.StatusNoContent},
	{"PUT", "2017-10-31/functions/{FunctionName}/concurrency", "PutFunctionConcurrency", http.StatusOK},
	{"DELETE", "2017-10-31/functions/{FunctionName}/concurrency", "DeleteFunctionConcurrency", http.StatusNoContent},
	{"GET", "2019-09-30/functions/{FunctionName}/concurrency", "GetFunctionConcurrency", http.StatusOK},
	{"GET", "2020-06-30/functions/{FunctionName}/code-signing-config", "GetFunctionCodeSigningConfig", http.StatusOK},
	{"PUT", "2020-06-30/functions/{FunctionName}/code-signing-config", "PutFunctionCodeSigningConfig", http.StatusOK},
	{"DELETE", "2020-06-30/functions/{FunctionName}/code-signing-config", "DeleteFunctionCodeSigningConfig", http.StatusNoContent},
	{"GET", "2021-07-20/functions/{FunctionName}/runtime-management-config", "GetRuntimeManagementConfig", http.StatusOK},
	{"PUT", "2021-07-20/functions/{FunctionName}/runtime-management-config", "PutRuntimeManagementConfig", http.StatusOK},
	{"GET", "2024-08-31/functions/{FunctionName}/recursion-config", "GetFunctionRecursionConfig", http.StatusOK},
	{"PUT", "2024-08-31/functions/{FunctionName}/recursion-config", "PutFunctionRecursionConfig", http.StatusOK},
	{"GET", "2017-03-31/tags/{Resource}", "ListTags", http.StatusOK},
	{"POST", "2017-03-31/tags/{Resource}", "TagResource", http.StatusNoContent},
	{"DELETE", "2017-03-31/tags/{Resource}", "UntagResource", http.StatusNoContent},
}...)
