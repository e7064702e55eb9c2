package words

// What a deleted resource still holds.
var (
	StillHeld      = define("release.still-held", "It is deleted. AWS is still freeing %1, which can take 20 minutes.")
	HeldTooLong    = define("release.too-long", "AWS has not freed %1 in time. If that blocks a delete, remove it by hand")
	HeldNotVisible = define("release.not-visible", "It is deleted, but Reclaim cannot see whether AWS has freed what it used: %1")
)
