package words

// What a plan does with a resource, and why.
var (
	Retained = defineRow("change.retained", "stays, unmanaged",
		"The resource stays in AWS because of its %1. Reclaim no longer manages it.")
	LosesPosition = define("change.loses-position",
		"The new resource does not continue where the old one stopped in the stream, so records may be skipped or read again.")
	NotVisibleYet = defineRow("change.not-visible-yet", "not visible yet", "AWS does not show the resource yet.")
	GoneAlready   = defineRow("change.gone-already", "gone already",
		"The resource is already gone. Reclaim only stops tracking it.")
	LeftAlone            = define("change.left-alone", "The resource is not changed. Reclaim only stops tracking it.")
	WillBeDeleted        = define("change.will-be-deleted", "The resource will be deleted.")
	OldOneDeleted        = defineRow("change.old-one-deleted", "old one", "This is the old resource from a replacement.")
	ReclaimedThenDeleted = define("change.reclaimed-then-deleted",
		"Reclaim will add the resource to the stack, and then delete it.")
	NothingToDelete = defineRow("change.nothing-to-delete", "nothing to delete",
		"The resource was not found. Reclaim stops tracking it, but keeps an entry in the list of orphans in case "+
			"the resource does exist.")
	NeverCreated = defineRow("change.never-created", "nothing to delete",
		"AWS rejected the resource's create request, so there is nothing to delete. Reclaim only stops tracking "+
			"the resource.")
	TakeOverDropped = defineRow("change.take-over-dropped", "stays, unmanaged",
		"An earlier deploy did not finish taking over this resource. The resource stays in AWS, and Reclaim stops "+
			"tracking it.")
	EarlierCreateRefused = define("change.earlier-create-refused",
		"AWS rejected an earlier create request, which created nothing.")
	ReplacementDropped = define("change.replacement-dropped",
		"AWS rejected the replacement in an earlier deploy, so the old resource stays in use.")
	AssignedID   = define("change.assigned-id", "AWS assigns the resource's ID.")
	AssignedIDOf = defineRow("change.assigned-idof", "%1",
		"AWS assigns the resource's ID. Until then, Reclaim identifies it by %1.")
	DuplicateByName = defineRow("change.twin-by-name", "a duplicate",
		"%1 has the same name, but this stack does not manage it. This deploy creates a duplicate.")
	DuplicateOfLetGo = defineRow("change.twin-let-go", "you let the old one go",
		"You let %1 go in a recovery. This deploy creates a new, empty resource.")
	DuplicateOfRetained = defineRow("change.twin-retained", "a duplicate",
		"An earlier run retained %1. This deploy creates a new, empty resource.")
	DataStaysInRetained = defineRow("change.data-stays-in-retained", "starts empty",
		"The new resource gets none of the %1 of the retained resource.")
	DuplicateByProperties = defineRow("change.twin-by-settings", "a duplicate",
		"%1 has the same properties, but this stack does not manage it. This deploy creates a duplicate.")
	MayBeUnrecorded = defineRow("change.may-be-unrecorded", "may exist already",
		"%1 looks like this resource, but the store has no record of it, as after the restore of an old backup. A "+
			"create would make a duplicate.")
	CreateSecondWith     = define("change.create-second-with", "To create a second one anyway, add %1.")
	AlsoInCloudFormation = define("change.also-in-cloudformation",
		"The resource also has the tags of the CloudFormation stack %1. If that stack still manages the resource, "+
			"do not reclaim it, or two tools will manage it.")
	YoursByTags = defineRow("change.yours-by-tags", "yours by its tags",
		"The resource exists and has this stack's tags, but the stack does not manage it now. If you reclaim the "+
			"resource, the stack manages it again.")
	RecordedOneGone = define("change.recorded-one-gone",
		"The resource that this stack last deployed, %1, is gone.")
	TakenOver = defineRow("change.taken-over", "to take over",
		"After the deploy, this stack manages the existing resource.")
	DeletedOutside = defineRow("change.deleted-outside", "deleted since, drift",
		"The resource was deleted outside Reclaim. The deploy creates it again.")
	DeletingOutside = defineRow("change.deleting-outside", "being deleted, drift",
		"The resource is being deleted outside Reclaim. Plan again once AWS has finished the delete.")
	BeingDeleted = defineRow("change.being-deleted", "being deleted",
		"A delete request was sent, and may still take effect.")
	CheckedAgainAt       = define("change.checked-again-at", "Reclaim checks the resource again after %1.")
	ChangesSettings      = define("change.changes-settings", "Changes %1.")
	KnownLater           = define("change.known-later", "%1 will be known only during the deploy.")
	ProbablyYoursChanged = define("change.probably-yours-changed",
		"Reclaim has no proof that this resource is yours, and someone else has changed its %1.")
	AsTemplateSays = defineRow("change.as-template-says", "does not change", "The resource matches the template.")
	FinishesOnly   = defineRow("change.finishes-only", "only its record changes",
		"Reclaim only marks the resource as deployed in the store. Nothing needs to be sent to AWS.")
	RetainEnds = defineRow("change.retain-ends", "no longer retained", "The resource will no longer be retained: %1.")
	NotedOnly  = defineRow("change.noted-only", "only its record: %1",
		"Nothing is sent to AWS. Only Reclaim's store is updated: %1.")
	ItsDependencies = define("change.its-dependencies", "its dependencies")
	SettingsBlocked = define("change.settings-blocked", "%1 could not be read.")
	OutsideNotKept  = define("change.outside-not-kept", "These values were set outside the template, and will be lost: %1.")
	NamesProposed   = define("change.names-proposed",
		"A deploy generates different names from those shown, unless you pass --plan %1.")
	ReplacedNext = define("change.replaced-next",
		"Its %1 cannot be changed in place. The next plan replaces the resource, and asks for a separate approval.")
	Immutable         = define("change.immutable", "Its %1 cannot be changed in place, so the resource must be replaced.")
	DeletedAfter      = define("change.deleted-after", "%1 is deleted once the new resource exists and is in use.")
	OldGoesWithParent = define("change.old-goes-with-parent",
		"AWS deletes %1 together with its parent resource, although its UpdateReplacePolicy retains it.")
	OldOneKept     = define("change.old-one-kept", "%1 is retained because of its UpdateReplacePolicy.")
	DeletedForName = define("change.deleted-for-name",
		"%1 is deleted first, because the new resource needs its name. For a short time, neither exists.")
)

// Replacements that cannot be planned, and how to undo a replacement.
var (
	RollbackByForgetting = defineRow("replace.back-by-forgetting", "old one still there",
		"%1 was replaced and has not been deleted yet. To use it again, run %2, then deploy the earlier template. "+
			"Reclaim then no longer manages the replacement, %3, so delete that resource manually.")
	OldOneWaits = defineRow("replace.old-one-waits", "old one stays",
		"This is the old resource from a replacement. It is kept while the new resource is blocked.")
	PolicyChanges   = define("replace.policy-changes", "%1 from %2 to %3")
	ExportRecreated = define("export.recreated",
		"the exported output %1 comes from a resource that is created again. If its value changes, deploy the stacks "+
			"that import it")
)
