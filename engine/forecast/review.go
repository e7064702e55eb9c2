// Package forecast forecasts what CloudFormation would do with a new template. It needs no store, and only reads.
//
// The result is a [plan.Plan] with a verb of its own, so that the pages and screens of a plan can show it. But none of Reclaim's own
// decisions go into it. CloudFormation compares two templates and never looks at an object, so drift is no change here, and what is
// replaced follows from CloudFormation's registry.
//
// [Open] reads what CloudFormation has. [Stack.Forecast] compares the templates, which takes no read of a resource. After
// [Stack.Compare] has read those, a second forecast also has the drift, and the failures that only a read can show.
//
// Start with forecaster.item in forecast.go. docs/dev/aws.md has what is believed of CloudFormation.
package forecast

import (
	"context"
	"fmt"
	"maps"
	"strings"
	"sync"
	"time"

	smithytime "github.com/aws/smithy-go/time"

	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/inspect"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/pace"
	"reclaim/engine/words"
)

// Request says which deploy to forecast.
type Request struct {
	Stack string // may be "" if ChangeSet is an ARN
	// NameIsTyped is set if the command line has the stack's name, and no app or project file does.
	NameIsTyped bool
	// ChangeSet names an existing one, which then has the new template and its parameters.
	ChangeSet string
	Template  *template.Template
	// Given has what the user's files and flags add to the template: parameters, tags and assets.
	Given   template.Binding
	Origins map[string]plan.Origin // of the parameters
	// Protected is the termination protection that the deploy sets, as the CDK's always does. It is nil if the deploy leaves that alone.
	Protected *bool
	// StartsAgain is set if the deploy first deletes a stack whose creation was rolled back, as the CDK's does.
	StartsAgain bool
	// RevertDrift forecasts a deploy that puts drift back.
	RevertDrift bool
}

// A Stack is one stack under review.
type Stack struct {
	// LeftByTrial has the objects that CloudFormation does not know of, because a trial has added them. Set it before a forecast.
	LeftByTrial []Leftover

	env      inspect.Env
	request  Request
	deployed *inspect.Inspection
	top      *cfn.Stack              // nil if the deploy would create it
	believed map[string]cfn.Resource // see inspect.Inspection.Believed
	proposal *cfn.Proposal           // nil without a change set

	// These keep what was read from one forecast to the next.
	old           *template.Graph // nil until the first forecast
	oldParameters map[string]template.Parameter
	answers       map[resource.Lookup]resource.Answer
	importers     map[string][]string
	live          map[string]*inspect.Resource // nil until Compare
	leaving       map[string]bool              // the resources that the last forecast deletes
	after         aftermath                    // of the last forecast

	neighbours    []string // the region's other stacks, if this one does not exist
	neighboursErr error
}

// A Leftover is an object that a trial has added under a logical ID.
type Leftover struct{ ID, Type, Physical string }

// Open reads the deployed stack, and the change set if the request names one.
func Open(ctx context.Context, env inspect.Env, r Request) (*Stack, error) {
	s := &Stack{env: env, request: r, answers: map[resource.Lookup]resource.Answer{}, importers: map[string][]string{}}
	if r.ChangeSet != "" {
		if err := s.readProposal(ctx); err != nil {
			return nil, err
		}
	}
	var err error
	s.deployed, err = inspect.Open(ctx, env, s.request.Stack)
	if err != nil {
		return nil, err
	}
	s.believed = s.deployed.Believed()
	maps.DeleteFunc(s.believed, func(_ string, r cfn.Resource) bool { return r.Type == cfn.NestedType || template.MakesNothing(r.Type) })
	if stacks := s.deployed.Stacks(); len(stacks) > 0 {
		s.top = stacks[0]
	}
	return s, nil
}

// Name is the stack's name.
func (s *Stack) Name() string { return s.request.Stack }

// Scope is where the reads go.
func (s *Stack) Scope() resource.Scope { return s.deployed.Scope }

// Exists reports whether CloudFormation has deployed the stack.
func (s *Stack) Exists() bool { return s.top != nil }

// proposalWait is how long a change set may still take. A pipeline asks for the review right after it has created one.
const proposalWait = 2 * time.Minute

func (s *Stack) readProposal(ctx context.Context) error {
	name := s.request.ChangeSet
	deadline := s.env.Now().Add(proposalWait)
	for polls := 0; ; polls++ {
		p, err := s.env.Stacks.Proposal(ctx, s.request.Stack, name)
		switch {
		case err != nil:
			return fmt.Errorf("read the change set %s: %w", name, err)
		case p.Obsolete:
			return words.ChangeSetObsolete.With(name)
		case p.Spent: // Its verdicts are about a template that the stack may no longer have.
			return words.ChangeSetExecuted.With(name, p.Stack)
		case p.Usable():
			s.proposal = &p
			s.request.Stack = p.Stack
			s.request.Template, err = inspect.Parse(p.Stack, p.Template)
			if s.request.Template != nil { // Binding it sets its problems aside.
				return nil
			}
			return err
		case !p.Pending() || s.env.Now().After(deadline):
			return words.ChangeSetUnusable.With(name, words.Join(": ", p.Status, p.Reason))
		}
		if err := smithytime.SleepWithContext(ctx, pace.Pause(polls)); err != nil {
			return err
		}
	}
}

// Compare reads the stack's resources. Call it after a first forecast, which tells it what would be deleted.
func (s *Stack) Compare(ctx context.Context) error {
	s.readNeighbours(ctx)
	resources, err := s.deployed.Compare(ctx, func(id string) bool { return s.leaving[id] })
	if err != nil {
		return err
	}
	s.live = map[string]*inspect.Resource{}
	for i := range resources {
		s.live[resources[i].ID] = &resources[i]
	}
	return nil
}

// bindBoth binds the deployed and the new template side by side, since each may have to ask for values.
func (s *Stack) bindBoth(ctx context.Context, before []*Stack, earlier plan.Earlier) (next *template.Graph, err error) {
	var binding sync.WaitGroup
	var oldErr error
	if s.old == nil && s.Exists() {
		binding.Go(func() { s.old, oldErr = s.bindOld(ctx) })
	}
	next, err = s.bindNew(ctx, before, earlier)
	binding.Wait()
	if oldErr != nil {
		return nil, fmt.Errorf("read the deployed template of %s: %w", s.Name(), oldErr)
	}
	return next, err
}

// isUnread reports whether a resource lies in a nested stack whose template a graph lacks.
func isUnread(g *template.Graph, id string) bool {
	for _, stack := range g.Unread {
		if strings.HasPrefix(id, stack+"/") {
			return true
		}
	}
	return false
}
