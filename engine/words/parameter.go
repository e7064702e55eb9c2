package words

// Parameters that were written as for another tool.
var (
	ParameterQuoted = define("parameter.quoted", "warning: the quotes around the value of %1 are part of that value")
	ParameterJoined = define("parameter.joined",
		"warning: the value of %1 seems to include another parameter. Give each NAME=VALUE as an argument of its own")
	ParameterVariable = define("parameter.variable", "warning: %1 is ignored. Name it %2")
)
