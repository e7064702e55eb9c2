package planner

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/decide"
	"reclaim/engine/diff"
	"reclaim/engine/input/cfn"
	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/planner/custody"
	"reclaim/engine/planner/pass"
	"reclaim/engine/state"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// This file plans "reclaim import --from-cloudformation" (S50). Import.Make finds the object of each resource that
// CloudFormation lists, builds its record, and plans a deploy of the same template with those records. That plan should
// be empty, which Check verifies. If, for example, somebody has changed a queue's timeout in the console, the plan has
// an update, and the import is refused unless --allow-drift names the queue.

// Import describes the import of a stack from CloudFormation. Make fills in Records and Plan.
type Import struct {
	Stacks     []*cfn.Stack
	Files      []string // their saved templates
	Graph      *template.Graph
	Options    Options
	Attributes map[string]string // attribute values of custom resources, by ID.NAME
	AllowDrift []string          // logical IDs passed to --allow-drift
	FlagPrefix string            // is prepended to each ID in a suggested flag

	// Records are the records to write. Their secrets are already hashed, except in the records of custom resources.
	Records []record.Record
	// Plan is what a deploy would do after the import.
	Plan *plan.Plan

	afterTrial bool // an ended trial has deployed to these resources
}

// HasSecretAttribute reports whether the records have a text as a secret attribute.
func (im *Import) HasSecretAttribute(text string) bool {
	for i := range im.Records {
		for _, v := range im.Records[i].Output {
			if v.Sensitive() && v.Reveal() == text {
				return true
			}
		}
	}
	return false
}

// Make finds every resource, and plans as if they were recorded. It writes nothing.
func (im *Import) Make(ctx context.Context, env decide.Env, stack record.StackID) error {
	if err := cmp.Or(im.checkCanRecord(ctx, env, stack), im.match()); err != nil {
		return err
	}
	tombstones, err := handoverTombstones(ctx, env.Store, stack)
	if err != nil {
		return err
	}
	im.afterTrial, err = followsTrial(ctx, env.Store, stack)
	if err != nil {
		return err
	}
	finder := &importer{Import: im, env: env, stack: stack, known: plan.NewKnown(), handedOver: tombstones}
	err = env.Store.Read(ctx, func(v record.View) error {
		finder.ancestors = v.Ancestors()
		return nil
	})
	if err != nil {
		return err
	}
	im.Records, err = finder.records(ctx)
	if err != nil {
		return err
	}
	if err := im.checkPartsDistinct(); err != nil {
		return err
	}
	im.Plan, err = im.planWith(ctx, env, stack, im.Records)
	if err != nil {
		return err
	}
	for _, s := range im.Stacks {
		im.Plan.Basis.Imported = append(im.Plan.Basis.Imported, record.ImportedStack{ID: s.ID, Digest: s.Digest()})
	}
	im.addNotes()
	return nil
}

// Objects returns the list of imported resources to store with the import's run.
func (im *Import) Objects() []record.ImportedObject {
	return lists.Map(im.Records, func(r record.Record) record.ImportedObject {
		_, listed := im.source(r.ID)
		drifted := slices.Contains(im.AllowDrift, r.ID)
		return record.ImportedObject{ID: r.ID, Type: r.Type, Physical: r.Physical, Listed: listed.Physical, Drifted: drifted}
	})
}

// planWith plans a deploy as if the store contained the given records. If records is nil, it uses the stored ones.
func (im *Import) planWith(ctx context.Context, env decide.Env, stack record.StackID, records []record.Record) (*plan.Plan, error) {
	o := im.Options
	o.Importing = true
	m, err := newTemplateMaker(ctx, env, im.Graph, stack, o)
	if err != nil {
		return nil, err
	}
	if records != nil {
		m.State.Reset(records, m.State.Tombstones())
		m.use(m.State)
	}
	return m.planDeploy(ctx)
}

// source returns a resource of the graph as CloudFormation lists it.
func (im *Import) source(id string) (*cfn.Stack, cfn.Resource) {
	return custody.ListedIn(im.Stacks, id)
}

