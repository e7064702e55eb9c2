package words

// Approvals by kind, and throwaway stacks.
var (
	AllowRevisions = define("approval.revisions",
		`%1, or "allow: {revisions: true}" in reclaim.yaml, approves the superseded revisions of every release`)
	NothingSent = define("approval.all-or-nothing", "nothing was sent, since it is all or nothing: %1")

	IsThrowaway = define("throwaway.declared",
		"%1 is a throwaway stack: destroy --throwaway deletes what it has created, with the data, and asks nothing.")
	ThrowawayTooLate = define("throwaway.too-late",
		"%1 has resources already, and only its first deploy can declare a stack throwaway. Leave --throwaway out, or name another stack")
	ThrowawayMisses = define("throwaway.misses", "--throwaway %1 does not fit %2, so it does not make that a throwaway stack.")
)
