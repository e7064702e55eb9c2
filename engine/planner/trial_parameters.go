package planner

import (
	"slices"

	"reclaim/engine/input/params"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// leftByTrial returns the parameters that an ended trial has deployed, if the stack has only been imported since.
// The resources still have those values, except where CloudFormation has got a new one meanwhile.
func leftByTrial(runs []record.Execution) value.Map {
	imported := record.LastWithParameters(runs)
	if imported == nil || imported.Verb != record.VerbImport {
		return nil
	}
	began, deployed := record.LastTrialWithDeploy(runs)
	if deployed == nil {
		return nil
	}
	left := value.Map{}
	for name, v := range deployed.Basis.Parameters {
		if value.Equal(began.Basis.Parameters[name], imported.Basis.Parameters[name]) {
			left[name] = v
		}
	}
	return left
}

// noteTrialParameters names the values of an ended trial that a plan would undo, although nobody has chosen others.
func noteTrialParameters(p *plan.Plan, left value.Map) {
	texts := params.Readable(left)
	for _, name := range left.Keys() {
		now, origin := p.Template.Parameters[name], p.Template.Origins[name]
		isOmitted := origin == plan.FromLastDeploy || origin == plan.FromDefault
		switch {
		case !isOmitted, slices.Contains(p.Template.Reset, name), value.Equal(now, left[name]):
		case now.HasSensitive() || left[name].HasSensitive():
			p.TrialParameters = append(p.TrialParameters, command.Secret(name))
		default:
			p.TrialParameters = append(p.TrialParameters, name+"="+texts[name])
		}
	}
	if len(p.TrialParameters) > 0 {
		p.Note(words.TrialParameters.With(command.Shell(p.TrialParameters...)))
	}
}
