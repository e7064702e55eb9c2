package crossstack

import (
	"context"

	"reclaim/engine/decide"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// ChangedLookups lists the SSM parameters, S3 objects and applications that a plan has read from AWS, and that have
// changed since. Reading an application again also renews the repository's copy of its code, which may have expired.
func ChangedLookups(ctx context.Context, env decide.Env, p *plan.Plan) ([]resource.Answered, error) {
	return changedAmong(ctx, env, p.Basis.Answers)
}

func changedAmong(ctx context.Context, env decide.Env, answers []resource.Answered) ([]resource.Answered, error) {
	read := lists.Filter(answers, func(a resource.Answered) bool {
		isFromAWS := (a.Kind == resource.LookupParameter && !a.IsPredicted()) || a.IsFile()
		return isFromAWS && a.Name != resource.SecretName
	})
	cloud, canAsk := env.Cloud.(resource.Answerer)
	if !canAsk || len(read) == 0 {
		return nil, nil
	}
	now, err := cloud.Answer(ctx, lookupsOf(read))
	if err != nil {
		return nil, err
	}
	return lists.Filter(read, func(a resource.Answered) bool { return !isSameAnswer(env, a.Answer, now[a.Lookup]) }), nil
}

// WhySendsDeleted returns a message if a deploy would send an SSM value that has changed since the plan, and that names
// an object which another stack has deleted. Otherwise the message is zero. No record had the value then, so the delete
// could not know of this reader (S95).
func WhySendsDeleted(ctx context.Context, env decide.Env, p *plan.Plan) (words.Message, error) {
	if p.Verb != plan.VerbDeploy || !p.HasChanges() {
		return words.Message{}, nil
	}
	changed, err := changedAmong(ctx, env, lists.Filter(p.Basis.Answers, isParameterValue))
	if err != nil {
		return words.Message{}, err
	}
	dead, err := FindDeadValues(record.LatestOfAll(ctx), env, p.Stack, record.Basis{Answers: changed})
	for _, d := range dead {
		if p.Any(d.IsSentBy) {
			return words.PlanSendsDeleted.With(d.Lookup, d.Deleted.ID, d.Writer.Name), err
		}
	}
	return words.Message{}, err
}

// checkPredictedParameters refuses a plan, with a StaleImportError, if an SSM parameter does not have the value that the plan took
// from another stack's plan. A stored template is exempt, because it keeps the values that its deploy read.
func checkPredictedParameters(ctx context.Context, env decide.Env, p *plan.Plan) error {
	predicted := lists.Filter(p.Basis.Answers, func(a resource.Answered) bool { return a.IsPredicted() && !a.Value.HasUnknown() })
	if len(predicted) == 0 || p.Basis.AsOf != "" {
		return nil
	}
	now, err := answer(ctx, env, p.Stack, lookupsOf(predicted))
	if err != nil {
		return err
	}
	for _, a := range predicted {
		if !isSameAnswer(env, a.Answer, now[a.Lookup]) {
			return StaleImportError{words.ParameterUnexpected.With(a.Lookup, a.From).AsRefusal(), a}
		}
	}
	return nil
}

// isSameAnswer reports whether a lookup still returns the planned value. For a secret, the plan may have only a hash.
func isSameAnswer(env decide.Env, planned, now resource.Answer) bool {
	switch {
	case !planned.Found() || !now.Found():
		return planned.Found() == now.Found()
	case planned.Version != "" && planned.Version == now.Version:
		return true
	case planned.Value.HasHash():
		equal, _ := env.Sealer.Matches(planned.Value, now.Value) // A hash that cannot be checked is treated as different.
		return equal
	}
	return value.Equal(planned.Value, now.Value)
}

func lookupsOf(answers []resource.Answered) []resource.Lookup {
	return lists.Map(answers, func(a resource.Answered) resource.Lookup { return a.Lookup })
}
