package words

// Local files of another checkout.
var (
	OwnCopy        = define("file.copy", "already in this checkout, as a deploy wrote it")
	OnOtherMachine = define("file.elsewhere", "stays on the machine that wrote it")
	NotComparable  = define("file.not-compared", "%1 is a file on another machine, so it was not compared")
)
