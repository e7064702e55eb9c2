package words

// Local files of another checkout.
var (
	OwnCopy    = defineRow("file.copy", "already here", "It is already in this checkout, as a deploy wrote it.")
	OutOfReach = defineRow("file.out-of-reach", "in another checkout",
		"It belongs to another checkout. The next deploy writes its own copy.")
	OnOtherMachine = defineRow("file.elsewhere", "on another machine", "It stays on the machine that wrote it.")
	NotComparable  = define("file.not-compared", "%1 is a file on another machine, so it was not compared")
)
