package words

// Outputs that have no value after a complete deploy.
var (
	OutputNeedsProperty = define("output.needs-property",
		"%1 needs %2.%3, which has a value only if %2 sets %4. Set that property, or remove the output")
	OutputUnread = define("output.unread",
		"the output %1 has no value, because Reclaim could not read %2 from AWS")
	ImportWithoutValue = define("lookup.without-value",
		"the %1 has no value, because stack %2 was deployed but could not resolve it from %3. Correct that output in "+
			"the template of %2")
)

// Outputs that the store has in encrypted form.
var (
	OutputUndecrypted = define("output.undecrypted",
		"the %1 is encrypted, and the key of stack %2 is missing or not readable. Restore hash.key, or use a role that may read it")
	OutputAskByName = define("output.ask-by-name", "the output command shows it if you pass its name")
)
