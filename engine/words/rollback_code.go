package words

// Whether a rollback has put the earlier code live.
var (
	EarlierCodeIsLive    = define("back.code-live", "The earlier code is live in %1.")
	EarlierCodeIsNotLive = define("back.code-not-live", "The earlier code is NOT live in %1.")
	EarlierCodeIsInDoubt = define("back.code-in-doubt", "The earlier code may not be live in %1.")

	RollbackOtherCode = define("back.other-code",
		"%1: the code is NOT rolled back, because the earlier S3 key or image tag has other content now; "+
			"upload the earlier code under a new key or tag, and deploy that")
	RollbackMovingTag = define("back.moving-tag",
		"%1 may not get the earlier code, because %2 has no fixed tag, and so names whatever was pushed last. "+
			"Give each image its own tag, or use its digest.")
	AfterUploading = define("back.after-uploading", "%1  # after you have uploaded the earlier code of %2 under a new key or tag")
)
