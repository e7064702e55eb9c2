package words

// What a template asks for, and Reclaim cannot carry out. A short form names what is given up.
var (
	NoSignals = defineRow("guard.no-signals", "the wait for signals",
		"The %1 asks for signals, but cfn-signal sends them only to CloudFormation, so Reclaim cannot confirm that "+
			"the new resource started correctly.")
	NoCreationKey = defineRow("guard.no-creation-key", "its CreationPolicy",
		"Reclaim does not support the CreationPolicy key %1 on this resource type.")
	NoUpdateKey = defineRow("guard.no-update-key", "its UpdatePolicy",
		"Reclaim does not support the UpdatePolicy key %1 on this resource type.")
	NoInit = defineRow("guard.no-init", "cfn-init",
		"cfn-init reads its Metadata from CloudFormation, so new instances start without the configuration in "+
			"AWS::CloudFormation::Init.")
	NoInitThrough = defineRow("guard.no-init-through", "cfn-init",
		"cfn-init reads the Metadata of %1 from CloudFormation, so new instances start without the configuration in "+
			"AWS::CloudFormation::Init.")
	NoBackupByStackTag = defineRow("guard.no-backup-by-stack-tag", "its backups",
		"It selects resources by the tag %1, which only CloudFormation can set, so it backs up nothing that Reclaim "+
			"creates. Select them by ARN, or by a tag that you set.")
)

// What is said about them.
var (
	Unguarded = define("guard.unguarded",
		"%1: %2 A deploy that is affected by this limitation needs --allow-unguarded %1. Alternatively, keep the "+
			"stack in CloudFormation, and preview its changes with reclaim review")
	InitIsIdle = define("guard.init-is-idle",
		"cfn-init cannot work without CloudFormation, so edits of AWS::CloudFormation::Init have no effect: %1")
	ByUpdatePolicy = define("guard.by-update-policy", "others, as its UpdatePolicy allows")
	PolicyLost     = define("guard.policy-lost", "%1 loses a policy: its %2 no longer has %3")
	PolicyOnNested = define("guard.policy-on-nested",
		"the %2 of %1 has no effect, because Reclaim does not treat a nested stack as a resource")
	PolicyNoMap = define("guard.policy-no-map", "%1 must be a map, but is %2")

	ImportStrandsInit = define("guard.import-strands-init",
		"cfn-init reads the Metadata of %1 from the CloudFormation stack, so without that stack new instances start "+
			"unconfigured. The CloudFormation stack is kept until you add %2")
)

// HintPolicyKeys follows PolicyNoMap.
const HintPolicyKeys = "Write the policy's settings as keys below it. To keep a resource, use DeletionPolicy or " +
	"UpdateReplacePolicy"
