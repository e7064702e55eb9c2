//go:build long

package edits

import (
	"fmt"
	"hash/crc32"
	"slices"

	"pgregory.net/rapid"
)

// Stories about publications, and the aliases and stages that serve them.

// releaseLabel has no values, because only published sets it.
var releaseLabel = has("Description", immutable)

// entryKinds serve a publication.
var entryKinds = []string{"Alias", "Alias", "MachineAlias", "RestStage"}

// methodKinds are the routes that a REST API may have. The first is in every template, since AWS deploys no API without a method.
var methodKinds = []string{"Get", "Put", "Post"}

// publishingKinds appear only in these stories. The opaque property of a copied kind is its code, and the others are its configuration.
var publishingKinds = []*kind{
	{name: "Flow", typ: "AWS::StepFunctions::StateMachine", single: true, properties: []property{
		has("StateMachineName", naming),
		has("RoleArn", required, "!GetAtt <Role>.Arn"),
		has("DefinitionString", required|opaque, "'"+definition("one")+"'", "'"+definition("two")+"'", "'"+definition("three")+"'"),
		has("TracingConfiguration", required, "{Enabled: true}", "{Enabled: false}"),
		has("Tags", optional, "[{Key: team, Value: shop}]", "[{Key: team, Value: store}]"),
	}},
	{name: "FlowVersion", typ: "AWS::StepFunctions::StateMachineVersion", single: true, revision: true, copies: []string{"Flow"},
		properties: []property{has("StateMachineArn", required|immutable, "!Ref <Flow>"), releaseLabel}},
	{name: "MachineAlias", typ: "AWS::StepFunctions::StateMachineAlias", properties: []property{
		has("Name", required|immutable|unique, "live-%n"),
		has("RoutingConfiguration", required, "[{StateMachineVersionArn: !Ref <FlowVersion>, Weight: 100}]"),
	}},
	{name: "Rest", typ: "AWS::ApiGateway::RestApi", single: true, properties: []property{has("Name", required, "orders")}},
	method("Get", "GET"),
	method("Put", "PUT"),
	method("Post", "POST"),
	{name: "Deployment", typ: "AWS::ApiGateway::Deployment", single: true, revision: true, copies: methodKinds,
		properties: []property{has("RestApiId", required|immutable, "!Ref <Rest>")}},
	{name: "RestStage", typ: "AWS::ApiGateway::Stage", properties: []property{
		has("RestApiId", required|immutable, "!Ref <Rest>"),
		has("StageName", required|immutable|unique, "live%n"),
		has("DeploymentId", required, "!Ref <Deployment>"),
	}},
}

func method(name, verb string) *kind {
	backend := func(path string) string {
		return `{Type: HTTP_PROXY, IntegrationHttpMethod: ANY, Uri: "https://shop.example/` + path + `"}`
	}
	return &kind{name: name, typ: "AWS::ApiGateway::Method", single: true, properties: []property{
		has("RestApiId", required|immutable, "!Ref <Rest>"),
		has("ResourceId", required|immutable, "!GetAtt <Rest>.RootResourceId"),
		has("HttpMethod", required|immutable|unique, verb),
		has("Integration", required|opaque, backend("one"), backend("two"), backend("three")),
		has("AuthorizationType", required, "NONE", "AWS_IAM"),
	}}
}

func (r resource) isPublication() bool { return r.kind.copies != nil }

// copiedBy returns the resources that a publication copies.
func (t template) copiedBy(publication resource) template {
	return slices.DeleteFunc(slices.Clone(t), func(r resource) bool { return !slices.Contains(publication.kind.copies, r.kind.name) })
}

