package words

// What became of an unanswered create in a network.
var (
	YoursByEnds = defineRow("network.yours-by-ends", "yours",
		"Yours: it belongs only to resources of yours, was not there before, and is what your deploy asked for.")
	MayArrive = defineRow("network.may-arrive", "not visible yet", "Nothing is there yet, but the request may still be on its way.")
	NoTrace   = defineRow("network.no-trace", "not created",
		"The request has had its time, and two searches for its one-time tag found nothing.")
	RetriesAndWatches = defineRow("network.retries-and-watches", "create it",
		"Sends a new request. If AWS runs the old one after all, reclaim orphans --check finds what it made.")
)
