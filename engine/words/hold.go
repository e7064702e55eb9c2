package words

const revertRelease = "Revert the held changes. If the bad one is fixed or reverted, "

// The hold after a rollback.
var (
	Held        = define("hold.release", "Release %1 is held: %2 rolled it back at %3.")
	HeldInStage = define("hold.other-stage", "Release %1 is held: %2 rolled it back in %4 at %3, and this stage never had it.")
	HeldByHand  = define("hold.by-hand", "%1 is held: somebody has pointed it back to %2.")

	HoldAdvice = define("hold.advice",
		revertRelease+"pass --allow-overwrite rolled-back, or add allow: {redeploy: [%1]} to reclaim.yaml")
	HoldAdviceByHand = define("hold.advice-by-hand",
		"If your files correct what was wrong, pass --allow-overwrite rolled-back, or name that resource in --undo-drift")
	HoldSincePlan   = define("hold.since-plan", "%1 This plan is older than that rollback, so nothing was sent. Next: %2")
	HoldAdviceWatch = define("hold.advice-watch", revertRelease+"approve that in an ordinary deploy")
	HoldCaution     = define("hold.caution", "only if your files correct what was rolled back")
)
