package app

import (
	"cmp"
	"context"
	"errors"
	"os"
	"slices"
	"strings"

	"reclaim/engine/deploy"
	"reclaim/engine/input/template"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// StackIDs lists the stacks in the store.
func (a *App) StackIDs(ctx context.Context) ([]record.StackID, error) {
	return read(ctx, a, record.View.Stacks)
}

// isLeftToCloudFormation reports whether the stacks of a name were all exported, or given back after a trial.
func (a *App) isLeftToCloudFormation(ctx context.Context, name string) bool {
	ids := a.named(ctx, name)
	for _, id := range ids {
		runs, _ := a.runs(ctx, id) // This only chooses a sentence.
		if !record.CustodyOf(runs).IsLeftToCloudFormation() {
			return false
		}
	}
	return len(ids) > 0
}

// named lists the stacks of one name. It returns nil if the store cannot be read.
func (a *App) named(ctx context.Context, name string) []record.StackID {
	ids, _ := a.StackIDs(ctx)
	return slices.DeleteFunc(ids, func(id record.StackID) bool { return id.Name != name })
}

// FindStack resolves NAME or NAME@SCOPE.
func (a *App) FindStack(ctx context.Context, typed string) (record.StackID, error) {
	return read(ctx, a, func(v record.View) (none record.StackID, _ error) {
		all, err := v.Stacks()
		matches := lists.Filter(all, func(id record.StackID) bool { return id.Matches(typed) })
		if err == nil && len(matches) > 1 {
			matches, err = a.narrow(v, matches)
		}
		switch {
		case err != nil:
			return none, err
		case len(matches) == 0:
			return none, a.unknownStack(typed, all)
		case len(matches) > 1:
			return none, severalStacks(typed, matches)
		}
		return matches[0], nil
	})
}

func severalStacks(typed string, ids []record.StackID) error {
	list := strings.Join(fullNames(ids), ", ")
	if slices.ContainsFunc(ids, func(id record.StackID) bool { return id.Scope.Region != ids[0].Scope.Region }) {
		return words.NamesakesInRegions.With(typed, list)
	}
	return words.Namesakes.With(typed, list)
}

func (a *App) unknownStack(typed string, all []record.StackID) error {
	if len(all) == 0 {
		return words.NoStackYet.With(typed, a.Line("plan", "FILE"))
	}
	names := lists.Map(all, func(id record.StackID) string { return id.Name })
	return words.NoSuchStack.With(typed, cmp.Or(template.DidYouMean(typed, names), "; it has "+ShortList(fullNames(all))))
}

func fullNames(ids []record.StackID) []string {
	names := lists.Map(ids, record.StackID.String)
	slices.Sort(names)
	return names
}

// narrow picks among stacks of one name: by --region and --scope, then live ones before destroyed ones before planned ones,
// then those in this shell's cloud.
func (a *App) narrow(v record.View, ids []record.StackID) ([]record.StackID, error) {
	var live, deployed, selected []record.StackID
	for _, id := range ids {
		otherRegion := a.Region != "" && a.Region != id.Scope.Region
		otherScope := a.Scope != "" && !id.Matches(id.Name+"@"+a.Scope)
		if otherRegion || otherScope {
			continue
		}
		selected = append(selected, id)
		planned, planErr := onlyPlanned(v, id)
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
		if here := lists.Filter(group, a.inThisCloud); here != nil {
			return here, nil
		}
		if group != nil {
			return group, nil
		}
	}
	return ids, nil
}

// inThisCloud keeps a trial in a simulated cloud from making the real stack's name ambiguous, and the other way round.
func (a *App) inThisCloud(id record.StackID) bool {
	if a.Getenv("AWS_ENDPOINT_URL") == "" {
		return !isSimulated(id.Scope)
	}
	sim := a.Getenv("RECLAIM_SIM")
	return sim == "" || id.Scope.Endpoint == sim
}

func isSimulated(scope resource.Scope) bool { return strings.HasPrefix(scope.Endpoint, "sim-") }

// onlyPlanned reports whether the store has nothing of a stack but plans.
func onlyPlanned(v record.View, id record.StackID) (bool, error) {
	runs, err := v.Executions(id)
	records, bad, recordErr := v.Records(id)
	notes, noteErr := v.Tombstones(id)
	return len(runs)+len(records)+len(bad)+len(notes) == 0, errors.Join(err, recordErr, noteErr)
}

// plannedByMistake reports whether a stack has only plans, and its deployed namesake in another region was planned since.
// The plans stay, since a pipeline may still apply one.
func plannedByMistake(v record.View, id record.StackID, all []record.StackID) bool {
	return slices.ContainsFunc(all, func(other record.StackID) bool {
		if other == id || other.Name != id.Name || other.Scope.Account != id.Scope.Account {
			return false
		}
		unused, err := onlyPlanned(v, id)
		if runs, _ := v.Executions(other); !unused || err != nil || len(runs) == 0 {
			return false
		}
		mine, _ := plan.Last(v, id) // "state check" reports an unreadable plan
		theirs, _ := plan.Last(v, other)
		return mine != nil && theirs != nil && theirs.MadeAt.After(mine.MadeAt)
	})
}

// removeIfOnlyPlanned removes a stack that this store never deployed. Its result is nil if the stack has more than plans.
// If another store deployed it, it also fails, because the resources are still there.
func (a *App) removeIfOnlyPlanned(ctx context.Context, id record.StackID) (*Result, error) {
	st, err := a.Store()
	if err != nil {
		return nil, err
	}
	if planned, err := read(ctx, a, func(v record.View) (bool, error) { return onlyPlanned(v, id) }); !planned || err != nil {
		return nil, err
	}
	if err := checkNoRunMissing(ctx, st, id); err != nil {
		return nil, err
	}
	last, _ := read(ctx, a, func(v record.View) (*plan.Plan, error) { return plan.Last(v, id) }) // an unreadable plan goes too
	if err := st.ForgetPlans(ctx, id); err != nil {
		return nil, err
	}
	if other := deployedBy(last); other != "" {
		return nil, blockedBy(words.DeployedByOther.With(other, id))
	}
	return &Result{Outcome: deploy.Outcome{Items: []deploy.ItemResult{}, Summary: words.RemovedPlans.With(id).String()}}, nil
}

// deployedBy returns the store whose tags for this stack a plan has found, or "".
func deployedBy(p *plan.Plan) string {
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

// ShortName returns the shortest name that identifies a stack on a command line.
func (a *App) ShortName(ctx context.Context, id record.StackID) string {
	name, _ := read(ctx, a, func(v record.View) (string, error) { return shortName(v, id), nil })
	return cmp.Or(name, id.String())
}

func shortName(v record.View, id record.StackID) string {
	all, err := v.Stacks()
	if err != nil || slices.ContainsFunc(all, func(other record.StackID) bool { return other.Name == id.Name && other != id }) {
		return id.String()
	}
	return id.Name
}

// InferStack is FindStack for commands that change nothing. It also takes a stack's template file, and "" for the only stack.
func (a *App) InferStack(ctx context.Context, typed string) (record.StackID, error) {
	id, notFound := a.FindStack(ctx, typed)
	_, statErr := os.Stat(typed)
	mayInfer := typed == "" || statErr == nil
	if notFound == nil || !mayInfer {
		return id, notFound
	}
	stacks, err := a.Stacks(ctx)
	if deployed := lists.Filter(stacks, func(s Status) bool { return s.Last != nil }); typed == "" && deployed != nil {
		stacks = deployed
	}
	stacks = lists.Filter(stacks, func(s Status) bool { return typed == "" || s.Template == fileutil.Absolute(typed) })
	if here := lists.Filter(stacks, func(s Status) bool { return a.inThisCloud(s.ID) }); here != nil {
		stacks = here
	}
	switch {
	case err != nil:
		return id, err
	case len(stacks) == 1:
		return stacks[0].ID, nil
	case len(stacks) > 1:
		names := lists.Map(stacks, func(s Status) string { return a.ShortName(ctx, s.ID) })
		return record.StackID{}, words.NameStack.With(ShortList(names))
	case typed == "":
		return id, words.NoStacks.With(a.Line("plan", "FILE"))
	default:
		return id, notFound
	}
}
