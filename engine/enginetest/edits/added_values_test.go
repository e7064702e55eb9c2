//go:build long

package edits

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"reclaim/engine/deploy"
	"reclaim/engine/support/lists"
)

// keptProperties has, by kind, properties that AWS keeps or refuses to remove when an update drops them. The catalog lacks
// them or calls them required, because an ordinary removal would differ from a fresh deploy.
var keptProperties = map[string][]property{
	"Alias": {description},
	"Api":   {has("Version", optional, "v2"), has("DisableExecuteApiEndpoint", optional, "true")},
	"Balancer": {
		has("LoadBalancerAttributes", optional, `[{Key: idle_timeout.timeout_seconds, Value: "5"}]`),
		has("SecurityGroups", optional, "[sg-0a1b2c3d0a1b2c3d0]"),
	},
	"Cluster": {has("ClusterSettings", optional, "[{Name: containerInsights, Value: enabled}]")},
	"Database": {
		has("BackupRetentionPeriod", optional, "14"),
		has("CopyTagsToSnapshot", optional, "true"),
		has("PreferredMaintenanceWindow", optional, `"sun:03:00-sun:04:00"`),
	},
	"Fleet": {
		has("HealthCheckGracePeriod", optional, "5"),
		has("Cooldown", optional, `"10"`),
		has("TerminationPolicies", optional, "[OldestInstance]"),
	},
	"Integration": {has("TimeoutInMillis", optional, "500")},
	"Machine":     {has("TracingConfiguration", optional, "{Enabled: true}")},
	"Queue":       {has("SqsManagedSseEnabled", optional, "false")},
	"RestApi": {
		description,
		has("ApiKeySourceType", optional, "AUTHORIZER"),
		has("DisableExecuteApiEndpoint", optional, "true"),
		has("MinimumCompressionSize", optional, "10"),
	},
	"Role":   {has("MaxSessionDuration", optional, "7200")},
	"Route":  {has("OperationName", optional, "list")},
	"Secret": {description},
	"Server": {
		has("MetadataOptions", optional, "{HttpPutResponseHopLimit: 3}"),
		has("InstanceInitiatedShutdownBehavior", optional, "terminate"),
	},
	"Service": {
		has("DeploymentConfiguration", optional, "{MinimumHealthyPercent: 0}", "{DeploymentCircuitBreaker: {Enable: true, Rollback: false}}"),
		has("PlacementStrategies", optional, "[{Type: random}]"),
		has("EnableECSManagedTags", optional, "true"),
	},
	"Targets": {
		has("HealthCheckPath", optional, "/helth"),
		has("Matcher", optional, `{HttpCode: "204"}`),
		has("TargetGroupAttributes", optional, `[{Key: deregistration_delay.timeout_seconds, Value: "5"}]`),
	},
}

// An additionStory is a release that adds a property which AWS keeps, and often swaps a function's grant and code too. Its
// rollback may be killed, and a hotfix follows. The user passes only --yes, and runs the suggested commands.
type additionStory struct {
	undoStory
	added  string // the property's name
	killAt int    // the rollback's changing call after which it is killed, or 0
}

func drawAddition(t *rapid.T) additionStory {
	a := &author{t: t}
	name := pick(t, slices.Sorted(maps.Keys(keptProperties)))
	added := pick(t, keptProperties[name])
	id := a.add(kindNamed(name))
	a.template.find(id).lack(added)
	swapGrant := func() {}
	if !a.oneIn(3) {
		swapGrant = a.addGrantee()
	}
	s := additionStory{added: added.name, killAt: pick(t, upTo(5))}
	s.good = a.template.withDefaults()
	a.template = a.template.clone()
	a.set(*a.template.find(id), added, pick(t, added.values))
	swapGrant()
	s.bad = a.template.withDefaults()
	return s
}

// lack lets a resource have a property, and leaves that unset.
func (r *resource) lack(p property) {
	extended := *r.kind
	others := lists.Filter(extended.properties, func(other property) bool { return other.name != p.name })
	extended.properties = append(others, p)
	r.kind = &extended
	delete(r.settings, p.name)
}

// addGrantee adds a function whose role has a policy. It returns an edit that sends other code, and removes or swaps that grant.
func (a *author) addGrantee() (swapGrant func()) {
	function := a.add(kindNamed("Function"))
	role := references(a.template.find(function).settings["Role"])[0]
	grant := func(action string) string {
		return "[{PolicyName: own, PolicyDocument: " + policy(`Action: `+action+`, Resource: "*"`) + "}]"
	}
	a.template.find(role).settings["Policies"] = grant(`["logs:PutLogEvents", "sns:Publish"]`)
	return func() {
		a.template.find(function).settings["Code"] = `{ZipFile: "print(2)"}`
		a.template.find(role).settings["Policies"] = pick(a.t, []string{
			"[]", grant(`"logs:PutLogEvents"`), grant(`["logs:PutLogEvents", "sqs:SendMessage"]`),
		})
	}
}

// S24, S97, S98
func TestAReleaseThatAddsAndRevokesIsRolledBackAndHeld(t *testing.T) {
	t.Parallel()
	stories := rapid.Custom(drawAddition)
	for i := range *undos {
		seed := *firstUndo + i
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			t.Parallel()
			s := stories.Example(seed)
			if failed, log := inWorld(t, s.play); failed != nil {
				t.Fatalf("BROKEN: %s\n%s\n%s\n%s", failed.check, failed.detail, story{{template: s.good}, {template: s.bad}}, log)
			}
		})
	}
}

func (s additionStory) play(pl *player) {
	u := s.release(pl)
	p := u.start()
	if s.killAt > 0 {
		p.mishap = mishap{kind: killedAfterCall, after: s.killAt - 1}
	}
	exit := u.runIn(p, append(u.rollback.Args(), "--parallel", "1"))
	if p.struck() {
		exit = u.run(append(u.rollback.Args(), "--resume")...)
	}
	if strings.Contains(u.lastOutput(), "--allow-data-loss") { // A database loses its older backups.
		exit = u.run(u.firstSuggestion()...)
	}
	if exit == deploy.ExitBlocked {
		u.checkLeavesOnly(s.added, exit)
	} else {
		u.checkUndone(exit)
	}
	u.tryHotfixDuringHold()
}

// tryHotfixDuringHold merges a new parameter on top of the bad release. It must not deploy, with --only or with the rest.
func (u *undoer) tryHotfixDuringHold() {
	restored := u.picture()
	hotfix := resourceOf("Parameter", "Hotfix0", settings{"Type": "String", "Value": "fixed"})
	args := u.checkOut(append(u.story.bad.clone(), hotfix)).Args()
	for _, flags := range [][]string{{"--only", hotfix.id}, nil} {
		exit := u.run(slices.Concat(args, flags)...)
		if now := u.picture(); exit != deploy.ExitBlocked || !slices.Equal(now, restored) {
			fail("a hotfix has passed the hold", "exit %d with %q", exit, now.minus(restored))
		}
	}
}
