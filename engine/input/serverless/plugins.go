package serverless

import (
	"encoding/json"
	"slices"
	"strings"

	"reclaim/engine/support/lists"
)

// A plugin runs only while the framework runs, so a package lacks whatever a plugin does during "serverless deploy".

// A SkippedStep is a plugin's step of a deploy.
type SkippedStep struct {
	Plugin string
	Action string // what the step does, as in "Reclaim does not ACTION"
	// ProtectsAPI is set if a new API would be open to more requests without the step.
	ProtectsAPI bool
}

// A plugin describes the step of a deploy that a plugin has. The zero plugin has none: it works only while packaging,
// offline or in commands of its own, or it only prints something.
type plugin struct {
	action string               // see SkippedStep
	isOn   func(r *reader) bool // nil if the step needs no setting
}

// knownPlugins comes from the hooks in each plugin's source, at the version in the comment. Each plugin with an action
// needs a row in docs/how-to/serverless.md.
var knownPlugins = map[string]plugin{
	"serverless-appsync-plugin":              {}, // 2.13
	"serverless-bundle":                      {}, // 6.3
	"serverless-certificate-creator":         {}, // 1.6
	"serverless-dotenv-plugin":               {}, // 6.0
	"serverless-dynamodb":                    {}, // 0.2
	"serverless-dynamodb-local":              {}, // 1.0
	"serverless-esbuild":                     {}, // 1.57
	"serverless-finch":                       {}, // 4.0
	"serverless-iam-roles-per-function":      {}, // 3.2
	"serverless-offline":                     {}, // 14.8
	"serverless-offline-sqs":                 {}, // 8.0
	"serverless-offline-ssm":                 {}, // 6.2
	"serverless-plugin-canary-deployments":   {}, // 0.8
	"serverless-plugin-common-excludes":      {}, // 4.0
	"serverless-plugin-ifelse":               {}, // 1.0
	"serverless-plugin-include-dependencies": {}, // 6.1
	"serverless-plugin-lambda-insights":      {}, // 2.0
	"serverless-plugin-log-retention":        {}, // 2.1
	"serverless-plugin-optimize":             {}, // 4.2
	"serverless-plugin-tracing":              {}, // 2.0
	"serverless-plugin-typescript":           {}, // 2.1
	"serverless-pseudo-parameters":           {}, // 2.6
	"serverless-python-requirements":         {}, // 6.1
	"serverless-s3-local":                    {}, // 0.8
	"serverless-step-functions":              {}, // 3.31
	"serverless-vpc-discovery":               {}, // 4.1
	"serverless-webpack":                     {}, // 5.16
	"serverless-wsgi":                        {}, // 3.1

	"serverless-add-api-key":                  {action: "create the API keys and their usage plans"},    // 4.2
	"serverless-api-gateway-caching":          {action: "set the stage's cache"},                        // 1.11
	"serverless-api-gateway-throttling":       {action: "set the stage's rate limits"},                  // 2.0
	"serverless-apigw-binary":                 {action: "set the API's binary media types"},             // 0.4
	"serverless-associate-waf":                {action: "attach the firewall to the API"},               // 1.2
	"serverless-cloudfront-invalidate":        {action: "invalidate CloudFront's cache"},                // 1.12
	"serverless-domain-manager":               {action: "map the custom domain to the API"},             // 10.3
	"serverless-s3-sync":                      {action: "upload the files to their bucket"},             // 3.5
	"serverless-stack-output":                 {action: "pass the stack's outputs to a file or script"}, // 0.2
	"serverless-stack-termination-protection": {action: "turn on termination protection"},               // 2.0

	"serverless-lift":              {"upload the website's files", (*reader).hasLiftWebsite},        // 1.37
	"serverless-plugin-aws-alerts": {"deploy the alarms' own stack", ifSet("alerts.externalStack")}, // 1.7
	"serverless-plugin-warmup":     {"warm up the functions", ifSet("warmup.*.prewarm")},            // 8.4
	"serverless-prune-plugin":      {"delete old function versions", ifSet("prune.automatic")},      // 2.1
	"serverless-s3-deploy":         {"upload the files to their bucket", ifSet("assets.auto")},      // 0.10
}

// apiProtections has the member of "custom" with which a plugin's step protects the service's API.
var apiProtections = map[string]string{
	"serverless-api-gateway-throttling": "apiGatewayThrottling",
	"serverless-associate-waf":          "associateWaf.name",
}

// ifSet returns the test for a step that a member of "custom" turns on.
func ifSet(setting string) func(*reader) bool {
	return func(r *reader) bool { return r.isOn("service.custom." + setting) }
}

// liftWebsites are the types of Lift's constructs that upload files during a deploy, as JSON.
var liftWebsites = []string{`"static-website"`, `"single-page-app"`, `"server-side-website"`}

// hasLiftWebsite reports whether Lift has files to upload. It assumes so if the package lacks the constructs.
func (r *reader) hasLiftWebsite() bool {
	isWebsite := func(typ json.RawMessage) bool { return slices.Contains(liftWebsites, string(typ)) }
	types := r.state("service.initialServerlessConfig.constructs.*.type")
	return len(types) == 0 || slices.ContainsFunc(types, isWebsite)
}

// plugins returns the steps of the known plugins, and the names of the other plugins.
func (r *reader) plugins() (steps []SkippedStep, unknown []string) {
	for _, name := range lists.Unique(r.pluginNames()) {
		known, isKnown := knownPlugins[packageOf(name)]
		isOn := known.isOn == nil || known.isOn(r)
		switch {
		case !isKnown:
			unknown = append(unknown, name)
		case known.action != "" && isOn:
			setting, canProtect := apiProtections[packageOf(name)]
			protects := canProtect && ifSet(setting)(r)
			steps = append(steps, SkippedStep{Plugin: packageOf(name), Action: known.action, ProtectsAPI: protects})
		}
	}
	return steps, unknown
}

// packageOf returns the npm package of a plugin that may be given as a path, such as ../node_modules/serverless-lift.
func packageOf(plugin string) string {
	parts := strings.Split(plugin, "node_modules/")
	return parts[len(parts)-1]
}

// pluginNames reads the list of plugins, which is either the setting itself or its member "modules".
func (r *reader) pluginNames() (names []string) {
	if len(r.state("service.plugins.*")) > 0 {
		r.get("service.plugins.modules", &names)
	} else if r.isOn("service.plugins") {
		r.get("service.plugins", &names)
	}
	return names
}
