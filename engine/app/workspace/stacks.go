package workspace

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// StackIDs lists the stacks in the store.
func (ws *Workspace) StackIDs(ctx context.Context) ([]record.StackID, error) {
	return ws.Read(ctx, record.View.Stacks)
}

// IsLeftToCloudFormation reports whether the store has stacks with this name, and each was exported to CloudFormation
// or had its trial ended. It ignores store errors, because the result only chooses the wording of a message.
func (ws *Workspace) IsLeftToCloudFormation(ctx context.Context, name string) bool {
	ids := optional.Value(ws.StacksNamed(ctx, name))
	for _, id := range ids {
		if !record.CustodyOf(optional.Value(ws.Runs(ctx, id))).IsLeftToCloudFormation() {
			return false
		}
	}
	return len(ids) > 0
}

// StacksNamed lists the stacks with this name, in every account and Region. There are none if no store exists yet.
func (ws *Workspace) StacksNamed(ctx context.Context, name string) ([]record.StackID, error) {
	ids, err := ws.StackIDs(ctx)
	return slices.DeleteFunc(ids, func(id record.StackID) bool { return id.Name != name }), SkipNoStore(err)
}

// SkipNoStore returns nil if err says that no store exists yet. It returns any other error unchanged.
func SkipNoStore(err error) error {
	if errors.Is(err, record.ErrNoStore) {
		return nil
	}
	return err
}

// FindStack is FindStacks for a command that takes one stack. For a pattern, or a stage with several stacks, its error
// lists the candidates.
func (ws *Workspace) FindStack(ctx context.Context, typed string) (none record.StackID, _ error) {
	ids, err := ws.FindStacks(ctx, typed)
	if err != nil {
		return none, err
	}
	if len(ids) > 1 || assembly.IsPattern(typed) {
		return none, words.NameOneStack.With(typed, ShortList(lists.Map(ids, func(id record.StackID) string { return ws.ShortName(ctx, id) })))
	}
	return ids[0], nil
}

// SeveralStacks is the error for a name that matches more than one stack.
func SeveralStacks(typed string, ids []record.StackID) error {
	list := strings.Join(fullNames(ids), ", ")
	if slices.ContainsFunc(ids, func(id record.StackID) bool { return id.Scope.Region != ids[0].Scope.Region }) {
		return words.AmbiguousStackRegion.With(typed, list)
	}
	return words.AmbiguousStack.With(typed, list)
}

func (ws *Workspace) unknownStack(typed string, all []record.StackID) error {
	if len(all) == 0 {
		return words.NoStackYet.With(typed, ws.Line("plan", "FILE"))
	}
	names := lists.Map(all, func(id record.StackID) string { return id.Name })
	return words.NoSuchStack.With(typed, cmp.Or(template.DidYouMean(typed, names), "; it has "+ShortList(fullNames(all))))
}

func fullNames(ids []record.StackID) []string {
	names := lists.Map(ids, record.StackID.String)
	slices.Sort(names)
	return names
}

// Narrow chooses among stacks that share a name: first by the account of --profile or --role-arn, and then by the other
// flags and the store. Credentials that do not work are an error only if several stacks remain.
func (ws *Workspace) Narrow(ctx context.Context, ids []record.StackID) ([]record.StackID, error) {
	if len(ids) < 2 {
		return ids, nil
	}
	ids, signInErr := ws.InChosenAccount(ctx, ids)
	ids, err := ws.Read(ctx, func(v record.View) ([]record.StackID, error) { return ws.narrowOffline(v, ids) })
	if err == nil && len(ids) > 1 {
		return ids, signInErr
	}
	return ids, err
}

// InChosenAccount returns the stacks in the account that --profile or --role-arn leads to. It returns all of ids if
// there is no such flag, if none is in that account, or with an error. It calls AWS only if their accounts differ.
func (ws *Workspace) InChosenAccount(ctx context.Context, ids []record.StackID) ([]record.StackID, error) {
	inAWS := lists.Filter(ids, func(id record.StackID) bool { return !id.Scope.IsLocal() })
	accounts := lists.Unique(lists.Map(inAWS, func(id record.StackID) string { return id.Scope.Account }))
	hasChosen := ws.Profile != "" || ws.Role != ""
	if !hasChosen || len(accounts) < 2 {
		return ids, nil
	}
	listed := optional.Value(ws.Listed(inAWS[0].Name)) // A mistake in reclaim.yaml must not hide a stack.
	reached := ws.DestinationOf(ctx, Route{Profile: listed.Profile, Region: inAWS[0].Scope.Region}, listed.Role)
	isReached := func(id record.StackID) bool { return id.Scope.Account == reached.Scope.Account }
	return lists.Or(lists.Filter(inAWS, isReached), ids), reached.Err
}

