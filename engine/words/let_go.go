package words

// What a plan says about a resource that was let go in a recovery, and whose name the template still needs.
var (
	DecideAfterLetGo = define("decide.after-let-go",
		"--decide %1: this plan creates a new resource, because you let the earlier one go. To manage the earlier "+
			"resource again, make a new plan with %2")
	LetGoHasName = defineRow("change.let-go-has-name", "you let it go",
		"You let %1 go in a recovery, but the template still uses its name. Choose another name, or remove the "+
			"resource from the template. If you approve this change instead, the stack manages the resource again.")
	AfterRenamingLetGo = define("approval.after-renaming-let-go", "%1  # once you have renamed or removed %2, which you let go")
)
