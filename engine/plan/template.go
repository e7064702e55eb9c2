package plan

import (
	"reclaim/engine/model/value"
)

// TemplateRef names the template a plan was made from.
type TemplateRef struct {
	Path       string    `json:"path"` // absolute
	SHA256     string    `json:"sha256"`
	Parameters value.Map `json:"parameters,omitempty"` // secrets are hashed
	// Given holds the parameters from the command line, and Listed holds those from reclaim.yaml that were not
	// overridden. Each entry is NAME=VALUE, file://PATH with an absolute path, or NAME=… for a secret.
	Given  []string `json:"given,omitempty"`
	Listed []string `json:"listed,omitempty"`
	// Kept lists the parameters that reuse the last deploy's value. Reset lists the parameters that return to their
	// defaults.
	Kept  []string `json:"kept,omitempty"`
	Reset []string `json:"reset,omitempty"`
	// Origins says where the value of each parameter came from.
	Origins map[string]Origin `json:"origins,omitempty"`
	// Unchanged names the parameters whose values are those of the last deploy, wherever the values came from.
	Unchanged []string `json:"unchanged,omitempty"`
	// FormerPrivate holds the previous values of the parameters that the plan changes or drops, if those values may be
	// private; see Origin.IsPrivate.
	FormerPrivate value.Map `json:"formerPrivate,omitempty"`
	// Tags are the values of --tags.
	Tags []string `json:"tags,omitempty"`
	// ConfigEnv is the environment of samconfig.toml that was used, or "".
	ConfigEnv string `json:"configEnv,omitempty"`
	// ConfigKept is set if ConfigEnv comes from an earlier deploy. It has then chosen neither the stack nor the Region.
	ConfigKept bool `json:"configKept,omitempty"`
	// App is nil unless the template is of a CDK app.
	App *AppRef `json:"app,omitempty"`
	// Displaces is the template or app that the stack currently belongs to. It is set if this template comes from a
	// different source, and the user has not approved the switch.
	Displaces string `json:"displaces,omitempty"`
	// Sources is the digest of nested templates, included files, local code and stack tags.
	Sources string `json:"sources,omitempty"`
	// Assets maps the destination of each CDK asset that was not uploaded at plan time to the asset's hash.
	Assets map[string]string `json:"assets,omitempty"`
	// Inputs maps the logical ID of each resource that reads local files to the hash of those files.
	Inputs map[string]string `json:"inputs,omitempty"`
	// Expansions are the encrypted results of macros.
	Expansions map[string][]byte `json:"expansions,omitempty"`
}

// AppRef says how to get the template of a CDK stack again.
type AppRef struct {
	Dir      string   `json:"dir"`                // absolute path of the folder with cdk.json, or of a cloud assembly
	Stack    string   `json:"stack"`              // its path in the app
	HasNeeds bool     `json:"hasNeeds,omitempty"` // it depends on other stacks
	Context  []string `json:"context,omitempty"`  // KEY=VALUE from the command line, or KEY=… for a secret
	// Tags are the stack tags from cdk.json.
	Tags map[string]string `json:"tags,omitempty"`
}

// Origin says where a parameter's value came from.
type Origin string

const (
	FromCommandLine Origin = "command-line" // includes parameter files and answers to prompts
	FromEnvironment Origin = "environment"
	FromProject     Origin = "reclaim.yaml"
	FromSAMConfig   Origin = "samconfig.toml"
	FromCDKApp      Origin = "cdk-app"
	FromLastDeploy  Origin = "last-deploy"
	FromDefault     Origin = "default"
	FromServerless  Origin = "serverless" // a default in a template of the Serverless Framework, which may be a secret
)

// IsPrivate reports whether a value of this origin might be unknown to people who can read the repository. Public
// text hides such a value, because many templates take API keys in parameters without NoEcho. The values of
// an earlier deploy, as in a plan with --as-of, have no origin and are private too.
func (o Origin) IsPrivate() bool {
	return o == FromEnvironment || o == FromServerless || o == FromLastDeploy || o == ""
}

// CompareParameters sets Unchanged and FormerPrivate from the parameters and origins of the last deploy.
func (t *TemplateRef) CompareParameters(last TemplateRef) {
	for _, name := range last.Parameters.Keys() {
		former, now := last.Parameters[name], t.Parameters[name]
		isOnlyInLastDeploy := t.Origins[name] == FromDefault && last.Origins[name] == FromCommandLine
		switch {
		case value.Equal(former, now):
			t.Unchanged = append(t.Unchanged, name)
		case former.HasSensitive() || now.HasSensitive(): // No plan shows or stores either value.
		case isOnlyInLastDeploy, last.Origins[name].IsPrivate(), t.Origins[name].IsPrivate():
			t.FormerPrivate = t.FormerPrivate.With(name, former)
		}
	}
}
