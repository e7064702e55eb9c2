// Package serverless reads what "serverless package" writes beside its template: the stack's settings and the archives
// of its code.
//
// Everything comes from the package's state file, which package template parses. Any value in that file may be a
// decrypted secret, so no error quotes one (S32). Start with Read; archives.go finds and checks the code.
package serverless

import (
	"encoding/json"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/input/cfn"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// The names that the framework gives to a package's folder and files.
const (
	DefaultFolder = ".serverless"
	StateFile     = "serverless-state.json"
	TemplateFile  = "cloudformation-template-update-stack.json"
)

// MarkerOutput is an output of every template that the framework writes.
const MarkerOutput = "ServerlessDeploymentBucketName"

// IsState reports whether a path names the state file of a package.
func IsState(path string) bool { return filepath.Base(path) == StateFile }

// StateIn returns the state file of a package's folder, and any other path unchanged. The default folder need not exist.
func StateIn(path string) string {
	state := filepath.Join(path, StateFile)
	isPackage := filepath.Base(path) == DefaultFolder || isRegular(state)
	if path == "" || !isPackage {
		return path
	}
	return state
}

// IsPackage reports whether a folder has the state file of a package.
func IsPackage(dir string) bool { return isRegular(filepath.Join(dir, StateFile)) }

// IsService reports whether a folder has the framework's configuration file, under one of its default names.
func IsService(dir string) bool {
	exists := func(extension string) bool { return isRegular(filepath.Join(dir, "serverless"+extension)) }
	return slices.ContainsFunc(configExtensions, exists)
}

var configExtensions = []string{".yml", ".yaml", ".json", ".ts", ".js", ".cjs", ".mjs"}

func isRegular(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode().IsRegular()
}

// A Package is one service, packaged for one stage and Region.
type Package struct {
	Stack, Region, Profile string
	Tags                   map[string]string
	Parameters             map[string]string
	Previous               []string // the parameters with UsePreviousValue
	Encrypts               bool     // the framework would upload the code under the user's own key
	LogsRequests           bool     // the framework would give the REST API's stage an access log
	SkippedSteps           []SkippedStep
	UnknownPlugins         []string // they may have steps that only serverless deploy runs
	Unapplied              []string // the settings that the framework applies outside the template

	protections cfn.Stack // has no resources; see Guards
	uploads     string    // the folder in S3 to which the framework would upload: PREFIX/SERVICE/STAGE/TIME
	dir         string    // the package's folder
	serviceDir  string
	config      string           // the path of serverless.yml, or "" if it was not found
	artifacts   []string         // the values of package.artifact
	layers      map[string]layer // by name, which is also that of the archive
	archives    []string         // the paths that Archive has returned
}

// A layer is packed from a folder of its own.
type layer struct{ Path string }

// State returns the JSON of the values at a dotted path of the state file, in which * is every member.
type State func(path string) []json.RawMessage

// reader decodes the values of a state file, and keeps the first error.
type reader struct {
	state State
	err   error
}

// get decodes the value at a path, if there is one.
func (r *reader) get(path string, into any) {
	for _, text := range r.state(path) {
		err := json.Unmarshal(text, into)
		r.require(path, err == nil)
	}
}

func (r *reader) require(path string, isValid bool) {
	if !isValid {
		r.fail(words.PackageSetting.With(strings.TrimPrefix(path, "service.")))
	}
}

func (r *reader) fail(why words.Message) {
	if r.err == nil {
		r.err = why
	}
}

const provider = "service.provider."

var (
	regionName = lazy.Regexp(`^[a-z]+(-[a-z]+)+-\d+$`)
	stackName  = lazy.Regexp(`^[A-Za-z][A-Za-z0-9-]{0,127}$`)
)

// Read returns the package whose state file is at file. The error is a words.Message.
func Read(file string, state State) (*Package, error) {
	r := &reader{state: state}
	p := &Package{dir: filepath.Dir(fileutil.Absolute(file))}
	var service, configName string
	r.get("service.service", &service)
	r.require("service.service", service != "")
	r.get("package.artifactDirectoryName", &p.uploads)
	// The stage comes from this name, because provider.stage ignores --stage.
	above, stage := path.Split(path.Dir(p.uploads))
	r.require("package.artifactDirectoryName", path.Base(above) == service)
	p.Stack = service + "-" + stage
	r.get(provider+"stackName", &p.Stack)
	r.require(provider+"stackName", stackName().MatchString(p.Stack))
	r.get(provider+"region", &p.Region)
	r.require(provider+"region", regionName().MatchString(p.Region))
	r.get(provider+"profile", &p.Profile)
	r.get("service.serviceFilename", &configName)

	p.Tags = r.tags(stage)
	p.Parameters, p.Previous = r.parameters()
	p.protections = r.protections(stage)
	p.Encrypts = r.isOn(provider+"deploymentBucketObject.sseKMSKeyId") || r.isOn(provider+"deploymentBucketObject.sseCustomerKey")
	p.SkippedSteps, p.UnknownPlugins = r.plugins()
	p.Unapplied = r.unapplied()
	p.LogsRequests = r.logsRequests()
	p.artifacts = r.artifacts()
	for _, text := range r.state("service.layers") {
		optional.Step(json.Unmarshal(text, &p.layers)) // The paths only help to find an edit.
	}
	if r.err != nil {
		return nil, r.err
	}
	p.findService(configName)
	return p, nil
}

// findService looks for the configuration file above the package's folder, which --package may have put at any depth.
// Without that file, as in a job that only downloads the package, the service's folder is the package's parent.
func (p *Package) findService(configName string) {
	p.serviceDir = filepath.Dir(p.dir)
	isConfig := filepath.Base(configName) == configName && slices.Contains(configExtensions, filepath.Ext(configName))
	if !isConfig || configName == StateFile {
		return
	}
	for dir := p.dir; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if config := filepath.Join(dir, configName); isRegular(config) {
			p.serviceDir = dir
			p.config = config
			return
		}
	}
}

// maxConfigBytes is the size of the largest serverless.yml that ConfigText reads.
const maxConfigBytes = 8 << 20

// ConfigText returns the text of the service's serverless.yml, or "" if this machine lacks the file.
func (p *Package) ConfigText() string {
	info, err := os.Stat(p.config)
	if err != nil || info.Size() > maxConfigBytes {
		return ""
	}
	return string(optional.Value(os.ReadFile(p.config)))
}
