package plan

// AppRef says how to get the template of a CDK stack again.
type AppRef struct {
	Dir      string   `json:"dir"`                // absolute; has a cdk.json, or is an assembly that the user named
	Stack    string   `json:"stack"`              // its path in the app
	HasNeeds bool     `json:"hasNeeds,omitempty"` // it depends on other stacks
	Context  []string `json:"context,omitempty"`  // KEY=VALUE from the command line, or KEY=… for a secret
}

// Origin says where a parameter's value came from.
type Origin string

const (
	FromCommandLine Origin = "command-line" // also a file that it names, or an answer to a question
	FromEnvironment Origin = "environment"
	FromProject     Origin = "reclaim.yaml"
	FromSAMConfig   Origin = "samconfig.toml"
	FromCDKApp      Origin = "cdk-app"
	FromLastDeploy  Origin = "last-deploy"
	FromDefault     Origin = "default"
)
