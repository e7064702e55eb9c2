package words

// Values that move without an edit of the template.
var (
	ManagedByOthers = define("managed.others", "others (ignore in reclaim.yaml)")
	ManagedThrough  = define("managed.through", "%1 (%2)")
)
