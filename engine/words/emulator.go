package words

// These messages are about an emulator whose Cloud Control is cut off from its other services.
var (
	EmulatorUnchecked = define("emulator.unchecked",
		"This emulator's Cloud Control does not ask the service, so it cannot show drift.")
	EmulatorMayLack = define("emulator.may-lack",
		"%1 may not exist. This emulator's Cloud Control can report success without creating anything in the service.")
	EmulatorCannotSee = define("emulator.cannot-see",
		"%1 cannot be checked, because this emulator's Cloud Control does not see the resources of its other services")
)
