package words

// The grants that a role keeps until the code that needs them is replaced.
var (
	AccessStays = define("access.stays-for-users",
		"The access that this removes stays until %1 has changed, unless --only leaves that change out.")
	AccessStayed = define("access.stayed",
		"The role still has the access that this change removes, because %1 has not changed. To revoke it now, select just this resource with --only.")
	NoRoomForOldAccess = define("access.no-room",
		"IAM has no room for the old and the new statements together, so the old access ends before %1 has changed.")
)
