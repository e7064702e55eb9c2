package describe

import (
	"slices"
	"strings"

	"reclaim/engine/model/action"
	"reclaim/engine/model/names"
	"reclaim/engine/plan"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// hashedTypes are the types whose logical IDs the CDK and SAM end with a hash of the content.
var hashedTypes = []string{functionVersion, "AWS::Lambda::LayerVersion", "AWS::ApiGateway::Deployment"}

var (
	samHash      = lazy.Regexp(`\B[0-9a-f]{10}$`)
	containsDate = lazy.Regexp(`20[0-9]{2}[01][0-9][0-3][0-9]`)
	// generatedSuffix matches the hex digits after a separator or a logical ID. Hex digits alone are not enough,
	// because a random ID, such as an API's, sometimes contains eight of them.
	generatedSuffix = lazy.Regexp(`([-_]|[A-Z]\w*)([0-9a-f]{8}|[0-9A-F]{8})`)
)

// HideGeneratedIDs removes hashes and generated physical IDs from the rows. It is meant for screens, where a row's
// detail shows the full IDs. Call it before UseOwnNames, because it leaves reworded rows as they are.
func (r *Review) HideGeneratedIDs() {
	for _, s := range r.Stacks {
		s.findHashes()
	}
	for _, e := range r.Resources(changes) {
		e.hidePhysicalID()
		e.Label = e.Stack.withoutHashes(e.Label)
		e.reword(e.Stack.withoutHashes)
		e.Causes = lists.Map(e.Causes, e.Stack.withoutHashes)
		e.useNameInAWS()
	}
}

// useNameInAWS renames the row of a resource that shares its logical ID with a live one, such as the table that a
// replacement has left. Nobody must take its delete for that of the live table. The text names the ID, which flags take.
func (e *Entry) useNameInAWS() {
	it := e.Item()
	if e.Stack.generationSuffix(it) == "" || it.Physical == "" || it.Superseded || strings.Contains(it.Physical, "|") {
		return // An ID that is made of several tells a person nothing.
	}
	if e.saysOnlyDeleted() {
		e.Change = ""
	}
	e.Name = ShortID(it.Physical)
	e.Label = e.Name
	e.Change = words.Join("; ", e.Change, "it was "+e.Stack.Names.Of(it.ID))
}

// findHashes collects the names that withoutHashes shortens.
func (s *Stack) findHashes() {
	var pairs []string
	for _, it := range lists.Where(s.Plan.Items, changes) {
		name, short := lastStep(s.Names.Of(it.ID)), lastStep(s.nameWithoutHash(it))
		if short != name && short != "" {
			pairs = append(pairs, name, short)
		}
		if short != name && s.isRenamed(it) { // Its row says "was" with the former name, which has a hash too.
			former := names.Former(it.MovedFrom.ID, it.ID)
			pairs = append(pairs, "was "+former, "was "+names.Stem(former))
		}
	}
	if len(pairs) > 0 {
		s.hashes = strings.NewReplacer(pairs...)
	}
}

// nameWithoutHash shortens the name of a revision, such as Book/CurrentVersion@fac02381, and a name that contains
// another construct's unique ID, such as Nightly/AllowEventRuleJobsReportDEBBE8AD.
func (s *Stack) nameWithoutHash(it *plan.Item) string {
	name, path := s.Names.Of(it.ID), s.Names.Path(it.ID)
	switch {
	case slices.Contains(hashedTypes, it.Type):
		return samHash().ReplaceAllString(path, "")
	case it.Construct != "" && name == path && !containsDate().MatchString(name):
		return names.Stem(name)
	}
	return name
}

// withoutHashes shortens the names in a text, once HideGeneratedIDs has been called. s may be nil.
func (s *Stack) withoutHashes(text string) string {
	if s == nil || s.hashes == nil {
		return text
	}
	return s.hashes.Replace(text)
}

// hidePhysicalID removes the physical ID from the row of a delete, because a plan does not say who chose that ID.
// The row of a create loses a name that is built from generated names, such as the ROLE|POLICY of an inline policy.
func (e *Entry) hidePhysicalID() {
	unnamed := *e.Item()
	switch meant := unnamed.Intended(); {
	case meant == action.Delete:
		unnamed.Physical = ""
		unnamed.Name = ""
	case meant == action.Create && generatedSuffix().MatchString(chosenName(&unnamed)):
		unnamed.Name = chosenName(&unnamed) // Name holds a generated name, which a row omits.
	default:
		return
	}
	if e.Change == row(e.Item(), e.edits, e.Stack.Names) {
		e.Change = row(&unnamed, e.edits, e.Stack.Names)
	}
}

// ShortName is Name without the hashes that HideGeneratedIDs has found.
func (e *Entry) ShortName() string { return e.Stack.withoutHashes(e.Name) }
