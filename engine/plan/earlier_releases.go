package plan

import (
	"maps"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// showsUnnamedHotfix reports whether the item warns that it overwrites a hotfix, but lacks the SeenHotfix entry that
// identifies the hotfix. Only plans saved by earlier Reclaim versions have such items.
func (i *Item) showsUnnamedHotfix() bool {
	saysSo := func(why words.Message) bool {
		return why.Code == words.OverwritesRelease || why.Code == words.UndoesRelease
	}
	return i.Seen[SeenHotfix] == "" && slices.ContainsFunc(i.Why, saysSo)
}

// addMissingNoteCodes derives NoteCodes from the text of Notes. Early builds of version 0.1 stored only the text.
func (p *Plan) addMissingNoteCodes() {
	if len(p.NoteCodes) != len(p.Notes) {
		p.NoteCodes = lists.Map(p.Notes, words.CodeOfOldNote)
	}
}

// withoutNewIdentity returns now without its object's identity, if the plan saw an object that had none. Versions up to
// 0.2 did not read the ID of a global table. If the record has an identity, every decision still compares with that.
func withoutNewIdentity(planned, now *Item) (_ *Item, isNew bool) {
	sawNoIdentity := planned.Seen[SeenObject] != "" && planned.Seen[SeenIdentity] == ""
	if !sawNoIdentity || now.Seen[SeenIdentity] == "" {
		return now, false
	}
	anonymous := *now
	anonymous.Seen = maps.Clone(now.Seen)
	delete(anonymous.Seen, SeenIdentity)
	return &anonymous, true
}

// becameSecret reports whether the later decision hashes a template value that the plan has in plain text. The live
// value may be hashed in both items although their input hashes differ: version 0.2 masked a NoEcho value in a state
// machine's definition only after it had computed the input hash.
func becameSecret(planned, now *Item) bool {
	return slices.ContainsFunc(now.Fields, func(f diff.Field) bool {
		wasPlain := func(old diff.Field) bool { return old.Path == f.Path && !old.Desired.Sensitive() }
		return f.Desired.Sensitive() && slices.ContainsFunc(planned.Fields, wasPlain)
	})
}

// firstFormatWithUnits is the first format in which a resource is in one group with what publishes it.
const firstFormatWithUnits = 10

// hasUnits reports whether --only takes whole groups. An earlier plan selects what it did when it was reviewed or run.
func (p *Plan) hasUnits() bool { return p.Schema >= firstFormatWithUnits }

// leftBehindWithoutUnits returns the changes that --only must name too in a whole plan without units. Any change that
// comes after a selected one may be its alias.
func (p *Plan) leftBehindWithoutUnits(selected map[string]bool) (ids []string) {
	if p.hasUnits() || len(p.Selected) > 0 || !p.HasTemplate() {
		return nil
	}
	changes := lists.Where(p.Items, func(it *Item) bool { return !it.Removal && it.CanRun() })
	isBegun := map[string]bool{}
	begunGroups := map[string]bool{}
	for _, it := range lists.Filter(changes, func(it *Item) bool { return selected[it.ID] }) {
		isBegun[it.ID] = true
		begunGroups[it.Group] = it.Group != ""
	}
	for _, it := range lists.Filter(changes, func(it *Item) bool { return !selected[it.ID] }) {
		if begunGroups[it.Group] || slices.ContainsFunc(it.RunsAfter(), func(id string) bool { return isBegun[id] }) {
			isBegun[it.ID] = true
			ids = append(ids, it.ID)
		}
	}
	return ids
}

// firstFormatWithMarks is the first format with typed decisions. Earlier plans have only the sentences that explain them.
const firstFormatWithMarks = 8

// deriveDecisions sets the typed decisions of an earlier format's plan from its message codes. It overwrites all of them,
// because the plan's fingerprint covers none.
func (p *Plan) deriveDecisions() {
	if p.Schema >= firstFormatWithMarks {
		return
	}
	p.HasIrreversibleUpdate = p.HasNote(words.RollbackUpdateStays)
	p.LeavesRelease = p.LeavesUpdates || p.HasIrreversibleUpdate
	p.IsThrowaway = p.HasNote(words.IsThrowaway)
	p.IsOfTrial = slices.ContainsFunc([]words.Code{words.ImportUnfinished, words.TrialUnfinishedBlocks, words.ImportLettingGo}, p.HasNote)
	p.EndsTrial = p.HasNote(words.TrialEnds)
	for i := range p.Items {
		it := &p.Items[i]
		it.Marks = it.marksFromCodes()
		for j := range it.Fields {
			it.Fields[j].DeriveFate()
		}
	}
}

// withoutDerivedDecisions returns a plan as its format stores it, so that a plan which was decoded keeps its fingerprint.
func (p *Plan) withoutDerivedDecisions() *Plan {
	if p.Schema >= firstFormatWithMarks {
		return p
	}
	stored := *p
	stored.HasIrreversibleUpdate = false
	stored.LeavesRelease = false
	stored.IsThrowaway = false
	stored.IsOfTrial = false
	stored.EndsTrial = false
	stored.Items = slices.Clone(p.Items)
	for i := range stored.Items {
		it := &stored.Items[i]
		it.Marks = Marks{}
		it.Fields = slices.Clone(it.Fields)
		for j := range it.Fields {
			it.Fields[j].Fate = ""
		}
	}
	return &stored
}

// marksFromCodes returns the marks that the item's explanation and losses imply.
func (i *Item) marksFromCodes() Marks {
	says := func(codes ...words.Code) bool {
		return slices.ContainsFunc(codes, i.Why.Has) || slices.ContainsFunc(codes, i.Lost.Has)
	}
	marks := Marks{
		Publishes:          says(words.DeletesOnlyDeployment),
		DeletesRoutesFirst: says(words.AfterRouteDeletes),
		DelaysRoutes:       says(words.DelaysRoutes),
		RetainedByPolicy:   says(words.Retained),
		GoesWithParent:     says(words.GoesWithParent),
		LacksRetainedData:  says(words.EmptyBeside, words.DataStaysInRetained),
		DuplicatesLetGo:    says(words.DuplicateOfLetGo),
		TakesInExisting:    says(words.TakesIn),
		StaysDeleted:       says(words.RevisionStaysDeleted),
		KeepsOneWayValue:   says(words.OneWayKept, words.OneWayCompanionKept),
		FollowsFailure: says(words.UpdateFailed, words.HalfMade, words.HalfMadeKept, words.HalfMadePresumed,
			words.ForcesDeployment, words.MayForceDeployment, words.MayResend),
		CannotRetry:           says(words.WillBeBlocked),
		CannotBeSent:          says(words.CannotDo),
		StackIsInOtherStore:   says(words.RebuildAdvised),
		Disowned:              says(words.Disowned),
		BlockedByTrial:        says(words.StillInCloudFormation, words.OtherMembersOnTrial),
		OwnedByCloudFormation: says(words.StillInCloudFormation),
		LeftBehind:            says(words.ForecastLeftBehind),
		Recreates:             says(words.RollbackCreatesAgain, words.RollbackMayCreateAgain),
		RestoresRoute:         says(words.RollbackRestoresRoute),
		ComesBackEmpty:        says(words.RollbackComesBackEmpty, words.RollbackNewKey),
		MayKeepData:           says(words.RollbackMayKeepData),
		KeepsOutboundRules:    says(words.RollbackKeepsOutbound),
		UsedAfterRollback:     says(words.StillUsed),
		KeptByRollback:        says(words.RollbackKeepsRetained),
	}
	if waits := i.Why.Only(words.WaitsForBlocked); len(waits) > 0 && len(waits[0].Args) > 0 {
		marks.WaitsFor = waits[0].Args[0]
	}
	return marks
}

// GiveEarlierPublishing adds what --yes approves in a plan of version 0.6, whose new deployments ask for ApprovalReplace.
func (given Approvals) GiveEarlierPublishing(p *Plan) {
	for _, it := range given.Lacking(p, ApprovalReplace) {
		if it.Marks.Publishes {
			given.Give(it.ID, ApprovalReplace)
		}
	}
}

// firstFormatWithWholeHolds is the first format in which git frees no change after a rollback.
const firstFormatWithWholeHolds = 11

// HoldsWholeDeploy reports whether the plan's Holds are complete. An earlier plan may have guessed that its files lack a release.
func (p *Plan) HoldsWholeDeploy() bool { return p.Schema >= firstFormatWithWholeHolds }
