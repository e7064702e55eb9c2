package words

// Retries, and what no retry helps.
var (
	Retrying          = define("retrying", "retrying after %1")
	ReplacedMeanwhile = define("replaced-meanwhile", "%1. Another object has its name now, so the call was not retried; make a new plan")
	TagsNotVisible    = define("tags-not-visible", "An object is there and shows no tags yet. Tags can appear late, so it is judged after the window.")
	ServiceGaveUp     = define("service-gave-up", "%1. Fix the cause and change a property, or delete it and create it again: %2")
)
