package app

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// cdk.json may name a profile and a region. But an app may have been deployed without them: by an earlier release, or by a pipeline
// that lacks the profile. So they are one of two routes to AWS, and the place where the app is known to belong decides between them.

// A route is what an app's settings add to the flags and the shell. The zero route adds nothing.
type route struct{ profile, region string }

func (r route) String() string {
	var parts []string
	if r.profile != "" {
		parts = append(parts, "profile "+r.profile)
	}
	if r.region != "" {
		parts = append(parts, "region "+r.region)
	}
	return strings.Join(parts, " and ")
}

// A choice is the route of a stack, with the note that names it.
type choice struct {
	route
	notes words.Facts
}

// routeOf returns what was chosen for a stack of a CDK app. A stack with a profile in reclaim.yaml takes nothing from cdk.json.
func (a *App) routeOf(stack string, listed project.Stack) (c choice) {
	if stored, ok := a.cdkRoutes.Load(stack); ok && listed.Profile == "" {
		c = stored.(choice)
	}
	return c
}

func (a *App) setRoute(stack string, chosen choice) { a.cdkRoutes.Store(stack, chosen) }

func (a *App) hasRoute(stack string) bool {
	_, isChosen := a.cdkRoutes.Load(stack)
	return isChosen
}

// A destination is where a route leads.
type destination struct {
	route
	cloud Cloud
	scope resource.Scope
	err   error
}

func (a *App) destinationOf(ctx context.Context, r route, role string) *destination {
	d := &destination{route: r}
	d.cloud, d.err = a.openCloud(ctx, project.Stack{Profile: r.profile, Role: role}, r.region, a.Types.anyCloudType())
	if d.err == nil {
		d.scope, d.err = verify(ctx, d.cloud)
	}
	return d
}

func (d *destination) String() string {
	if d.err != nil {
		return fmt.Sprintf("no account (%v)", d.err)
	}
	return d.scope.Account + "/" + d.scope.Region
}

// A place is where an app is known to belong.
type place struct {
	stack           string // "" if --scope names it
	account, region string
	// reclaim.yaml can lead a stack there by a role or a region of its own, whatever the route.
	anyAccount, anyRegion bool
}

func (p place) String() string { return p.account + "/" + p.region }

func (p place) inAccountOf(d *destination) bool {
	return d.err == nil && (p.anyAccount || p.account == d.scope.Account)
}

func (p place) isAt(d *destination) bool {
	return p.inAccountOf(d) && (p.anyRegion || p.region == d.scope.Region)
}

func reaches(d *destination, places []place, test func(place, *destination) bool) bool {
	return slices.ContainsFunc(places, func(p place) bool { return test(p, d) })
}

// A crossroads chooses between the route of an app's settings and that of the shell.
type crossroads struct {
	app      *App
	settings *assembly.Settings
	file     project.File
	// only is the stack whose plan is made again or deployed. It alone says where the app belongs, unless it is zero.
	only record.StackID

	bySettings, byShell *destination // nil until needed
}

// newCrossroads first refuses the settings that would make cdk connect in another way.
func (a *App) newCrossroads(s *assembly.Settings, only record.StackID) (*crossroads, error) {
	file, err := a.Project()
	if err != nil {
		return nil, err
	}
	namedByCaller := cmp.Or(a.Profile, a.Role, a.Scope, a.Getenv("AWS_PROFILE")) != ""
	accountIsNamed := namedByCaller || !only.IsZero()
	for _, entry := range file.AppStacks {
		accountIsNamed = accountIsNamed || cmp.Or(entry.Profile, entry.Role, entry.Scope()) != ""
	}
	if err := s.CheckConnection(a.Getenv, accountIsNamed); err != nil {
		return nil, blockedBy(err)
	}
	return &crossroads{app: a, settings: s, file: file, only: only}, nil
}

// offered is the part of the settings that no flag overrides.
func (c *crossroads) offered() (r route) {
	if c.app.Profile == "" {
		r.profile = c.settings.Profile
	}
	if c.app.Region == "" {
		r.region = c.settings.Region
	}
	return r
}

// source names the files that offer the route.
func (c *crossroads) source() string {
	r := c.offered()
	switch {
	case r.region == "":
		return c.settings.From("profile")
	case r.profile == "":
		return c.settings.From("region")
	}
	return c.settings.From("profile", "region")
}

