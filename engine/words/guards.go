package words

// What a template asks for, and Reclaim cannot carry out. A short form names what is given up.
var (
	NoSignals = defineRow("guard.no-signals", "the wait for signals",
		"Its %1 asks for signals, but those go to CloudFormation, so nothing shows that what is new has started well.")
	NoCreationKey = defineRow("guard.no-creation-key", "its CreationPolicy",
		"Reclaim cannot carry out the key %1 of its CreationPolicy on this type.")
	NoUpdateKey = defineRow("guard.no-update-key", "its UpdatePolicy", "Reclaim cannot carry out the key %1 of its UpdatePolicy on this type.")
	NoInit      = defineRow("guard.no-init", "cfn-init",
		"cfn-init asks CloudFormation for its Metadata, so new instances start without what AWS::CloudFormation::Init describes.")
	NoInitThrough = defineRow("guard.no-init-through", "cfn-init",
		"cfn-init asks CloudFormation for the Metadata of %1, so new instances start without what AWS::CloudFormation::Init describes.")
)

// What is said about them.
var (
	Unguarded = define("guard.unguarded", "%1: %2 A deploy that this concerns needs --allow-unguarded %1. "+
		"Or leave the stack in CloudFormation, and see its changes with reclaim review")
	InitIsIdle = define("guard.init-is-idle",
		"cfn-init cannot work without CloudFormation, so edits of AWS::CloudFormation::Init have no effect: %1")
	ByUpdatePolicy = define("guard.by-update-policy", "others, as its UpdatePolicy allows")
	PolicyLost     = define("guard.policy-lost", "%1 loses a policy: its %2 no longer has %3")
	PolicyOnNested = define("guard.policy-on-nested", "the %2 of %1 has no effect, since a nested stack is no resource of its own")
	PolicyNoMap    = define("guard.policy-no-map", "%1 must be a map, but is %2")

	ImportStrandsInit = define("guard.import-strands-init",
		"cfn-init reads the Metadata of %1 from CloudFormation's stack, and without that stack new instances start bare. "+
			"So the stack stays until you add %2")
)

// HintPolicyKeys follows PolicyNoMap.
const HintPolicyKeys = "Write its keys below it. To keep a resource, use DeletionPolicy or UpdateReplacePolicy"
