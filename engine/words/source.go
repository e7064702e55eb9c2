package words

// Why a deploy's stored source cannot be used, or what it lacks.
var (
	SourceLacks    = define("source.lacks", "the stored source lacks %1")
	SourceOtherKey = define("source.other-key", "the store's hash key is missing, or is not the one that encrypted its templates")
	SourceNone     = define("source.none", "that run stored no templates")
	SourcePruned   = define("source.pruned", "the store keeps only the templates of the last %1 complete deploys")
	SourceUnusable = define("source.unusable", "cannot deploy %1 again, because %2. Next: %3")
	SecretDecides  = define("source.secret-decides",
		"condition %2 depends on the secret parameter %1, and no secret is stored. Give its value again with --parameters %1=…")
	SecretAgain     = defineRow("source.secret-again", "needs a secret", "It needs a secret, and none is stored. Give the earlier value again: %1")
	SecretNotStored = defineRow("source.secret-not-stored", "needs a secret",
		"It needs a secret that the template had as text, and none is stored. Deploy the earlier template itself.")
	SecretNotTheOld = define("source.secret-not-the-old", "parameter %1 does not have the value that %2 deployed, so it is not used")
	NotASecret      = define("source.not-a-secret", "--parameters %1: a rollback takes only secrets, and uses the stored values for the rest")
	AssetGone       = defineRow("source.asset-gone", "code is gone", "It needs the upload %1, which was deleted. Deploy it from its sources.")
	AssetUnchecked  = defineRow("source.asset-unchecked", "code not checked", "Its uploaded code could not be checked: %1")
)
