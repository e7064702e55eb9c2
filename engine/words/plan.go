package words

// SecondOne warns of creates whose objects may exist already.
var SecondOne = define("plan.second-one",
	"%1 may exist already, and this plan creates a second one. To avoid that, use the --take-over shown with the resource")

// Notes and errors of a whole plan.
var (
	BadRecord   = define("plan.bad-record", "record %1 cannot be used: %2")
	PlanLocked  = define("plan.locked", "locked by %3 on %4 (%2 %1, pid %5)")
	NotAPlan    = define("plan.not-aplan", "read plan: this is not a plan file")
	PlanVersion = define("plan.version", "read plan: format version %1, this program reads %2; make the plan again")
	PlanDamaged = define("plan.damaged",
		"read plan %1: it does not match its fingerprint, so it was changed or damaged; make the plan again")
)

// What a plan takes from the last deploy, and where it differs from it.
var (
	OtherTemplate = define("stack.other-template",
		"stack %1 was last deployed from %2; if this template is meant to be another stack, give that one a name of its own")
	InRepository = define("stack.in-repository", "%1 in the repository %2")
	NameNeeded   = define("stack.name-needed",
		"stack %1 was last deployed from %2, and only its name says that %3 is the same stack. Nothing was changed. "+
			"If it is another stack, give it a name of its own. If it is the same: %4")
	SourceQuestion = define("stack.source-question", "Stack %1 was last deployed from %2. Is this template the same stack?")
	OlderCopy      = define("store.older-copy",
		"this store is an older copy: it lacks %1 of %2, so it may only reclaim and take over. "+
			"Put a newer copy in its place if you have one. "+
			"Otherwise compare the plan with the event files, and take over what exists with --take-over ID=PHYSICAL. "+
			"To allow other changes, move the files away: %3")
	OlderCopyMoved = define("store.older-copy-moved",
		"this store is an older copy, and after a move nothing would stop a second create. Put a newer copy in its place if you have one. "+
			"Otherwise take over what the missing runs created, then move their event files away: %1")
	ParametersKept     = define("parameter.kept", "kept from the last deploy: %1")
	ParametersImported = define("parameter.imported", "kept from CloudFormation's stack: %1")
	ParametersLeft     = define("parameter.reset", "back to the default: the last deploy had %1")
	SecretNeeded       = define("parameter.secret-needed",
		"the last deploy set the NoEcho parameter %1, and the store keeps no secrets. "+
			"Give it again with --parameters %1=…, or use its default with --reset-parameter %1")
	SecretListHashedWhole = define("parameter.secret-list-hashed-whole",
		"What you have dropped from %1 will stay, because an earlier release kept only one hash of that secret list. "+
			"Remove it by hand.")
)

// Local files of another checkout.
var (
	OwnCopy    = defineRow("file.copy", "already here", "It is already in this checkout, as a deploy wrote it.")
	OutOfReach = defineRow("file.out-of-reach", "in another checkout",
		"It belongs to another checkout. The next deploy writes its own copy.")
	OnOtherMachine = defineRow("file.elsewhere", "on another machine", "It stays on the machine that wrote it.")
	NotComparable  = define("file.not-compared", "%1 is a file on another machine, so it was not compared")
)

// Plans that cover a part of a stack, or no longer fit it.
var (
	PlanOnlySome      = define("plan.only-some", "This plan changes only %1, and what must change first.")
	PlanNeedsTemplate = define("plan.needs-template", "the plan needs its template: %1. Run this in a checkout that has it, or plan again: %2")
	PlanOfOtherVerb   = define("plan.other-verb", "plan %1 is for a %2. Next: %3")
	PlanOfOtherStore  = define("plan.other-store",
		"the plan was made with another store (ID %1; %2 has ID %3). Name that store with --store, or plan again")
	PlanOfOtherScope  = define("plan.other-scope", "the plan is for %1, but calls go to %2. %3")
	PlanSecretDiffers = define("plan.secret-differs",
		"parameter %1 (NoEcho) differs from the plan's. Plans do not store secrets: give it again with --parameters %2")
	LastPlanSecretDiffers = define("plan.last-secret-differs", "parameter %1 (NoEcho) differs from the last plan's. To change it: %2")
	SavedPlanStale        = define("plan.saved-stale", "the plan is stale: %1. Next: %2")
	TemplateChanged       = define("plan.template-changed", "the template %1 has changed")
	ParameterSetSince     = define("plan.parameter-set-since", "run %1 has given the parameter %2 of %3 another value")
	ParameterChanged      = define("plan.parameter-changed", "parameter %1 was %2 and is now %3")
	SourcesChanged        = define("plan.sources-changed", "a nested template, local code or a stack tag has changed")
	PlanWasDeployed       = define("plan.was-deployed", "%1  # the saved plan is deployed already")
	PlanHasRun            = define("plan.has-run", "run %1 has carried out some or all of it")
	PlanLacksPolicyOrder  = define("plan.lacks-policy-order", "an earlier release made it, so %1 does not wait for %2, which its policy names")
	NowIgnored            = define("plan.now-ignored", "it changes %1 of %2, which reclaim.yaml now ignores")
)
