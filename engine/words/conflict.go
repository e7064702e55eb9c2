package words

// Conflicts that no retry of the same deploy would resolve.
var (
	RunOldConflicts = define("conflict.old-in-the-way",
		"%1. The old resource %2 probably prevents AWS from creating its replacement. Nothing was created or deleted. "+
			"To delete the old resource first, deploy again with %3.")
	OldConflicted = define("conflict.deletes-first",
		"AWS rejected this replacement in an earlier deploy because of a conflict, most likely with the old "+
			"resource. This plan therefore deletes the old resource first. If the conflict is with a different "+
			"resource, change the template instead.")
	OldConflictsButStays = define("conflict.old-is-retained",
		"AWS rejected this replacement in an earlier deploy because of a conflict, most likely with the old "+
			"resource. Reclaim cannot delete the old resource first, because UpdateReplacePolicy retains it. "+
			"Remove that policy, or undo the edit.")
	SameNameInStack = defineRow("conflict.same-name-in-stack", "also in stack %2",
		"%1 in stack %2 would create a resource with the same name. Change the name in one stack, or remove one of the two resources.")
	RepositoryHasImages = define("conflict.repository-has-images",
		"the repository has images. To delete them with the repository, first deploy it with EmptyOnDelete: true. "+
			"You can also delete the images yourself, or keep the repository with a Retain policy")
)

// Why CloudFormation would or may fail to update a property that something else manages, or to create a route.
var (
	FailsManaged = defineRow("fails.managed", "%1 cannot be updated",
		"AWS rejects an update of %1, because %2 manages that property. Make the change through %2, and undo the "+
			"edit in the template.")
	ForecastManaged = defineRow("forecast.managed", "%1 may be rejected",
		"AWS may reject an update of %1, because %2 manages that property. Set the property through %2, and not on "+
			"this resource.")
	FailsKeyTaken = defineRow("fails.key-taken", "%1 exists already",
		"A resource outside this stack already has the %2 %1. Delete or import that resource, or choose another %2.")
)
