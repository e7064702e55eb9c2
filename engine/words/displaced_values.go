package words

// The properties that a release has added, and that AWS may not let go again.
var (
	FieldSticky = define("field.sticky",
		"the template no longer sets it, but AWS usually keeps this value; to change it, set a value")
	Reinstates = define("displaced.reinstates",
		"AWS may keep a property that is only removed, so %1 gets the value from before the release.")
	RollbackWouldReinstate = define("displaced.rollback-would-reinstate",
		"To restore the value that %1 had before the release, run %2")
	RollbackWouldRestore = define("displaced.rollback-would-restore", "to restore the earlier value, run %1")

	RollbackValueStays = define("back.value-stays",
		"the release's %1 is NOT rolled back, because AWS keeps that value although the earlier template sets none; "+wayPastKeptValue)
	RollbackPropertyStays = define("back.property-stays",
		"%1: the release's %2 is NOT rolled back, because the earlier template sets no value, and AWS does not remove this one; "+
			wayPastKeptValue)
	RollbackUndoRefused = define("back.undo-refused",
		"the release's %1 is NOT rolled back, because AWS refuses that: %2; "+wayPastKeptValue)
	RollbackUndoTooSoon = define("back.undo-too-soon",
		"the release's %1 is NOT rolled back, because AWS does not allow another change so soon; repeat the rollback after %2")
	RevertLeavesValue = define("back.revert-leaves-value",
		"%1: AWS still keeps the %2 of the release %3, which neither its rollback nor this revert can remove; "+
			"set a value in the template, or remove it in AWS")

	AfterSettingValue = define("back.after-setting-value", "%1  # after you have set a value for what stays in %2")
	AfterWaiting      = define("back.after-waiting", "%1  # after %2, when AWS allows the rest")
	RestoresValues    = define("back.restores-values", "%1  # to restore the earlier values of %2, which opens access or ends a protection")
)

const wayPastKeptValue = "set a value in the template and approve it as a fix, or remove it in AWS"
