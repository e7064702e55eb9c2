package words

import (
	"regexp"
	"slices"
	"strings"
	"sync"
)

// CodeOfOldNote returns the code of a plan's or a tombstone's note that version 0.1 stored as text only.
// It recognizes the notes that Reclaim treats specially, and returns "" for any other.
func CodeOfOldNote(text string) Code {
	matchesText := func(fixed []string) bool { return matchesSentence(fixed, text) }
	for _, code := range oldNotes {
		if slices.ContainsFunc(splitOldNotes()[code], matchesText) {
			return code
		}
	}
	return ""
}

// oldNotes are the messages that [CodeOfOldNote] recognizes. When you first reword one of them, add its old sentence to
// formerSentences.
var oldNotes = []Code{
	AssemblyNewer, AssemblyTopics, AssetsToUpload, ChangeTogether, Disowned, ForecastNoDrift,
	ImportLettingGo, ImportUnfinished, IsThrowaway, CFNExportAlready, NoBootstrap, NoRefresh, ParametersImported,
	ParametersKept, PlanAwaits, RevisionStaysBehind, RouteStaysServed, StageStaysBehind, TrialEnds, TrialUnfinishedBlocks,
	VersionKept, WatchesAfter, Watches, AssemblyWarning,
}

var argument = regexp.MustCompile(`%[1-9]`)

// splitOldNotes returns the wordings of each old note, split at their arguments. It splits them only once, because the
// note of every tombstone is compared with them.
var splitOldNotes = sync.OnceValue(func() map[Code][][]string {
	split := map[Code][][]string{}
	for _, code := range oldNotes {
		for _, sentence := range append([]string{sentences[code]}, formerSentences[code]...) {
			split[code] = append(split[code], argument.Split(sentence, -1))
		}
	}
	return split
})

// matchesSentence reports whether a text consists of a sentence's fixed parts, with any arguments between them.
func matchesSentence(fixed []string, text string) bool {
	text, found := strings.CutPrefix(text, fixed[0])
	if len(fixed) == 1 {
		return found && text == ""
	}
	for _, part := range fixed[1 : len(fixed)-1] {
		if found {
			_, text, found = strings.Cut(text, part)
		}
	}
	return found && strings.HasSuffix(text, fixed[len(fixed)-1])
}

// formerSentences has the wordings that earlier releases stored, where those differ from the current ones.
var formerSentences = map[Code][]string{
	ChangeTogether: {
		"%1 change together, since they leave the same resource. If one cannot run, none " +
			"does; --only splits them, which can leave the rest broken",
		"%1 change together, because they all stop using the same resource. If one change cannot run, none runs. " +
			"--only separates them, which can leave the others broken",
		"%1 change together, because they all stop using the same resource. If one of these changes cannot run, " +
			"Reclaim runs none of them. You can run some of the changes with --only, but that may break the other resources",
	},
	ForecastNoDrift: {"could not check %1 for drift. reclaim inspect %2 says why"},
	ImportLettingGo: {
		"The import is unfinished, and CloudFormation may have deleted this stack or an " +
			"importer already. To finish it: %1",
	},
	ImportUnfinished: {
		"Until the import is finished, CloudFormation still manages this stack too. To finish " +
			"it: %1. Only until then, a destroy deletes nothing and leaves the stack to CloudFormation: %2",
	},
	IsThrowaway: {
		"%1 is a throwaway stack: destroy --throwaway deletes what it has created, with the " +
			"data, and asks nothing.",
	},
	CFNExportAlready: {"%1 has been handed to CloudFormation already"},
	NoRefresh: {
		"This plan did not check for drift: it read only what the template edited, and what " +
			"depends on that.",
	},
	ParametersImported: {"kept from CloudFormation's stack: %1"},
	ParametersKept:     {"kept from the last deploy: %1"},
	PlanAwaits:         {"some values come from %1, and are known once that is deployed"},
	RevisionStaysBehind: {
		"MAY BREAK: %1 may still need the old %2. %3 is updated, but a published version never changes. Publish a " +
			"new version in this deploy: change its logical ID, or in the CDK change the function's description.",
	},
	TrialEnds: {
		"CloudFormation still manages this stack, so this only drops Reclaim's records, and " +
			"deletes nothing. The resources keep their updates. If the trial has changed deletion policies, " +
			"parameters or guards, CloudFormation does not have those changes. Make them there before you remove or " +
			"replace anything. To delete the resources, finish the import first: %1",
		"CloudFormation still manages this stack, so this destroy only drops Reclaim's records, and deletes " +
			"nothing. The resources keep the updates made during the trial. CloudFormation does not know about changes " +
			"to deletion policies, parameters or guards, so repeat those in CloudFormation before you remove or " +
			"replace anything. To delete the resources, finish the import first: %1",
	},
	Watches: {
		"The deploy fails if one of these alarms fires: %1. --allow-unguarded passes one that " +
			"fires already",
	},
	WatchesAfter: {
		"The deploy fails if one of these alarms fires, until %2 after its last create or " +
			"update: %1. --allow-unguarded passes one that fires already",
	},
}
