package words

// Why a deploy's stored source cannot be used, or what it lacks.
var (
	SourceLacks    = define("source.lacks", "the stored source lacks %1")
	SourceOtherKey = define("source.other-key", "the store's hash key is missing, or is not the one that encrypted it")
	SecretDecides  = define("source.secret-decides",
		"condition %2 depends on the secret parameter %1, and no secret is stored. Give its value again with --parameters %1=…")
)
