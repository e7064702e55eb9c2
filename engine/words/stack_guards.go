package words

// What a stack's own guards forbid.
var (
	Forbidden = defineRow("guard.forbidden", "forbidden by a guard", "The guard %1: %2 forbids this.")
	LiftFirst = define("guard.lift-first",
		"Undo the edit, or lift the guard in reclaim.yaml: an empty list lifts all that a key had.")
	HoldsSources       = define("guard.holds-sources", "What calls for this change waits too: %1.")
	SourceMayHaveMoved = define("guard.source-may-have-moved",
		"Its %1 comes from %2. If a deploy has changed that already, undoing it may give yet another value, so lift the guard.")
	LiftAndDeploy   = define("guard.lift-and-deploy", "Lift it in reclaim.yaml, and deploy the stack first.")
	RepairForbidden = define("guard.repair-forbidden",
		"%1 was left as it is. %2 To go on, lift that in reclaim.yaml and run this command again: an empty list lifts all that a key had")
	MoveEscapesGuard = defineRow("guard.move-escapes", "would leave its guard",
		"The move would take it out of the reach of the guard %1: %2. List %3 under that key of stack %4, or lift the guard first.")
	PathEscapesGuard = defineRow("guard.path-escapes", "would leave its guard",
		"Its new construct path would take it out of the reach of the guard %1: %2. List %3 there in reclaim.yaml, or lift the guard.")
	TakesGuardedChild = define("guard.takes-child", "Deleting it would delete %1 too.")
	GuardsStayBehind  = defineRow("guard.stays-behind", "would leave its guards",
		"The move counts as renaming the stack %1 to %2, which lacks its guards: %3. "+
			"List them under %2 in reclaim.yaml, or lift them in a deploy of %1 before the move.")
	DestroyAnyway  = define("guard.destroy-anyway", "To delete it all the same, add --ignore-protection.")
	StillForbidden = defineRow("guard.still-forbidden", "its lifted guard",
		"The guard %1: %2 is lifted in reclaim.yaml, but counts until a whole deploy has ended well.")
	MoveForbidden       = define("guard.move-forbidden", "the move %1 counts as a delete. %2 Nothing was changed")
	GuardIsNew          = define("guard.is-new", "%1 has a guard under %2 that this plan does not know")
	PlanAgainForGuard   = define("guard.plan-again", "%1. Nothing was changed; plan again")
	GuardFilePassedOver = define("guard.file-passed-over", "%1 has guards for %2, which would not apply from here. Run Reclaim in that file's folder")
	GuardFileUnreadable = define("guard.file-unreadable", "warning: %1 has errors and was not used, but may have guards for %2. Run Reclaim in its folder")
	GuardFileUnused     = define("guard.file-unused", "warning: %1 has guards for %2, and was not used. Run Reclaim in its folder")
	GuardFitsNothing    = define("guard.fits-nothing", "%1: %2 in reclaim.yaml fits no resource, so it guards nothing")
	MoveNeedsLift       = define("guard.move-needs-lift", "A rename or a move counts as a delete, so it too needs never.delete lifted first.")
	RunAwaitsGuarded    = define("guard.awaits-guarded", "It would take the place of %1, which a guard keeps")
	GuardsFitNoStack    = define("guard.fit-no-stack", "warning: the guards of %1 in reclaim.yaml fit no stack of this app, so they guard nothing here")
	GuardsMeantForStack = define("guard.meant-for-stack", "warning: the guards of %1 in reclaim.yaml fit no stack, so they guard nothing. Did you mean %2?")
	GuardFitsNoType     = define("guard.fits-no-type", "warning: %1: %2 in reclaim.yaml fits no type, so it guards nothing in %3")
	GuardFitsNoNested   = define("guard.fits-no-nested",
		"warning: %1: %2 in reclaim.yaml guards nothing in %3, since a nested stack is no resource of its own. To guard its resources, write NAME/*")
	SAMTypeExpandsTo = define("guard.sam-type-expands-to", "%1 fits no resource, since SAM expands it before the plan. Write %2")
	SAMTypeExpands   = define("guard.sam-type-expands", "%1 fits no resource, since SAM expands it before the plan. Write the names or types that the plan shows")
	LiftQuestion     = define("guard.lift-question", "Lift these guards?")
)

// The watch of a stack's alarms.
var (
	Watches      = define("alarm.watches", "The deploy fails if one of these alarms fires: %1. --allow-unguarded passes one that fires already")
	WatchesAfter = define("alarm.watches-after",
		"The deploy fails if one of these alarms fires, until %2 after its last create or update: %1. --allow-unguarded passes one that fires already")
	WatchOwed = define("alarm.watch-owed", "Run %1 has not passed the watch of its alarms, so a deploy watches them again")
	Watching  = define("alarm.watching", "watching %1")

	RolloutsNotStopped = define("alarm.rollouts-not-stopped", "The rollouts of %1 could not be stopped: %2.")
	RolloutLeftOut     = define("alarm.rollout-left-out", "%1 was not stopped, since --only leaves it out. A rollback or a full deploy stops it.")

	AlarmFires        = define("alarm.fires", "The alarm %1 fires (%2).")
	AlarmMissing      = define("alarm.missing", "There is no alarm %1 in %2.")
	AlarmFitsNothing  = define("alarm.fits-nothing", "alarms: %1 in reclaim.yaml fits no alarm in %2, so every deploy with changes fails")
	AlarmElsewhere    = define("alarm.elsewhere", "alarms: %1 in reclaim.yaml has the wrong %2, so every deploy with changes fails. The stack's is %3")
	AlarmTimeIdle     = define("alarm.time-idle", "alarm-time in reclaim.yaml has no effect without alarms. List those to watch under alarms")
	AlarmLeaves       = define("alarm.leaves", "alarms: %1 is renamed or removed. Correct the list in reclaim.yaml, since a missing alarm fails later deploys")
	AlarmsUnread      = define("alarm.unread", "The alarms cannot be read: %1.")
	AlarmBeforeStart  = define("alarm.before-start", "The deploy did not begin. To deploy all the same, name it in --allow-unguarded.")
	AlarmNeedsMending = define("alarm.needs-mending", "The deploy did not begin. Mend that, or correct the list under alarms in reclaim.yaml.")
	AlarmPassed       = define("alarm.passed", "the alarm %1 fires already, so this run does not watch it")
	WatchCutShort     = define("alarm.watch-cut-short", "the watch was cut short, so the next deploy watches again")
	AlarmsNeedAWS     = define("alarm.needs-aws", "%1 has local types only, so it has no account to watch alarms in. Remove alarms from it in reclaim.yaml")
)

// What an import says about the guards of CloudFormation's stack.
var (
	ImportPolicyUnread = define("guard.import-policy-unread",
		"the stack policy of %1 cannot be read (%2), and would end with CloudFormation's stack. So the stack stays until you add %3")
	ImportHasPolicy = define("guard.import-has-policy",
		"Its stack policy becomes the lists under never. They name today's resources, so later ones are not covered. "+
			"Lists in reclaim.yaml replace them. A policy that denies all updates can block the last step.")
	ImportHasAlarms = define("guard.import-has-alarms",
		"An alarm fails a deploy, but rolls it back only with --on-failure rollback --undo-updates.")
	LetGoPolicy = define("guard.let-go-policy",
		"%1. Its stack policy may have refused the change, and Reclaim leaves that alone. The store has it as guards, so you can "+
			"allow all updates with aws cloudformation set-stack-policy, and import again")
)
