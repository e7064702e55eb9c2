package words

// What a plan does with a resource, and why.
var (
	Retained             = defineRow("change.retained", "stays, unmanaged", "It stays, as its %1 says. Reclaim no longer manages it.")
	NotVisibleYet        = defineRow("change.not-visible-yet", "not visible yet", "It is not visible yet.")
	GoneAlready          = defineRow("change.gone-already", "gone already", "It is gone already. Only its record is dropped.")
	LeftAlone            = define("change.left-alone", "It is left alone. Only the record is dropped.")
	WillBeDeleted        = define("change.will-be-deleted", "It will be deleted.")
	OldOneDeleted        = defineRow("change.old-one-deleted", "old one", "This is the old one of a replacement.")
	ReclaimedThenDeleted = define("change.reclaimed-then-deleted", "It will be reclaimed, then deleted.")
	NothingToDelete      = defineRow("change.nothing-to-delete", "nothing to delete",
		"Nothing is there. Its record is dropped, and a note stays under orphans.")
	NeverCreated    = defineRow("change.never-created", "nothing to delete", "Its create was refused. Only its record is dropped.")
	TakeOverDropped = defineRow("change.take-over-dropped", "stays, unmanaged",
		"It was only half taken over. It stays, and its record is dropped.")
	EarlierCreateRefused = define("change.earlier-create-refused", "An earlier create was refused, and created nothing.")
	ReplacementDropped   = define("change.replacement-dropped", "Its replacement was refused, so the old one stays in use.")
	AssignedID           = define("change.assigned-id", "AWS chooses its ID.")
	AssignedIDOf         = defineRow("change.assigned-idof", "%1", "AWS chooses its ID. Until then it is known by %1.")
	TwinByName           = defineRow("change.twin-by-name", "a second one", "%1 has the same name and no record. This creates a second one.")
	TwinLetGo            = defineRow("change.twin-let-go", "a second one", "%1 was let go in a recovery. This creates a new, empty one.")
	TwinRetained         = defineRow("change.twin-retained", "a second one", "An earlier run retained %1. This creates a new, empty one.")
	TwinBySettings       = defineRow("change.twin-by-settings", "a second one",
		"%1 has the same settings and no record. This creates a second one.")
	AlsoInCloudFormation = define("change.also-in-cloudformation",
		"It also has the tags of CloudFormation's stack %1. If that stack still has it, do not reclaim it.")
	YoursByTags = defineRow("change.yours-by-tags", "yours by its tags",
		"It exists and has the tags of this resource, but no record. Reclaiming keeps it.")
	RecordedOneGone      = define("change.recorded-one-gone", "The recorded one, %1, is gone.")
	TakenOver            = defineRow("change.taken-over", "to take over", "Once you approve, this stack manages it.")
	DeletedOutside       = defineRow("change.deleted-outside", "deleted since, drift", "Somebody deleted it. It is created again.")
	BeingDeleted         = defineRow("change.being-deleted", "being deleted", "Its deletion was sent, and may still take effect.")
	CheckedAgainAt       = define("change.checked-again-at", "It is checked again after %1.")
	ChangesSettings      = define("change.changes-settings", "Changes %1.")
	KnownLater           = define("change.known-later", "%1 will be known only during the deploy.")
	ProbablyYoursChanged = define("change.probably-yours-changed", "It is only probably yours, and somebody else has changed its %1.")
	AsTemplateSays       = defineRow("change.as-template-says", "does not change", "It is as the template says.")
	FinishesOnly         = defineRow("change.finishes-only", "nothing is sent", "Completes its record. Nothing is left to send.")
	RetainEnds           = defineRow("change.retain-ends", "no longer retained", "It is no longer retained: %1.")
	NotedOnly            = defineRow("change.noted-only", "only its record: %1", "Nothing is sent. Only the record changes: %1.")
	ItsDependencies      = define("change.its-dependencies", "its dependencies")
	SettingsBlocked      = define("change.settings-blocked", "%1 could not be read.")
	OutsideNotKept       = define("change.outside-not-kept", "What somebody set outside the template will be lost: %1.")
	NamesProposed        = define("change.names-proposed", "A deploy generates other names than these, unless you give --plan %1.")
	ReplacedNext         = define("change.replaced-next",
		"Its %1 cannot be changed in place. The next plan replaces it, and asks for that separately.")
	Immutable      = define("change.immutable", "Its %1 cannot be changed in place, so a new one is needed.")
	DeletedAfter   = define("change.deleted-after", "%1 is deleted once the new one exists and is in use.")
	OldOneKept     = define("change.old-one-kept", "%1 stays, as UpdateReplacePolicy says.")
	DeletedForName = define("change.deleted-for-name",
		"%1 is deleted first, because the new one needs its name. For a moment there is none.")
)

// Replacements that cannot be planned, and the ways back from one.
var (
	BackByForgetting = defineRow("replace.back-by-forgetting", "old one still there",
		"%1 was replaced and is not deleted yet. To use it again, run %2, then deploy the earlier template. "+
			"That leaves %3 unmanaged: delete it by hand afterwards.")
	OldOneWaits = defineRow("replace.old-one-waits", "old one stays",
		"This is the old one of a replacement. It stays while the new one is blocked.")
	PolicyChanges   = define("replace.policy-changes", "%1 from %2 to %3")
	ExportRecreated = define("export.recreated",
		"the export %1 comes from a resource that is created again. If its value changes, deploy the stacks that import it")
)
