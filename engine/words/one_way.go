package words

// Properties that AWS can raise, but normally not lower.
var (
	OneWayKept = define("one-way.kept",
		"%1 is NOT rolled back, because AWS does not normally lower %2 to %3. Keep %2 in your template.")
	OneWayAdditionKept = define("one-way.addition-kept",
		"%1 is NOT rolled back and stays %2, because AWS cannot undo that. Keep it in your template.")
	OneWayCompanionKept = define("one-way.companion-kept",
		"%1 is NOT rolled back either, because it must match %2. Keep its current value in your template.")
	OneWayItemsKept = define("one-way.items-kept",
		"%2 in %1 is NOT rolled back, because AWS can never remove it. Keep it in your template.")
	OneWayUnitKept = define("one-way.unit-kept",
		"%1 is NOT rolled back, because AWS keeps its unit, %3, and the earlier number would mean something else. "+
			"Set the number and %2 in your template.")
	UnitStays     = define("one-way.unit-stays", "AWS keeps %2, so %1 still counts in %3. Set the unit in your template.")
	OneWayLowered = define("one-way.lowered",
		"AWS does not normally lower %1 from %2 to %3, so the update may fail. Keep %2 in your template.")

	RollbackLeavesOneWay = define("back.leaves-one-way", "%1: %2")
)
