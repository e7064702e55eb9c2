package words

// Moving an app from CloudFormation, and moving its store.
var (
	StoreMoveAdvised = define("store.move-advised",
		"To move the other store's stacks into this store, run reclaim store move THIS_STORE --store THAT_STORE.")
	AncestorUnproven = defineRow("blocked.ancestor-unproven", "may be a different one",
		"The resource has the tags of store %1, from which this store was copied. Its one-time tag (reclaim:nonce) "+
			"does not match this store's record, so a deploy from store %1 may have recreated the resource. To delete "+
			"the resource anyway, first take it over by deploying with %2.")
	ImportAppInvalid = define("import.app-invalid",
		"Reclaim could not deploy %1 from your sources, so it will not delete the CloudFormation stacks. Fix the "+
			"problem below, or import the stacks by name to skip this check. %2")
)
