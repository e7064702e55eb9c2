package words

// Limits of dynamic references, exports and registry types.
var (
	ExportTwice   = define("template.export-twice", "the outputs %1 and %2 have the same export name")
	LateParameter = define("template.late-ssm-reference",
		"{{resolve:ssm:…}} is read before the deploy, so its name cannot come from the resource %1")
	SecureNotHere = define("template.ssm-secure-not-here", "{{resolve:ssm-secure:…}} is not allowed in %1 of %2")
	SecretAsName  = define("template.secret-as-name", "%1 identifies the resource and is stored, so it cannot be a secret")
	NoEchoAsName  = define("template.no-echo-as-name",
		"%1 is identified by its %2, so the secret or NoEcho value there cannot stay secret. Reclaim deploys such a resource only if it exists already. "+
			"Remove NoEcho, or use another name")
	SecretInLookup = define("template.secret-in-lookup", "%1 cannot take a NoEcho value, because the name that it asks for is stored")
	OutputSecret   = define("lookup.output-secret",
		"the %1 contains a secret, and the store keeps only its hash. Pass the value as a parameter")
	ImportStale = define("export.import-stale", "the plan is stale: the %1 has changed or is gone. Make a new plan")
)
