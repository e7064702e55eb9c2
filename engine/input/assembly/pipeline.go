package assembly

import (
	"bytes"
	"cmp"
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/model/value"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lazy"
)

// A manifest does not say which stacks a pipeline deploys; only the pipeline's template does. The shapes below are those that
// aws-cdk-lib 2.278 writes (pipelines/lib/codepipeline/codepipeline.ts), for pipelines of the types V1 and V2 alike.

const (
	pipelineType = "AWS::CodePipeline::Pipeline"
	projectType  = "AWS::CodeBuild::Project"
)

// creatingModes are those of CloudFormation's action that take a template. CHANGE_SET_EXECUTE only finishes what one of them began.
var creatingModes = []string{"CHANGE_SET_REPLACE", "CREATE_UPDATE", "REPLACE_ON_FAILURE"}

var (
	// cdkDeploy finds the arguments in a command such as "cdk -a . deploy Pipe --require-approval=never".
	cdkDeploy   = lazy.Regexp(`\bcdk\b[^\n;&|]*? deploy ([^\n;&|]*)`)
	roleAccount = lazy.Regexp(`:iam::(\d{12}):`)
)

// Pipeline returns the stack of the app whose pipeline deploys this one through CloudFormation, or nil.
// That is the stack itself, if its pipeline updates itself.
func (s *Stack) Pipeline() *Stack {
	a := s.Assembly
	a.findPipelines.Do(func() { a.pipelines = a.whole().deployedByPipelines() })
	return a.pipelines[s.Template]
}

// whole returns the assembly of the app, if this is only one of its stages. A stage's folder does not have the pipeline.
func (a *Assembly) whole() *Assembly {
	dir := outermost(a.Dir)
	if dir == a.Dir {
		return a
	}
	all, err := Read(dir)
	if err != nil {
		return a
	}
	return all
}

// deployedByPipelines maps the template of each such stack to the stack that has the pipeline.
func (a *Assembly) deployedByPipelines() map[string]*Stack {
	found := map[string]*Stack{}
	for _, owner := range a.Stacks {
		for _, r := range owner.resourcesBesidePipelines() {
			for _, s := range a.deployedBy(owner, r) {
				found[s.Template] = owner
			}
		}
	}
	return found
}

// resourcesBesidePipelines returns the resources of those of a stack's templates that have a pipeline.
// It skips a template that cannot be read, because no pipeline can be deployed from such a template.
func (s *Stack) resourcesBesidePipelines() (resources []value.Value) {
	for _, file := range s.TemplateFiles() {
		text, err := fileutil.ReadAtMost(file, maxFileSize)
		if err != nil || !bytes.Contains(text, []byte(pipelineType)) {
			continue
		}
		var template struct{ Resources map[string]any }
		if err := json.Unmarshal(text, &template); err != nil {
			continue
		}
		for _, r := range template.Resources {
			resources = append(resources, value.Of(r))
		}
	}
	return resources
}

// deployedBy returns the stacks that a resource of a pipeline's stack deploys.
func (a *Assembly) deployedBy(owner *Stack, resource value.Value) (stacks []*Stack) {
	properties := resource.Get("Properties")
	switch writtenText(resource.Get("Type")) {
	case projectType:
		return a.deployedByCommands(writtenText(properties.Get("Source").Get("BuildSpec")))
	case pipelineType:
		for _, stage := range properties.Get("Stages").Items() {
			for _, action := range stage.Get("Actions").Items() {
				stacks = append(stacks, a.deployedByAction(owner, action)...)
			}
		}
	}
	return stacks
}

// deployedByCommands returns the stacks that a build names to cdk deploy, which also deploys their dependencies.
// A pattern or --all does not count, because nothing shows that it is meant for this app.
func (a *Assembly) deployedByCommands(buildSpec string) (stacks []*Stack) {
	unquote := strings.NewReplacer(`"`, " ", "'", " ", `\`, " ")
	for _, command := range cdkDeploy().FindAllStringSubmatch(buildSpec, -1) {
		arguments := " " + unquote.Replace(command[1]) + " "
		has := func(argument string) bool { return strings.Contains(arguments, " "+argument+" ") }
		named := slices.DeleteFunc(slices.Clone(a.Stacks), func(s *Stack) bool { return !has(s.Path) })
		if !has("--exclusively") && !has("-e") {
			named = a.WithDependencies(named)
		}
		stacks = append(stacks, named...)
	}
	return stacks
}

// deployedByAction identifies a stack by the action's template if that is the app's, since stacks of several stages can have one name.
func (a *Assembly) deployedByAction(owner *Stack, action value.Value) []*Stack {
	provider := writtenText(action.Get("ActionTypeId").Get("Provider"))
	settings := action.Get("Configuration")
	if provider == "CodeBuild" && writtenText(action.Get("Name")) == "SelfMutate" { // Its project may have its commands in a file.
		return a.WithDependencies([]*Stack{owner})
	}
	if provider != "CloudFormation" || !slices.Contains(creatingModes, writtenText(settings.Get("ActionMode"))) {
		return nil
	}
	if s := a.stackOfArtifact(writtenText(settings.Get("TemplatePath"))); s != nil {
		return []*Stack{s}
	}
	name := writtenText(settings.Get("StackName"))
	region := cmp.Or(writtenText(action.Get("Region")), owner.Region)
	account := owner.Account
	if role := roleAccount().FindStringSubmatch(writtenText(action.Get("RoleArn"))); role != nil {
		account = role[1]
	}
	return slices.DeleteFunc(slices.Clone(a.Stacks), func(s *Stack) bool {
		return s.Name != name || areKnownToDiffer(s.Account, account) || areKnownToDiffer(s.Region, region)
	})
}

func areKnownToDiffer(x, y string) bool { return x != "" && y != "" && x != y }

// stackOfArtifact returns the stack of a path such as "Synth_Output::assembly-Prod/App.template.json", or nil.
// The assembly may lie in any folder of the artifact.
func (a *Assembly) stackOfArtifact(templatePath string) *Stack {
	_, path, _ := strings.Cut(templatePath, "::")
	for path != "" {
		file := filepath.Join(a.Dir, path)
		if i := slices.IndexFunc(a.Stacks, func(s *Stack) bool { return s.Template == file }); i >= 0 {
			return a.Stacks[i]
		}
		_, path, _ = strings.Cut(path, "/")
	}
	return nil
}

// writtenText returns a text, or what a Fn::Join has of one without its references.
func writtenText(v value.Value) string {
	join := v.Get("Fn::Join").Items()
	if len(join) != 2 {
		text, _ := v.Str()
		return text
	}
	var parts []string
	for _, part := range join[1].Items() {
		parts = append(parts, writtenText(part))
	}
	return strings.Join(parts, writtenText(join[0]))
}
