package words

// IncludedParameters refuses what CloudFormation does not include either.
var IncludedParameters = define("template.included-parameters", "an included file cannot declare parameters")

// HintOwnParameters goes with IncludedParameters.
const HintOwnParameters = "Move them into the template"