// published gives each publication a hash of the code that it copies, so that each release of code publishes one. The hash is a part of
// the logical ID, as in SAM and the CDK, or else the description of a publication that is then pinned.
func (t template) published() template {
	for i := range t {
		publication := &t[i]
		if !publication.isPublication() {
			continue
		}
		hash := crc32.NewIEEE()
		publication.dependsOn = nil
		for _, copied := range t.copiedBy(*publication) {
			publication.dependsOn = append(publication.dependsOn, copied.id)
			code := copied.kind.properties[slices.IndexFunc(copied.kind.properties, property.isReleased)]
			fmt.Fprint(hash, copied.kind.name, copied.settings[code.name])
		}
		if publication.keepsID {
			publication.settings[releaseLabel.name] = fmt.Sprintf("release-%X", hash.Sum32())
		} else {
			t = t.renamed(publication.id, fmt.Sprintf("%s%dOf%032x", publication.kind.name, publication.number, hash.Sum32()))
		}
	}
	return t
}

// drawPublishing draws the releases of a team whose traffic goes through an alias or a stage. Its last deploy meets no mishap.
func (about subject) drawPublishing(t *rapid.T) story {
	a := &author{t: t}
	publication := a.addEntry(pick(t, about.entryKinds))
	copied := func() resource { return pick(t, a.template.copiedBy(publication)) }
	release := func() { a.setAnyOf(copied(), property.isReleased) }
	fix := func() { a.setAnyOf(copied(), property.isPlainSetting) }
	revertAndFix := func() {
		a.revert()
		fix()
	}
	releases := []func(){release, release, release}
	if publication.kind == kindNamed("Deployment") {
		releases = append(releases, a.toggleMethod, a.toggleMethod)
	}

	s := story{{template: a.template, team: a.oneIn(8)}}
	for left := pick(t, []int{2, 3, 4}); left > 0; left-- {
		a.earlier = append(a.earlier, a.template)
		a.template = a.template.clone()
		edits := append([]func(){fix}, releases...)
		if last := s[len(s)-1]; last.mishap != (mishap{}) && last.rollback == nil {
			edits = []func(){fix, fix, fix, a.revert, a.revert, revertAndFix, release, func() {}}
		}
		pick(t, edits)()
		next := step{template: a.template}
		if a.oneIn(8) {
			next.hotfix = 1 + pick(t, upTo(12))
		}
		if left > 1 && !a.oneIn(3) {
			next.mishap = drawMishap(t, about.releaseMishaps)
			next.mishap.after *= pick(t, []int{1, 2}) // The publication comes late in a release.
		}
		if a.oneIn(max(about.rollbackEvery/2, 1)) {
			next.rollback = &mishap{}
			if a.oneIn(3) {
				*next.rollback = drawMishap(t, stopping)
			}
		}
		s = append(s, next)
	}
	return s
}

// addEntry adds an alias or stage with all that it needs. It draws how the publication is published, and returns the publication.
func (a *author) addEntry(entry *kind) resource {
	a.add(entry)
	if entry == kindNamed("RestStage") {
		a.add(kindNamed(methodKinds[0]))
		a.toggleMethod() // The first release can then remove a route.
	}
	publication := &a.template[slices.IndexFunc(a.template, resource.isPublication)]
	hasLabel := slices.ContainsFunc(publication.kind.properties, func(p property) bool { return p.name == releaseLabel.name })
	switch style := pick(a.t, upTo(3)); {
	case style == 0:
		publication.policies = retainOnDelete
	case style == 1 && hasLabel:
		publication.keepsID = true
	}
	return *publication
}

// toggleMethod adds a route to the REST API, or removes one. A route that comes back has its earlier logical ID.
func (a *author) toggleMethod() {
	k := kindNamed(pick(a.t, methodKinds[1:]))
	present := a.template.ofKind(k)
	earlier := slices.Concat(a.earlier...).ofKind(k)
	switch {
	case len(present) > 0:
		a.template = a.template.without(present[0].id)
	case len(earlier) > 0:
		a.template = append(a.template, earlier[:1].clone()...)
	default:
		a.add(k)
	}
}