// narrowOffline first filters by --region and --scope, and returns ids unchanged if no stack matches. It then prefers
// live stacks to destroyed stacks, and those to stacks that were only planned. Within that group it prefers stacks for
// which InThisCloud is true.
func (ws *Workspace) narrowOffline(v record.View, ids []record.StackID) ([]record.StackID, error) {
	var live, deployed, selected []record.StackID
	for _, id := range ids {
		otherRegion := ws.Region != "" && ws.Region != id.Scope.Region
		otherScope := ws.Scope != "" && !id.Matches(id.Name+"@"+ws.Scope)
		if otherRegion || otherScope {
			continue
		}
		selected = append(selected, id)
		planned, planErr := OnlyPlanned(v, id)
		records, bad, recordErr := v.Records(id)
		if err := errors.Join(planErr, recordErr); err != nil {
			return nil, err
		}
		if _, locked, err := v.Lock(id); locked || err != nil || len(records)+len(bad) > 0 { // an unreadable lock counts too
			live = append(live, id)
		}
		if !planned {
			deployed = append(deployed, id)
		}
	}
	for _, group := range [][]record.StackID{live, deployed, selected} {
		if here := lists.Filter(group, ws.InThisCloud); here != nil {
			return here, nil
		}
		if group != nil {
			return group, nil
		}
	}
	return ids, nil
}

// InThisCloud reports whether a stack is in the cloud that the environment selects: AWS or a simulator. It keeps a
// simulated stack from making a real stack's name ambiguous, and vice versa.
func (ws *Workspace) InThisCloud(id record.StackID) bool {
	if ws.Getenv("AWS_ENDPOINT_URL") == "" {
		return !id.Scope.IsSimulated()
	}
	sim := ws.Getenv("RECLAIM_SIM")
	return sim == "" || id.Scope.Endpoint == sim
}

// OnlyPlanned reports whether a stack has no runs, records or tombstones, so that the store has at most its plans.
func OnlyPlanned(v record.View, id record.StackID) (bool, error) {
	runs, err := v.Runs(id)
	records, bad, recordErr := v.Records(id)
	tombstones, tombstoneErr := v.Tombstones(id)
	return len(runs)+len(records)+len(bad)+len(tombstones) == 0, errors.Join(err, recordErr, tombstoneErr)
}

// PlannedByMistake reports whether a stack was never deployed, and a deployed stack with the same name in another Region
// was planned more recently. The plans are kept, because a pipeline may still apply one.
func PlannedByMistake(v record.View, id record.StackID, all []record.StackID) bool {
	return slices.ContainsFunc(all, func(other record.StackID) bool {
		if other == id || other.Name != id.Name || other.Scope.Account != id.Scope.Account {
			return false
		}
		unused, err := OnlyPlanned(v, id)
		if runs := optional.Value(v.Runs(other)); !unused || err != nil || len(runs) == 0 {
			return false
		}
		mine := optional.Value(plan.Last(v, id))
		theirs := optional.Value(plan.Last(v, other))
		return mine != nil && theirs != nil && theirs.MadeAt.After(mine.MadeAt)
	})
}

// DeployedBy returns the ID of another store that has deployed this stack, according to the tags that a plan found, or
// "".
func DeployedBy(p *plan.Plan) string {
	if p == nil {
		return ""
	}
	for i := range p.Items {
		if store := p.Items[i].OtherStore; store != "" {
			return store
		}
	}
	return ""
}

// ShortName returns the name that identifies a stack on a command line: the plain name, or NAME@SCOPE if another stack
// in the store has the same name.
func (ws *Workspace) ShortName(ctx context.Context, id record.StackID) string {
	name := optional.Value(ws.Read(ctx, func(v record.View) (string, error) { return ShortName(v, id), nil }))
	return cmp.Or(name, id.String())
}

// ShortName is like Workspace.ShortName, but reads from a view of the store that is already open.
func ShortName(v record.View, id record.StackID) string {
	all, err := v.Stacks()
	if err != nil || slices.ContainsFunc(all, func(other record.StackID) bool { return other.Name == id.Name && other != id }) {
		return id.String()
	}
	return id.Name
}
