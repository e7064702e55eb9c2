package cfnexport

import (
	"encoding/json"
	"strings"

	"reclaim/engine/input/cfn"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// CloudFormation's limits for one stack, from its quotas page and its API model. The limits on logical IDs, tag lengths
// and the length of the stack name are omitted, because every deploy already enforces them.
const (
	maxEntries     = 200 // of Parameters, Outputs and Mappings, and of one mapping
	maxTags        = 50
	maxDescription = 1024
	maxParameter   = 4096
	maxExportName  = 255
)

var (
	stackName  = lazy.Regexp(`^[a-zA-Z][-a-zA-Z0-9]*$`)
	exportName = lazy.Regexp(`^[-:a-zA-Z0-9]+$`)
)

func (r *Route) checkNames() {
	if name := r.graph.Stack; !stackName().MatchString(name) {
		valid := validStackName(name)
		r.Block("", words.CFNExportStackName.With(valid, command.Shell("--move", name+":*="+valid+":*")))
	}
	exports := r.graph.ExportNames()
	for _, output := range lists.SortedKeys(exports) {
		if name := exports[output]; len(name) > maxExportName || !exportName().MatchString(name) {
			r.Block("", words.CFNExportExportName.With(output, maxExportName))
		}
	}
}

// validStackName converts a Reclaim stack name into a similar name that CloudFormation accepts.
func validStackName(name string) string {
	name = strings.NewReplacer("_", "-", ".", "-").Replace(name)
	if stackName().MatchString(name) {
		return name
	}
	return "stack-" + name
}

func (r *Route) checkSizes() {
	if n := len(r.portable.Declared); n > cfn.MaxResources {
		r.Block("", words.CFNExportTooMany.With(n, cfn.MaxResources))
	}
	if n := len(r.portable.JSON); n > cfn.MaxTemplateBytes {
		r.Block("", words.CFNExportTooLong.With(n, cfn.MaxTemplateBytes))
	}
	var sections struct {
		Description         string
		Parameters, Outputs map[string]json.RawMessage
		Mappings            map[string]map[string]json.RawMessage
	}
	// Ignore a decoding error. A section has an unexpected shape only if the template uses a transform, which is
	// already an obstacle. The other sections are still decoded.
	optional.Step(json.Unmarshal(r.portable.JSON, &sections))
	r.limit(len(r.portable.Tags), maxTags, "tags on a stack")
	r.limit(len(sections.Description), maxDescription, "bytes in the Description")
	r.limit(len(sections.Parameters), maxEntries, "parameters")
	r.limit(len(sections.Outputs), maxEntries, "outputs")
	r.limit(len(sections.Mappings), maxEntries, "mappings")
	for _, name := range lists.SortedKeys(sections.Mappings) {
		r.limit(len(sections.Mappings[name]), maxEntries, "keys in the mapping "+name)
	}
}

// CheckParameters adds an obstacle for each parameter value that is too long for CloudFormation.
func (r *Route) CheckParameters(values map[string]string) {
	for _, name := range lists.SortedKeys(values) {
		r.limit(len(values[name]), maxParameter, "bytes in the parameter "+name)
	}
}

func (r *Route) limit(count, most int, what string) {
	if count > most {
		r.Block("", words.CFNExportOverLimit.With(most, what, count))
	}
}
