package custody

import (
	"slices"

	"reclaim/engine/input/params"
	"reclaim/engine/model/record"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// This file warns of parameters that a second import would silently revert. For example, CloudFormation has Days=30,
// and during a trial (see trial.go) the user deploys Days=365. The trial ends, and the stack is imported again with
// CloudFormation's 30. The next deploy would shorten the log group's retention, so its plan suggests passing Days=365.

// LeftByTrial returns the parameter values that an ended trial deployed, if the stack has been imported again but not
// deployed since. The resources still have those values. Parameters that were changed in CloudFormation meanwhile are
// omitted.
func LeftByTrial(runs []record.Run) value.Map {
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

// NoteTrialParameters warns about parameter values from an ended trial that the plan would revert only because the user
// did not specify them.
func NoteTrialParameters(p *plan.Plan, left value.Map) {
	texts := params.Readable(left)
	for _, name := range left.Keys() {
		now, origin := p.Template.Parameters[name], p.Template.Origins[name]
		isOmitted := origin == plan.FromLastDeploy || origin == plan.FromDefault || origin == plan.FromServerless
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
