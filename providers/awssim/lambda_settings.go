package awssim

// settingOperations are the settings of a function that have their own calls.
func settingOperations() []operation {
	name := []string{"FunctionName"}
	return []operation{
		{"GetFunctionConcurrency", name, on((*Server).function, (*Server).getFunctionConcurrency)},
		{"PutFunctionConcurrency", name, (*Server).putFunctionConcurrency},
		{"DeleteFunctionConcurrency", name, on((*Server).changeFunction, (*Server).deleteFunctionConcurrency)},
		{"GetFunctionRecursionConfig", name, on((*Server).function, (*Server).getRecursion)},
		{"PutFunctionRecursionConfig", name, (*Server).putRecursion},
		{"GetRuntimeManagementConfig", name, (*Server).getRuntimeManagement},
		{"PutRuntimeManagementConfig", name, (*Server).putRuntimeManagement},
		{"GetFunctionCodeSigningConfig", name, (*Server).getSigning},
		{"PutFunctionCodeSigningConfig", name, (*Server).putSigning},
		{"DeleteFunctionCodeSigningConfig", name, on((*Server).changeFunction, (*Server).deleteSigning)},
	}
}

func (s *Server) getFunctionConcurrency(c *call, fn *Function) (any, *failure) {
	out := map[string]any{}
	if fn.Reserved != nil {
		out["ReservedConcurrentExecutions"] = *fn.Reserved
	}
	return out, nil
}

// putFunctionConcurrency leaves at least 100 of the account's executions to the functions that reserve none.
func (s *Server) putFunctionConcurrency(c *call) (any, *failure) {
	c.require("ReservedConcurrentExecutions")
	n := c.integer("ReservedConcurrentExecutions", 0, 0, maxConcurrency)
	fn, f := s.changeFunction(c)
	if f != nil {
		return nil, f
	}
	left := maxConcurrency - n
	for _, other := range s.state.Functions {
		here := other.Account == c.account && other.Region == c.region
		if here && other != fn && other.Reserved != nil {
			left -= *other.Reserved
		}
	}
	if n > 0 && left < leastUnreserved {
		return nil, badFunction("Specified ReservedConcurrentExecutions for function decreases account's "+
			"UnreservedConcurrentExecution below its minimum value of [%d].", leastUnreserved)
	}
	fn.Reserved = &n
	return map[string]any{"ReservedConcurrentExecutions": n}, nil
}

func (s *Server) deleteFunctionConcurrency(c *call, fn *Function) (any, *failure) {
	fn.Reserved = nil
	return nil, nil
}

func (s *Server) getRecursion(c *call, fn *Function) (any, *failure) {
	return map[string]any{"RecursiveLoop": fn.Recursion}, nil
}

func (s *Server) putRecursion(c *call) (any, *failure) {
	c.require("RecursiveLoop")
	mode := c.enum("RecursiveLoop", "", "Allow", "Terminate")
	fn, f := s.changeFunction(c)
	if f != nil {
		return nil, f
	}
	fn.Recursion = mode
	return map[string]any{"RecursiveLoop": mode}, nil
}

// showRuntimeManagement is what reads and puts answer.
func showRuntimeManagement(fn *Function) map[string]any {
	out := map[string]any{"UpdateRuntimeOn": fn.RuntimeOn, "FunctionArn": fn.arn()}
	if fn.RuntimeARN != "" {
		out["RuntimeVersionArn"] = fn.RuntimeARN
	}
	return withNulls(out, "RuntimeVersionArn")
}

// noArchive refuses a setting that a function with an image cannot have.
func noArchive(fn *Function, what string) *failure {
	if fn.PackageType != "Zip" {
		return badFunction("%s is only supported for functions of package type Zip.", what)
	}
	return nil
}

func (s *Server) getRuntimeManagement(c *call) (any, *failure) {
	fn, f := s.function(c)
	if f == nil {
		f = noArchive(fn, "Runtime management")
	}
	if f != nil {
		return nil, f
	}
	return showRuntimeManagement(fn), nil
}

func (s *Server) putRuntimeManagement(c *call) (any, *failure) {
	c.require("UpdateRuntimeOn")
	on := c.enum("UpdateRuntimeOn", "", "Auto", "Manual", "FunctionUpdate")
	version := c.opt("RuntimeVersionArn", newShape(26, 2048, `arn:(aws[a-zA-Z-]*):lambda:[a-z0-9-]+::runtime:.+`))
	fn, f := s.changeFunction(c)
	if f == nil {
		f = noArchive(fn, "Runtime management")
	}
	if f != nil {
		return nil, f
	}
	if (on == "Manual") != (version != nil) {
		return nil, badFunction("RuntimeVersionArn must be given for the update mode Manual, and for no other.")
	}
	fn.RuntimeOn = on
	fn.RuntimeARN = ""
	put(&fn.RuntimeARN, version)
	return showRuntimeManagement(fn), nil
}

func (s *Server) getSigning(c *call) (any, *failure) {
	fn, f := s.function(c)
	if f == nil {
		f = noArchive(fn, "Code signing")
	}
	if f != nil {
		return nil, f
	}
	if fn.SigningARN == "" { // The API model calls both members required, but Lambda returns null for both.
		return map[string]any{"FunctionName": nil, "CodeSigningConfigArn": nil}, nil
	}
	return map[string]any{"FunctionName": fn.Name, "CodeSigningConfigArn": fn.SigningARN}, nil
}

func (s *Server) putSigning(c *call) (any, *failure) {
	arn := c.need("CodeSigningConfigArn", signingShape)
	fn, f := s.changeFunction(c)
	if f == nil {
		f = noArchive(fn, "Code signing")
	}
	if f != nil {
		return nil, f
	}
	fn.SigningARN = arn
	return map[string]any{"FunctionName": fn.Name, "CodeSigningConfigArn": arn}, nil
}

func (s *Server) deleteSigning(c *call, fn *Function) (any, *failure) {
	fn.SigningARN = ""
	return nil, nil
}
