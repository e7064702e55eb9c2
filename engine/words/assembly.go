package words

// CDK apps and their assemblies.
var (
	NoAssembly = define("assembly.none",
		"%1 has no manifest.json or cdk.json. Specify a template file, a CDK app or its cdk.out folder")
	NotJSONFile        = define("assembly.bad-json", "cannot read %1: %2")
	AssemblyStage      = define("assembly.bad-stage", "%1: the stage %2 has no folder of its own. Run cdk synth again")
	AssemblyDependency = define("assembly.bad-dependency",
		"%1 depends on %2, which is not in the cloud assembly. Run cdk synth again")
	AssemblyArtifact      = define("assembly.artifact", "%1: the artifact %2 has the type %3, which Reclaim does not support")
	AssemblyNewer         = define("assembly.newer", "the assembly has version %1. Reclaim knows versions up to %2 and ignores newer fields")
	AssemblyMissing       = define("assembly.missing-lookup", "the app used a dummy value for the lookup %1. %2")
	AssemblyBesideMissing = define("assembly.beside-missing-lookup",
		"the app ran without the results of these lookups: %1. Reclaim found none of their dummy values in the "+
			"planned templates, which can still be wrong if your code transforms those values or branches on them.")
	AssemblyPluginFailed = define("assembly.plugin-failed",
		"a validation plugin of the app failed (%1), so no stack can be deployed. See %2, fix the cause, and run the app again")
	AssemblyError     = define("assembly.error", "%1: the app reports an error: %2")
	AssemblyNote      = define("assembly.note", "%1: %2")
	AssemblyWarning   = define("assembly.warning", "warning: %1: %2")
	AssemblyLegacy    = define("assembly.legacy-assets", "%1: assets of the LegacyStackSynthesizer are not supported. Use the default synthesizer")
	AssemblyTopics    = define("assembly.notifications", "%1: notificationArns is ignored. Reclaim sends no stack events to SNS")
	AssemblyName      = define("assembly.bad-name", "%1 is not a valid stack name")
	AssemblyEmpty     = define("assembly.empty", "%1 has no stacks")
	AssemblyCycle     = define("assembly.cycle", "the stack %1 depends on itself")
	NoStackMatches    = define("assembly.no-match", "no stack matches %1. The app has: %2")
	StackInOtherScope = define("assembly.other-environment",
		"the stack %1 is for %2, but your AWS configuration points to %3. Check --profile and --region, or set a "+
			"role for the stack in reclaim.yaml")
	StackProtected = define("assembly.protected", "%1 has termination protection. "+
		"Turn it off in reclaim.yaml or the CDK app and deploy, or %2")
	DeployFirst     = define("assembly.deploy-first", "Deploy %1 first")
	SeveralStacks   = define("assembly.several", "the app has several stacks. Choose one: %1")
	AssemblyMoved   = define("assembly.other-stack", "%1 is no longer the template of the CDK stack %2. Run plan in the app's folder")
	AppMissing      = define("app.missing", "%1 has no \"app\" key. Set that key to the command that runs your CDK app")
	AppFailed       = define("app.failed", "the command \"%1\" in cdk.json failed: %2")
	AppWroteNothing = define("app.no-output", "\"%1\" wrote no assembly to %2. Check that the app calls synth")
	AppLookupEmpty  = define("app.lookup-empty", "the lookup %1 found nothing")
	AppLookup       = define("app.lookup-failed", "the lookup %1 failed: %2")
	NoBootstrap     = define("assembly.no-bootstrap",
		"this account and Region are not bootstrapped for the CDK. Only stacks with assets need a bootstrap")
	PlanIsAPreview = define("assembly.preview",
		"this plan is only a preview: some values come from the plan of %1, which is not deployed yet. Deploy "+
			"that stack first, or plan again")
	PlanAwaits     = define("assembly.awaits", "some values in this plan are not known until %1 is deployed")
	ImportReshapes = define("assembly.import-reshapes",
		"the plan is stale: now that the values from %1 are known, the template yields a different set of "+
			"resources. Plan again")
	AppContextHidden = define("app.context-hidden",
		"the context value %1 may be a secret, so it was not saved. Pass it again: --context %1=VALUE")
	StacksUnplanned = define("assembly.unplanned", "these stacks could not be planned, so nothing can be deployed: %1")
	StacksDeferred  = define("assembly.deferred",
		"these stacks are planned and reviewed later, once the values that they read are deployed: %1")
	StackRemoved = define("assembly.stack-removed",
		"%1 is no longer in the app, but is still deployed. If you no longer need that stack: %2")
)

// HintNameOtherStacks follows StackInOtherScope if a destroy has selected several stacks.
const HintNameOtherStacks = "To destroy only the stacks that these credentials reach, list their names after the " +
	"app's folder"

// These hints end AssemblyMissing, or follow AppLookupEmpty.
const (
	HintLookUpWithCDK = "Run cdk synth with credentials and commit cdk.context.json"
	HintLookupFailed  = "The lookup failed, so correct the cause and try again, or commit a cdk.context.json with the result"
	HintLookupAbsent  = "Create what the app looks up, or correct the lookup"

	HintLookupDefaultWaits = "This lookup found nothing. Its default is not used while a required lookup also finds " +
		"nothing, because one stack may create both values. To use the default now, add it to cdk.context.json " +
		"under the lookup's key"
)

