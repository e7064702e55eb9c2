package words

// Retries, and failures that a retry cannot fix.
var (
	Retrying          = define("retrying", "retrying, since this often passes by itself: %1")
	ReplacedMeanwhile = define("replaced-meanwhile", "%1. Another object has its name now, so the call was not retried; make a new plan")
	TagsNotVisible    = defineRow("tags-not-visible", "too early to say", "It exists and shows no tags yet. AWS can show tags late.")
	ServiceGaveUp     = defineRow("service-gave-up", "has failed",
		"%1. Fix the cause and change a property, or delete it and create it again: %2")
)
