package cli

import (
	"context"
	"encoding/json"

	"reclaim/engine/app"
	"reclaim/engine/model/access"
	"reclaim/engine/support/lists"
)

var policyCommand = spec{
	use:   "policy [FILE|STACK]",
	short: "Print the IAM policy that a deploy needs",
	long: `Prints the IAM policy for planning, deploying, recovering and destroying a
template, including its uploads and a team store. It calls AWS only to read a
team store, to expand macros, and to read templates in S3.

For a CDK app, name its folder or cdk.out, then stacks such as Api or 'Prod/*'.
They share one policy.`,
	example: `  reclaim policy orders.yaml > deploy.json
  reclaim policy cdk.out --plan-only`,
	flags:   templateFlags + "context transform plan-only",
	anyArgs: true,
	writes:  true, // the result of a macro
	run:     (*session).policy,
}

type policyJSON struct {
	Policy access.Policy `json:"policy"`
	// Parts allow the same, and each fits into one managed policy.
	Parts []access.Policy `json:"parts"`
}

func (s *session) policy(ctx context.Context) error {
	planOnly := s.opt.planOnly
	stacks, err := s.requests(ctx)
	if err != nil {
		return err
	}
	policy, err := s.app.Policy(ctx, stacks, planOnly)
	if err != nil {
		return err
	}
	text, err := json.MarshalIndent(policy, "", "  ")
	if err != nil {
		return err
	}
	parts := policy.Split()
	switch {
	case len(policy.Statement) == 0:
		s.note("nothing here needs AWS")
	case len(parts) > 1 && !s.json:
		s.note("this policy has %d characters, and a managed one takes %d. With --json, result.parts has it in %d that fit",
			policy.Size(), access.MaxSize, len(parts))
	}
	s.rep.result = policyJSON{policy, parts}
	s.rep.text = escapeJSON(string(text)) + "\n"
	return nil
}

// requests returns one request for a template, or one for each selected stack of an app.
func (s *session) requests(ctx context.Context) ([]app.PlanRequest, error) {
	sel, err := s.findApp(ctx, appUse{offline: true})
	if err != nil {
		return nil, err
	}
	if sel == nil {
		r, err := s.request()
		return []app.PlanRequest{r}, err
	}
	return lists.Map(sel.Members, func(m *app.Member) app.PlanRequest { return m.Request }), nil
}