// match refuses the import unless the template and the CloudFormation stack have the same resources. Otherwise
// CloudFormation could release a resource that Reclaim has not recorded.
func (im *Import) match() error {
	var unmatched []string
	for _, r := range im.Graph.Resources {
		if im.Graph.WholeOf(r.ID) != "" { // CloudFormation lists only the API, not the parts of its Body.
			continue
		}
		_, listed := im.source(r.ID)
		exists := listed.Physical != "" && strings.HasSuffix(listed.Status, "_COMPLETE") && listed.Status != "DELETE_COMPLETE"
		if listed.Type != r.Type || !exists {
			unmatched = append(unmatched, r.ID)
		}
	}
	for _, s := range im.Stacks {
		for id, r := range s.Resources {
			if im.Graph.Resource(s.Path+id) == nil && r.Type != cfn.NestedType && !template.MakesNothing(r.Type) {
				unmatched = append(unmatched, s.Path+id)
			}
		}
	}
	if len(unmatched) > 0 {
		slices.Sort(unmatched)
		return words.ImportUnmatched.With(strings.Join(unmatched, ", ")).AsRefusal()
	}
	for name := range im.Attributes {
		id, _, dotted := strings.Cut(name, ".")
		if r := im.Graph.Resource(id); !dotted || r == nil || !resource.IsCustom(r.Type) {
			return words.ImportNotCustom.With(name)
		}
	}
	return nil
}

// addNotes adds plan notes about properties that the import could not verify, template features that later deploys do
// not support, and the stack's tags.
func (im *Import) addNotes() {
	p := im.Plan
	var unchecked []string
	for _, it := range p.Items {
		for _, f := range it.Fields {
			unread := f.Verdict == diff.Unverified || f.Verdict == diff.Blocked
			if f.By == diff.ByConfig && f.Desired.IsSet() && unread && f.ManagedBy == "" {
				unchecked = append(unchecked, it.ID+"."+f.Path.Top())
			}
		}
		if resource.IsCustom(it.Type) {
			unchecked = append(unchecked, it.ID)
		}
	}
	unchecked = slices.Compact(unchecked)
	if len(unchecked) > 0 {
		p.Note(words.ImportUnchecked.With(strings.Join(unchecked, ", ")))
	}
	im.noteQuestionMarks(slices.Concat(unchecked, im.driftedPlaces()))
	if paths := p.LeftAlone(); len(paths) > 0 {
		p.Note(words.ImportLeftAlone.With(strings.Join(paths, ", ")))
	}
	for _, notice := range im.Graph.UnmetNotices() {
		p.Note(notice.Message)
	}
	if tags := im.Stacks[0].Tags; len(tags) > 0 {
		p.Note(words.ImportStackTags.With(strings.Join(slices.Sorted(maps.Keys(tags)), ", ")))
	}
	if untagged := lists.Where(p.Items, im.onlyAddsStackTags); len(untagged) > 0 {
		table := p.Names()
		p.Note(words.ImportLacksTags.With(strings.Join(lists.Map(untagged, func(it *plan.Item) string { return table.Of(it.ID) }), ", ")))
	}
}

// driftedPlaces returns the drifted properties as ID.Property. They are unverified, because no read confirms the
// template's value.
func (im *Import) driftedPlaces() (places []string) {
	for _, it := range im.Plan.Items {
		for _, f := range append(lists.Filter(it.Fields, diff.Field.Changes), it.KeptDrift()...) {
			places = append(places, it.ID+"."+f.Path.Top())
		}
	}
	return places
}

// noteQuestionMarks warns about unverified properties that contain "?", which CloudFormation substitutes for non-ASCII
// characters in a stored template. It saves the counts for later plans.
func (im *Import) noteQuestionMarks(unchecked []string) {
	counts := map[string]int{}
	for _, place := range unchecked {
		if n := cfn.QuestionMarksAt(im.Stacks, place); n > 0 {
			counts[place] = n
		}
	}
	if len(counts) > 0 {
		im.Plan.Basis.QuestionMarks = counts
		im.Plan.Note(words.ImportMaybeMangled.With(strings.Join(lists.SortedKeys(counts), ", "), strings.Join(im.Files, ", ")))
	}
}

// differsInPlace reports whether an item's object differs from the template only in ways that need no replacement. This
// includes an update that cannot be sent, as for a table that has gained an index, because the user's own template may
// match the object.
func differsInPlace(it *plan.Item) bool {
	cannotBeSent := it.Marks.CannotBeSent && !slices.ContainsFunc(it.Fields, diff.Field.Replaces)
	return it.Action == action.Update || cannotBeSent
}

