package decide

import (
	"context"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// While debugging, somebody adds the route "GET /orders" without a sign-in to an API, and forgets it. No read of the API
// or of its recorded routes shows that. This file lists the API's routes, for "reclaim drift" and before the API's
// delete. An ordinary plan does not, because the list costs a call.

// AddedRoutes compares the routes of the record's API with those that the store's stacks declare. It returns a field for
// each other route, or one for the whole list if that could not be read. It returns nil for any other type.
func (s *Subject) AddedRoutes(ctx context.Context) ([]diff.Field, error) {
	list := s.Provider.Schema().Routes
	lister, canList := s.Provider.(resource.RouteLister)
	if list == nil || !canList || s.Record == nil || s.Record.Status == record.Creating {
		return nil, nil
	}
	api := &resource.Observation{Key: s.Record.Key, Params: value.Map{}, Gaps: map[value.Path]resource.Gap{}}
	routes, err := lister.ListRoutes(ctx, api, s.Record.Params, s.Record.Pending)
	if err != nil {
		return nil, words.RoutesUnread.With(err)
	}
	items := lists.Map(s.undeclaredRoutes(list, routes), func(r resource.Route) value.Value {
		return value.OfMap(value.Map{resource.RouteKey: value.Of(r.Name), resource.RouteAuthorization: value.Of(r.Authorization)})
	})
	if len(items) > 0 {
		api.Params[list.Name] = value.ListOf(items...)
	}
	return diff.Compare(diff.Input{
		Schema: &resource.Schema{Type: s.Record.Type, Params: list.Fields()}, Observed: api, Sealer: s.Sealer,
		Deployed: true, Accepted: s.Record.Accepted, Managed: s.ignored(),
	}).Fields, nil
}

// undeclaredRoutes returns the routes that no record claims. The records at the start of a run count too, because the
// list may still have a route that the run has deleted.
func (s *Subject) undeclaredRoutes(list *resource.RouteList, routes []resource.Route) []resource.Route {
	isRoute := func(r *record.Record) bool { return r.Type == list.Type && r.Claim != "" }
	claims := map[string]bool{}
	for r := range s.shared.atStart.All {
		if isRoute(r) {
			claims[r.Claim] = true
		}
	}
	for _, r := range s.shared.records.Find(isRoute) {
		claims[r.Claim] = true
	}
	p, _ := s.shared.env.Cloud.Provider(list.Type) // An API's provider comes with that of its routes.
	return lists.Filter(routes, func(r resource.Route) bool {
		return !claims[p.Schema().Claim(s.Stack.Scope, r.Key)] && !claims[p.Schema().ClaimNatural(s.Stack.Scope, r.Key)]
	})
}

// DriftOfRoutes adds the routes that somebody has added to the drift item of an API that was found.
func (sh *Shared) DriftOfRoutes(ctx context.Context, r *record.Record, p resource.Provider, it *plan.DriftItem) {
	found := []verdict.Kind{verdict.DriftNone, verdict.DriftOutside, verdict.DriftDiffers}
	if p.Schema().Routes == nil || !slices.Contains(found, it.State) {
		return
	}
	s := sh.NewInput(Request{ID: r.ID, Gen: r.Gen, Provider: p}).subject
	fields, err := s.AddedRoutes(ctx)
	it.Fields = append(it.Fields, fields...)
	switch {
	case err != nil && it.State == verdict.DriftNone:
		it.Set(verdict.ReadFailed, words.DriftUnread.With(err))
	case err != nil:
		it.Also(words.DriftUnread.With(err))
	case it.State == verdict.DriftNone && len(plan.Outside(fields)) > 0:
		it.State = verdict.DriftOutside
	}
}
