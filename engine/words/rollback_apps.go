package words

// Why a rollback does not switch a producer to a source that would lack its consumer, and how to continue.
var (
	RollbackUnreadSource = define("back.unread-source",
		"the rollback does not start, because %1 would switch to %2, and %3 would not come back to read from it. %4")
	ConsumerIsBlocked = define("back.consumer-blocked",
		"No approval helps while %1 is blocked. To roll back other resources, select them with --only, or by their ticks")
	ConsumerNeeds         = define("back.consumer-needs", "That consumer comes back only with these changes: %1. %2")
	ConsumerNeedsHarmless = define("back.consumer-needs-harmless",
		"That consumer comes back only with these changes, which lose no data: %1. %2")
	AllowByFlags   = define("back.allow-by-flags", "To allow them, add %1")
	AllowByAnswers = define("back.allow-by-answers", "Run the same command again, and approve them")
	AllowByTicks   = define("back.allow-by-ticks", "Tick their rows too")
)

// What a rollback leaves as it is.
var (
	RollbackMayKeepData = define("back.may-keep-logs",
		"If you do not approve this loss, the resource stays as it is, and the rest of the rollback still runs.")
	RollbackOldLogsStay = define("back.old-logs-stay",
		"The log group needs a new name. The earlier logs stay in %1, which was retained.")
	RollbackKeepsOutbound = defineRow("back.keeps-outbound", "would cut all traffic",
		"The release revoked the default outbound rule of %1, and AWS does not restore that rule. Removing the release's "+
			"rules would cut all outbound traffic, and so would a revert. Deploy a template that declares an outbound "+
			"rule for 0.0.0.0/0 with the protocol -1.")
	RollbackNeedsOutboundRule = define("back.needs-outbound-rule",
		"%1  # first revert the commit, and declare an outbound rule for all traffic. A revert alone cuts that traffic")
	RollbackAllWaits = define("back.all-waits", "no change can run, because each one waits for a blocked resource")
	RollbackStacks   = define("back.stacks", "No stack or app has that name either. The store has these stacks: %1")
)
