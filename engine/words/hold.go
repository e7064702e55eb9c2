package words

const revertRelease = "Revert the held changes. If the bad one is fixed or reverted, "

// The hold after a rollback.
var (
	Held        = define("hold.release", "Release %1 is held: %2 rolled it back at %3.")
	HeldInStage = define("hold.other-stage", "Release %1 is held: %2 rolled it back in %4 at %3, and this stage never had it.")
	HeldByHand  = define("hold.by-hand", "%1 is held: somebody has pointed it back to %2.")

	HoldAdvice = define("hold.advice",
		revertRelease+"pass --allow-overwrite rolled-back, or add allow: {redeploy: [%1]} to reclaim.yaml")
	HoldAdviceSeveral = define("hold.advice-several",
		"Several releases are held, so name each one that is fixed or reverted: pass --allow-overwrite RUN, or add "+
			"allow: {redeploy: [RUN]} to reclaim.yaml. Still held: %1")
	HoldAdviceOnly = define("hold.advice-only",
		"What --only names depends on a held change, and an approval would send that too. Make your edit on a branch "+
			"from %1, which the rollback has restored, and deploy that branch")
	HoldEnds         = define("hold.ends", "Your files bring nothing of release %1 back. Deploy them to end its hold.")
	HoldUnknown      = define("hold.unknown", "--allow-overwrite %1 has no effect: these stacks hold no such release")
	HoldAdviceBranch = define("hold.advice-branch",
		"This branch never had the release, but edits what it changed. If that edit is a fix, pass --allow-overwrite rolled-back. "+
			"The hold stays for your main branch")
	HoldAdviceByHand = define("hold.advice-by-hand",
		"If your files correct what was wrong, pass --allow-overwrite rolled-back, or name that resource in --undo-drift")
	HoldSincePlan   = define("hold.since-plan", "%1 This plan is older than that rollback, so nothing was sent. Next: %2")
	HoldNotInPlan   = define("hold.not-in-plan", "%1 This plan was made without a check for that rollback, so nothing was sent. Next: %2")
	HoldAdviceWatch = define("hold.advice-watch", revertRelease+"approve that in an ordinary deploy")
	HoldCaution     = define("hold.caution", "only if your files correct what was rolled back")
)