// hasSecrets reports whether the stack has NoEcho parameters, whose values the user had to supply. A mistyped value
// appears as drift.
func (im *Import) hasSecrets() bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(im.Stacks[0].Parameters)), isMasked)
}

// adviceOnDifferences returns advice for the resources that differ from the template. --allow-drift can accept the drifted
// resources, but not those in unfit.
func (im *Import) adviceOnDifferences(drifted, unfit []string) (advice words.Messages) {
	if im.hasSecrets() {
		advice = append(advice, words.ImportCheckSecrets.With())
	}
	if len(unfit) > 0 {
		advice = append(advice, words.ImportUnfit.With(strings.Join(unfit, ", ")))
	}
	if len(drifted) > 0 {
		ids := lists.Map(drifted, func(id string) string { return im.FlagPrefix + id })
		allow := words.ImportAllowDrift
		if im.afterTrial {
			allow = words.ImportAfterTrial
		}
		advice = append(advice, allow.With(strings.Join(ids, ",")))
	}
	return advice
}

// differences lists the resources whose differences from the template prevent the import. Those in drifted need an
// in-place update that --allow-drift does not cover, and those in unfit need any other action.
func (im *Import) differences(p *plan.Plan) (drifted, unfit []string) {
	table := p.Names()
	for _, it := range p.Items {
		switch {
		case it.Action == action.Noop, im.onlyAddsStackTags(&it):
		case !differsInPlace(&it):
			unfit = append(unfit, table.Typed(it.ID))
		case !slices.Contains(im.AllowDrift, it.ID):
			drifted = append(drifted, table.Typed(it.ID))
		}
	}
	return drifted, unfit
}

// DriftToAllow returns the resources that must be added to --allow-drift for the import to succeed. It returns nil if
// that would not be enough, or if the user must check a secret first.
func (im *Import) DriftToAllow() []string {
	drifted, unfit := im.differences(im.Plan)
	secretDiffers := func(it *plan.Item) bool {
		return slices.ContainsFunc(it.Fields, func(f diff.Field) bool { return f.Changes() && f.Desired.HasSensitive() })
	}
	if len(unfit) > 0 || (im.hasSecrets() && im.Plan.Any(secretDiffers)) {
		return nil
	}
	return drifted
}

// Check refuses a plan that does anything other than revert allowed drift and add missing stack tags.
func (im *Import) Check(p *plan.Plan) error {
	drifted, unfit := im.differences(p)
	if len(drifted)+len(unfit) > 0 {
		return words.ImportDiffers.With(strings.Join(slices.Concat(drifted, unfit), ", "), im.adviceOnDifferences(drifted, unfit)).AsRefusal()
	}
	// Only exports are compared, because other stacks may import them. A plain output may just be outdated.
	for _, o := range p.Outputs {
		deployed := im.Stacks[0].Outputs[o.Name]
		text, plain := o.Value.Str()
		comparable := plain && !isMasked(deployed)
		if o.Export != "" && comparable && text != deployed {
			return words.ImportOutput.With(o.Name).AsRefusal()
		}
	}
	return nil
}

// Prove verifies an import after its records are written: it plans again from the store, and calls Check on that plan.
func (im *Import) Prove(ctx context.Context, env decide.Env) error {
	env.Drift = im.Plan.Drift.Setting
	p, err := im.planWith(ctx, env, im.Plan.Stack, nil)
	if err != nil {
		return err
	}
	return im.Check(p)
}

// checkCanRecord calls custody.CanImport. If that refuses a stack on trial, it returns advice on restarting the trial instead
// of reporting a name conflict.
func (im *Import) checkCanRecord(ctx context.Context, env decide.Env, stack record.StackID) error {
	refusal := custody.CanImport(ctx, env.Store, stack, im.Stacks[0].ID)
	if refusal == nil {
		return nil
	}
	s, err := state.Read(ctx, env.Store, stack, env.Now())
	if err != nil || !s.InCloudFormation() {
		return refusal
	}
	imported := lists.Filter(s.Records(), func(r record.Record) bool { return s.CloudFormationHas(&r) })
	missing := custody.Unrecorded(pass.IDsOf(im.Graph), imported)
	if len(missing) == 0 {
		return words.TrialOutdated.With(custody.RestartTrial(env, s)).AsRefusal()
	}
	return words.TrialLacksRecords.With(words.Some(missing, 10), custody.RestartTrial(env, s)).AsRefusal()
}
