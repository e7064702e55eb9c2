package words

// Failures that no repeat of the command can overcome.
var (
	RoleIsFull = define("role-is-full",
		"%1. A role keeps its old policies until it has the new ones. To swap a policy, remove the old one in one deploy, "+
			"and add the new one in the next")
	AttributeNotReturned = define("run.attribute-not-returned",
		"This resource needs %1, but AWS did not return that attribute when %2 had finished, so another deploy would fail too. "+
			"Set the property of %2 that the attribute depends on, or write the value itself. An emulator may lack the attribute.")
	CheckDeniedExplicitly = defineRow("finding.check-denied-explicitly", "a policy denies the read",
		"A policy denies the read explicitly, so the resource may or may not exist: %1. No added permission overrides that. "+
			"Have somebody whom the policy does not deny change its Deny statement, then check again.")
)
