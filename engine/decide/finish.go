package decide

import (
	"slices"

	"reclaim/engine/model/record"
)

// A job's wait for an ECS service ends, and ECS later rolls the new image back. "deploy --finish" would then find a
// difference and send that image again, to users and without a reviewer. So a finish never repeats a deployment that AWS has
// failed or rolled back. It does retry the requests of other types, and sends a deployment that is new.

// SetFinishing says whether the plan or run is that of "deploy --finish".
func (sh *Shared) SetFinishing(finishes bool) { sh.finishes = finishes }

// deploysNewTemplate reports whether the template is the user's, or that of an unfinished deploy, and not an earlier one.
func (s *Subject) deploysNewTemplate() bool {
	return s.IsDeploy() && (!s.FromSource() || s.shared.finishes)
}

// finishesDeployment reports whether the decision is a finish's, about a type with deployments.
func (s *Subject) finishesDeployment() bool {
	return s.shared.finishes && s.Provider.Schema().Deployments != nil
}

// FinishAsksAgainFor reports whether a finish wants the deployment that a request with these values has started. If that
// request had a new revision, only the revision counts.
func (s *Subject) FinishAsksAgainFor(sent record.SentValues) bool {
	if !s.finishesDeployment() {
		return false
	}
	params := s.withoutTags(sent.Params())
	if revision := s.Provider.Schema().Deployments.RevisionParam; slices.Contains(params, revision) {
		params = []string{revision}
	}
	return slices.ContainsFunc(params, func(param string) bool { return s.stillWants(sent, param) })
}

// FinishRepeatsFailure reports whether a finish wants the deployment of the record's failed request.
func (s *Subject) FinishRepeatsFailure() bool {
	return s.Record.Failure() != "" && s.FinishAsksAgainFor(s.failedValues())
}