// places returns where the app belongs, by the stacks that were deployed from its folder or have one of the names.
// --scope narrows those down, and stands for them if it names none.
func (c *crossroads) places(ctx context.Context, names []string) (known []place) {
	a := c.app
	add := func(stack, scope string) {
		listed := c.file.Entry(stack)
		account, region, inAWS := strings.Cut(scope, "/")
		region, _, _ = strings.Cut(region, "+") // an endpoint follows
		isSelected := a.Scope == "" || strings.Contains(a.Scope, account+"/"+region)
		if inAWS && isSelected && listed.Profile == "" {
			hasOwnRole := listed.Role != "" && a.Role == ""
			hasOwnRegion := listed.Region != "" && a.Region == ""
			known = append(known, place{stack: stack, account: account, region: region, anyAccount: hasOwnRole, anyRegion: hasOwnRegion})
		}
	}
	if !c.only.IsZero() {
		add(c.only.Name, c.only.Scope.String())
		return known
	}
	for _, id := range a.stacksOfApp(ctx, c.settings.OutputDir(), names) {
		add(id.Name, id.Scope.String())
	}
	for _, name := range names {
		add(name, c.file.Entry(name).Scope())
	}
	if len(known) > 0 {
		return known
	}
	for scope := range strings.SplitSeq(a.Scope, ",") {
		add("", scope)
	}
	ownsAccount := func(name string) bool { return c.file.Entry(name).Role+c.file.Entry(name).Profile != "" }
	for i := range known {
		known[i].anyAccount = len(names) > 0 && len(lists.Filter(names, ownsAccount)) == len(names)
	}
	return known
}

// choose returns the route that leads to the known places. If it is not sure, the regions of the app's stacks must confirm it.
func (c *crossroads) choose(ctx context.Context, known []place) (d *destination, isSure bool) {
	if c.bySettings == nil {
		c.bySettings = c.app.destinationOf(ctx, c.offered(), "")
	}
	settings := c.bySettings
	isElsewhere := func(p place) bool { return !p.isAt(settings) }
	if c.offered() == (route{}) || !slices.ContainsFunc(known, isElsewhere) {
		return settings, true
	}
	if c.byShell == nil {
		c.byShell = c.app.destinationOf(ctx, route{}, "")
	}
	shell := c.byShell
	settingsArrive := reaches(settings, known, place.isAt)
	shellArrives := reaches(shell, known, place.isAt)
	switch {
	case settings.scope == shell.scope: // The settings redirect nothing, or neither route works.
		return settings, true
	case settingsArrive:
		return settings, !shellArrives
	case shellArrives:
		return shell, true
	case reaches(settings, known, place.inAccountOf):
		return settings, false
	case settings.err != nil, reaches(shell, known, place.inAccountOf):
		return shell, false
	}
	return settings, false
}

// confirms reports whether a route leads the app's stacks to their known places, and leaves none behind that the shell would reach.
// For example, an app in eu-west-1 often has one stack that names us-east-1.
func (c *crossroads) confirms(d *destination, known []place, all *assembly.Assembly) bool {
	confirmed := false
	for _, p := range known {
		isMeant := func(s *assembly.Stack) bool { return p.stack == "" || p.stack == s.Name }
		arrives := func(s *assembly.Stack) bool {
			region := cmp.Or(c.app.Region, c.file.Entry(s.Name).Region, s.Region, d.scope.Region)
			return isMeant(s) && p.inAccountOf(d) && p.region == region
		}
		switch {
		case slices.ContainsFunc(all.Stacks, arrives):
			confirmed = true
		case p.stack == "": // --scope may name more than is needed.
		case slices.ContainsFunc(all.Stacks, isMeant), p.isAt(c.byShell):
			return false
		}
	}
	return confirmed
}

