package words

// The build command of reclaim.yaml.
var (
	BuildRunning   = define("build.running", "building with %1")
	BuildRan       = define("build.ran", "built in %1")
	BuildRanHiding = define("build.ran-hiding", "built in %1; plan --all shows the build's %2 of output")
	BuildFailed    = define("build.failed", "the build in %2 failed: %3. Nothing was planned. Its command is: %1")
	BuildsDiffer   = define("build.differs",
		"%1 and %2 share the template %3, but need different build commands or samconfig environments. Plan one "+
			"of these stacks at a time")
	BuildOverwrote = define("build.overwrote",
		"the build for %1 has rewritten %2, which was already built for %3. Plan one of these stacks at a time")
	BuildOfOtherStage = define("build.other-stage",
		"%1 was packaged for %2, but the build in reclaim.yaml has packaged it for %3, so nothing was planned. List "+
			"each stage's stack in reclaim.yaml with its own build, and specify the stack's name")
	BuildOfOtherStack = define("build.other-stack",
		"the stack %1 needs another build command or samconfig environment than Reclaim could tell from the "+
			"arguments, so nothing was planned. Specify the stack with --stack, and its environment, if any, with "+
			"--config-env")
	BuildWaiting   = define("build.waiting", "waiting for another Reclaim that builds in %1")
	BuildElsewhere = define("build.elsewhere",
		"%1 is older than %2, and the build in reclaim.yaml has written %3 instead. Correct the build command or, to "+
			"use what it has written, %4")
	BuildNotWritten = define("build.not-written",
		"%1 is older than %2, and the build in reclaim.yaml has not written it. Correct the build command, or touch "+
			"%1 if it is current")
	BuildOld           = define("build.old", "warning: %1 is older than %2, so it lacks your latest edit. Build it again")
	BuildKeepsChanging = define("build.keeps-changing",
		"warning: %1 changed during this build and the four before it, and starts no further build. If that was "+
			"your edit, save it again. Otherwise add the build's output to .gitignore")
	BuildLineHint = define("build.line-hint", ". To build before every plan, add this line to reclaim.yaml: %1")
	BuildQuestion = define("build.question",
		"The build is out of date or incomplete. The line '%1' in reclaim.yaml builds before every plan. "+
			"Add the line, and build now?")
	BuildLineSaved = define("build.line-saved", "added the build command to %1")
	InitOwnBuild   = define("init.own-build",
		"reclaim.yaml has a build command for %1, which the plan job will run. Edit the workflow, so that the plan "+
			"job installs the build's tools, and passes the built files on to the deploy job.")
)
