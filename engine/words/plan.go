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