// travel gets an app's assembly by the right route, and keeps that route for its stacks.
// Only the assembly has the names of the stacks, so the app runs again if they call for the other route.
func (c *crossroads) travel(ctx context.Context, run func(*destination) (*assembly.Assembly, error)) (*assembly.Assembly, error) {
	var known []place
	isOffered := c.offered() != route{}
	if isOffered {
		known = c.places(ctx, lists.SortedKeys(c.file.AppStacks))
	}
	guess, _ := c.choose(ctx, known)
	if guess.err != nil && isOffered && len(known) == 0 { // An imported stack is known only by its name.
		guess = c.app.destinationOf(ctx, route{}, "")
	}
	if guess.err != nil {
		return nil, c.failure(c.bySettings)
	}
	all, err := run(guess)
	if err != nil {
		return nil, err
	}
	if isOffered {
		known = c.places(ctx, lists.Map(all.Stacks, func(s *assembly.Stack) string { return s.Name }))
	}
	d, isSure := c.choose(ctx, known)
	if d.err != nil {
		return nil, c.failure(c.bySettings)
	}
	if d.route != guess.route {
		all, err = run(d)
	}
	if err != nil {
		return nil, err
	}
	if !isSure && !c.confirms(d, known, all) {
		belongs := slices.Compact(slices.Sorted(slices.Values(lists.Map(known, place.String))))
		return nil, blockedBy(words.SettingsUnclear.With(ShortList(belongs), c.offered(), c.source(), c.bySettings, c.byShell))
	}
	chosen := choice{route: d.route}
	switch {
	case !isOffered:
	case d == c.bySettings:
		chosen.notes = words.Facts{words.SettingsFollowed.With(c.source(), d.route)}
	default:
		chosen.notes = words.Facts{words.SettingsPassedOver.With(c.source(), c.offered(), d)}
	}
	for _, s := range all.Stacks {
		c.app.setRoute(s.Name, chosen)
	}
	return all, nil
}

// failure says where the route came from that does not work.
func (c *crossroads) failure(d *destination) error {
	if d.route == (route{}) {
		return d.err
	}
	return fmt.Errorf("%s: %w", words.SettingsFollowed.With(c.source(), d.route).String(), d.err)
}

// routeAssembly chooses the route for an assembly that is not made anew. It calls AWS only if the settings offer one.
func (a *App) routeAssembly(ctx context.Context, s *assembly.Settings, all *assembly.Assembly, only record.StackID) error {
	c, err := a.newCrossroads(s, only)
	if err != nil || c.offered() == (route{}) {
		return err
	}
	_, err = c.travel(ctx, func(*destination) (*assembly.Assembly, error) { return all, nil })
	return err
}

// stacksOfApp returns the stacks in this cloud that were deployed from an output folder, or that have one of the names and resources.
func (a *App) stacksOfApp(ctx context.Context, outputDir string, names []string) []record.StackID {
	// An older store is migrated here, since a stack that was overlooked would be created again elsewhere.
	ids, _ := a.StackIDs(ctx) // the plan reports an unreadable store
	found := lists.Filter(ids, func(id record.StackID) bool {
		if !slices.Contains(names, id.Name) {
			return false
		}
		state, _ := a.Records(ctx, id)
		return len(state.Records) > 0
	})
	for _, s := range a.deployedFromFolder(ctx, outputDir) {
		found = append(found, s.id)
	}
	return lists.Filter(found, func(id record.StackID) bool { return !id.Scope.IsLocal() && a.inThisCloud(id) })
}

// offlineRegion is what an app is told without an account: the region of its settings, unless it is deployed only elsewhere.
func (a *App) offlineRegion(ctx context.Context, s *assembly.Settings) string {
	shell := cmp.Or(a.Region, a.Getenv("AWS_REGION"))
	if a.Region != "" || s.Region == "" {
		return shell
	}
	regions := lists.Map(a.stacksOfApp(ctx, s.OutputDir(), nil), func(id record.StackID) string { return id.Scope.Region })
	if len(regions) > 0 && !slices.Contains(regions, s.Region) {
		return shell
	}
	return s.Region
}

// profileOfRecorded returns the profile in the settings of a recorded stack's app, if that leads to the stack. Otherwise it is "".
func (a *App) profileOfRecorded(ctx context.Context, id record.StackID, listed project.Stack) string {
	runs, _ := a.runs(ctx, id) // the command reports an unreadable stack
	for _, run := range slices.Backward(runs) {
		if run.Basis.CDK.Stack == "" || run.Template == "" {
			continue
		}
		s, _ := a.settingsOf(run.Template) // A mistake in cdk.json must not stop a destroy.
		if s == nil {                      // The stack was deployed from another checkout.
			s, _ = a.settingsOf(fileutil.Absolute("."))
		}
		if s == nil || s.Profile == "" {
			return ""
		}
		if a.destinationOf(ctx, route{s.Profile, id.Scope.Region}, listed.Role).scope != id.Scope {
			return ""
		}
		return s.Profile
	}
	return ""
}