// HintLookupOrder extends HintLookupAbsent if the first stack that makes the lookup is known. usable lists the earlier
// stacks that can be deployed, and may be empty.
func HintLookupOrder(first, usable string) string {
	hint := HintLookupAbsent + ". The lookup waits for the value, and so does each stack of that account that the app " +
		"defines after " + first + ". If such a stack creates the value, define that stack before " + first
	if usable == "" {
		return hint
	}
	return hint + ". The app already defines these stacks earlier, so you can deploy them first by name: " + usable
}

// HintLookUpInAccount ends AssemblyMissing if the lookup is for another account than the caller's.
func HintLookUpInAccount(wanted, caller string) string {
	return "The lookup is for account " + wanted + ", but your credentials are for " + caller + ". Plan with a " +
		"--profile or --role-arn for " + wanted + ", which saves the result in cdk.context.json, and commit that file"
}

// HintLookUpWithPlan ends AssemblyMissing if the plan command can perform the lookup.
func HintLookUpWithPlan(plan string) string {
	return "Run " + plan + " in the app's folder, with credentials for that account. The plan saves the result in " +
		"cdk.context.json"
}

// These messages say why a CDK app's lookup failed.
var (
	LookupNoMatch        = define("app.lookup-no-match", "no %1 matches. Check the lookup's options, account and Region")
	LookupSeveralMatches = define("app.lookup-several-matches",
		"more than one %1 matches: %2. Add options to the lookup, so that only one matches")
	LookupSubnetType = define("app.lookup-subnet-type",
		"the tag %2 of the subnet %1 is %3, but must be Public, Private or Isolated")
	LookupSubnetUnnamed = define("app.lookup-subnet-unnamed",
		"the subnet %1 lacks the tag %2, which subnetGroupNameTag requires on every subnet")
	LookupSubnetUnrouted = define("app.lookup-subnet-unrouted",
		"the subnet %1 has no route table, and its VPC has no main route table")
)

// Stacks that a pipeline of their app deploys.
var (
	PipelineDeploys       = define("pipeline.deploys", "the pipeline in %2 deploys %1 through CloudFormation")
	PipelineUpdatesItself = define("pipeline.updates-itself", "the pipeline in %1 updates its own stack through CloudFormation")
	PipelineCreates       = define("pipeline.creates",
		"%1. Deploying the stack with Reclaim would bypass the pipeline's approvals, and the pipeline would create "+
			"the resources a second time. To skip the stack, specify the other stacks with --exclusively. To see what "+
			"CloudFormation would change, use reclaim review. To deploy the stack anyway, add --ignore-cloudformation")
	PipelineImport = define("pipeline.import",
		"%1. After an import, Reclaim's deploys would bypass the pipeline's approvals, and the pipeline would create "+
			"the resources a second time. Remove the stack from the pipeline first, or add --ignore-cloudformation")
	PipelineToo = define("pipeline.too",
		"warning: %1. Deploying the stack with Reclaim bypasses the pipeline's approvals, and may duplicate its "+
			"resources. Remove the stack from the pipeline, or let only the pipeline deploy it")
)

// Assets.
var (
	AssetCommand = define("asset.command",
		"%1 does not have the asset %2. An external command builds that asset, and Reclaim does not run such commands. "+
			"Publish the asset first, for example with cdk-assets")
	AssetNoStagingStack = define("asset.no-staging-stack",
		"the assets must be uploaded to %1, which does not exist. The app uses AppStagingSynthesizer, so deploy its "+
			"staging stack alone first, or use the CDK's default synthesizer")
	AssetBootstrap = define("asset.no-bootstrap",
		"the assets must be uploaded to %1, which does not exist. Create it, or run: cdk bootstrap aws://%2/%3")
	AssetNoDocker = define("asset.no-docker",
		"the image %1 needs %2, which is not installed. Install it, or set CDK_DOCKER to another program")
	StackReadsNew = define("assembly.reads-new",
		"%1 reads values that have only just been deployed, so it needs a new plan")
	AssetChanged     = define("asset.changed", "%1 changed after the plan was made. Plan again")
	AssetStale       = define("asset.stale", "the plan is stale: the asset %1 has changed. Restore it, or plan again")
	AssetLinkLoop    = define("asset.link-loop", "%1 is a symbolic link to a folder that contains the link")
	AssetLinkOutside = define("asset.link-outside",
		"%1 is a symbolic link to %2, which is outside the asset. Remove the link, or put a copy of the file in its place")
	AssetTooManyFiles = define("asset.too-many-files",
		"%1 has more than %2, including those behind symbolic links. Specify a folder that contains only the code")
	AssetOutside  = define("asset.outside-assembly", "%1 uploads %2, which is outside the app's cloud assembly (cdk.out)")
	AssetNotAFile = define("asset.not-a-file", "%1 is not a regular file")
	AssetLeftOut  = define("asset.left-out",
		"the code that is uploaded from %1 excludes Reclaim's own files: %2")
	AssetStoreInImage = define("asset.store-in-image",
		"the image %1 is built without the store %2, but the CDK hashes the store, so every deploy builds a new image. "+
			"List %2 in .dockerignore, or in the asset's exclude")
	AssetsToUpload = define("asset.to-upload", "the deploy first uploads %1 to %2")
	AssetUploading = define("asset.uploading", "uploading %1")
	AssetBuilding  = define("asset.building", "building the image %1")
	AssetBuilt     = define("asset.built", "built the image %1 in %2")
	AssetUploaded  = define("asset.uploaded", "uploaded %1 (%2 of %3)")
)
