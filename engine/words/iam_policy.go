package words

// Mistakes in a policy document.
var (
	PolicyMember = define("template.policy-member", "the policy has %1 where only these are allowed: %2")
	PolicyValue  = define("template.policy-value", "the policy's %1 is %2, and must be %3")
	PolicyAction = define("template.policy-action", "the action %1 is not written as service:Action")
)

// HintPolicy follows each of them.
const HintPolicy = "Correct it: AWS would refuse the policy"
