package words

// Finding a stack or a run.
var (
	NoStacks         = define("stack.none", "the store has no stacks. Next: %1")
	NoStackYet       = define("stack.none-yet", "no stack %1: the store is empty. Next: %2")
	NoSuchStack      = define("stack.unknown", "no stack %1 in this store%2")
	NoStackFits      = define("stack.none-fits", "no stack in the store matches %1. Next: %2")
	NotInStore       = define("stack.not-in-store", "%1 is not in the store")
	NotDeployed      = define("stack.not-deployed", "%1 is not deployed")
	NothingToDestroy = define("stack.nothing-to-destroy",
		"there is nothing to destroy in this account and Region. Next: %1")
	NotThrowaway = define("stack.not-throwaway",
		"%1 is not destroyed. Either it was not deployed with --throwaway, or none of the resources deployed with "+
			"that flag are left")
	DeployedByOther = define("stack.deployed-by-other",
		"no resource was deleted, because %2 was deployed from another store, %1. This store had only plans for that "+
			"stack, which are now removed. If you have the other store, pass it to --store. If that store is lost, use "+
			"the state rebuild command, and then destroy again")
	NoOutputsYet  = define("stack.no-outputs-yet", "%1 has no outputs: no deploy has finished yet. Next: %2")
	NoOutputsLeft = define("stack.no-outputs-left", "%1 has no outputs: it has no resources left. Next: %2")
	StackIsNoRun  = define("stack.is-no-run",
		"%1 is a stack, but this command needs the ID of a run, such as a deploy. Next: %2")
	RollbackTakesName = define("stack.rollback-takes-name",
		"Only scripts and --yes need that ID, so that repeating a rollback is safe. On a terminal, the stack's name is enough")
	StageIsNoRun = define("stack.stage-is-no-run",
		"%1 is a stage. With --yes or without a terminal, a rollback needs the ID of a run, so that repeating it is safe. Next: %2")
	EmptyRun  = define("stack.empty-run", "expected the ID of a run, such as e-5c6b32bd, got an empty value. Next: %1")
	NoSuchRun = define("stack.no-such-run", "no run %1 in this store. Next: %2")
)

// Stacks that are elsewhere, or share a name or a template.
var (
	StackOfOtherMachine  = define("stack.other-machine", "stack %1 belongs to another machine; this machine is %2")
	StackOfOtherScope    = define("stack.other-scope", "the stack is %1, but calls go to %2. %3")
	AmbiguousStack       = define("stack.namesakes", "several stacks are named %1. Specify one: %2")
	AmbiguousStackRegion = define("stack.namesakes-in-regions",
		"several stacks are named %1. Choose with --region, or specify one: %2")
	NameOneStack  = define("stack.name-one", "this command takes one stack. Instead of %1, specify one of: %2")
	NewOfSameFile = define("stack.new-of-same-file",
		"%1 is a new stack, and gets its own resources. If you mean %2, which uses the same template, specify it "+
			"with --stack")
	NewStackOfSameName   = define("stack.new-namesake", "%1 is a new stack; if you mean %2, %3")
	EmptyStackOfSameName = define("stack.empty-namesake", "%1 has no resources; if you mean %2, %3")
	ReachByRegion        = define("stack.reach-by-region", "choose it with --region, --profile or --role-arn")
	ReachByEndpoint      = define("stack.reach-by-endpoint", "choose it with --region, --profile or AWS_ENDPOINT_URL")
	ReachInSimulation    = define("stack.reach-in-simulation",
		"that stack is in another simulated cloud. Each simulation starts empty, unless you save its state with: %1")
)

// A stack's lock.
var (
	LockHeld        = define("lock.held", "%1 is locked by %2 %3 (%4 on %5, pid %6) since %7; its process is %8.")
	LockRunning     = define("lock.running", "running")
	LockDead        = define("lock.dead", "dead")
	LockMaybeDead   = define("lock.maybe-dead", "possibly dead: this machine cannot check whether it is still running")
	LockLastWrite   = define("lock.last-write", "That process last wrote to the store at %1.")
	LockJob         = define("lock.job", "See its CI job (%1).")
	LockNext        = define("lock.next", "Next: %1")
	LockNextIfEnded = define("lock.next-if-ended", "Next, once you know that the process has ended: %1")
	LockUnreadable  = define("lock.unreadable", "the lock of %1 cannot be read: %2")
)

// RemovedPlans is the result of destroying a stack that was only planned.
var RemovedPlans = define("stack.plans-removed", "Removed %1 and its plans. This store never deployed it, so no resource was deleted.")
