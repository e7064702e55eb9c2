package scenarios

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/plan"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// withAnaAndBob runs a test in which two people have just cloned the repository.
func withAnaAndBob(t *testing.T, test func(ana, bob *clone)) {
	testtool.Long(t)
	inTeam(t, false, func(tm *team) { test(tm.clone("ana"), tm.clone("bob")) })
}

func (c *clone) wantTimeouts(want ...int) {
	c.Helper()
	for i, id := range weekQueues {
		for _, queue := range c.objects(queueType) {
			if strings.Contains(queue.ID, id) {
				c.wantIn(queue, fmt.Sprintf(`"VisibilityTimeout":%d`, want[i]))
			}
		}
	}
}

func TestOnlyItsNameOverwritesADeployOnATerminal(t *testing.T) {
	inTeam(t, false, func(tm *team) {
		ana, bob := tm.clone("ana"), tm.clone("bob")
		ana.setTimeout("Mail", 900).commit().deploy()
		answer := func(exit int, typed string) string {
			bob.typed = typed
			stdout, stderr := bob.run(exit, "deploy", bob.template())
			return stdout + stderr
		}
		bob.setTimeout("Jobs", 60)
		tm.wantSays(answer(1, "yes\nyes\n"), words.OverwritesCommit)
		bob.wantTimeouts(30, 900)
		tm.wantSays(answer(4, "keep\nlater\nyes\n"), words.RunLeftOut)
		bob.wantTimeouts(60, 900)
		answer(0, "Mail\n")
		bob.wantTimeouts(60, 30)
	})
}

func TestYesListsAnOverwriteAndDeploysItAlsoFromASavedPlan(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		ana.setTimeout("Mail", 900).deploy()
		file := filepath.Join(bob.Dir, "bob.plan")
		planned, _ := bob.run(0, "plan", bob.setTimeout("Jobs", 60).template(), "--out", file)
		bob.wantSays(planned, words.OverwritesFiles)
		bob.run(0, "deploy", "--plan", file, "--yes", "--scope", teamScope)
		bob.wantTimeouts(60, 30)
		ana.wantMarks("map[Jobs:bob files Mail:bob files]")
		ana.wantSays(ana.deploy(), words.OverwritesFiles)
		ana.wantTimeouts(30, 900)
	})
}

func TestAMarkIsNoPartOfTheFingerprint(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		ana.setTimeout("Mail", 900).commit().deploy()
		marked := bob.plan()
		ana.git("push origin main")
		bob.git("pull").setTimeout("Mail", 30)
		pulled := bob.plan()
		bob.want("marks", []bool{marked.Item("Mail", 0).Overwrites.OnlyReverts, pulled.Item("Mail", 0).Overwrites != nil}, "[true false]")
		bob.want("the fingerprint", pulled.Fingerprint, marked.Fingerprint)
	})
}

func TestAnUncommittedDeployCountsUntilItsFilesHaveArrived(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		ana.write("Orders/auth.py", "fix").appendTo("README.md", "draft").deploy()
		bob.appendTo("Orders/a.py", "own").wantMarks("map[Orders:ana files]")
		ana.appendTo("README.md", "final").commit().write("Orders/auth.py", "better").commit().git("push origin main")
		bob.git("pull").wantMarks("map[]")

		ana.setTimeout("Mail", 900).commit().setTimeout("Mail", 600).commit().git("push origin main")
		ana.setTimeout("Mail", 900).deploy() // Bob has had this template, but only before her deploy.
		bob.git("checkout .", "pull").wantMarks("map[Mail:ana files]")
	})
}

func TestAnUnfinishedMergeHasTheDeploysThatItMerges(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		bob.appendTo("README.md", "own").commit()
		ana.setTimeout("Mail", 900).commit().git("push origin main").deploy()
		bob.git("fetch", "merge --no-commit origin/main").setTimeout("Mail", 60).wantMarks("map[]")
		bob.git("reset --hard").wantMarks("map[Mail:ana commit]")

		ana.setTimeout("Jobs", 600).deploy() // Her next commit has these files, and the one after it has moved on.
		ana.commit().setTimeout("Jobs", 700).commit().git("push origin main")
		bob.git("fetch", "merge --no-commit origin/main").wantMarks("map[]")
	})
}

func TestOwnDeploysNeverCountUnlessTheyAreOfAnotherWorkTree(t *testing.T) {
	withAnaAndBob(t, func(ana, _ *clone) {
		ana.git("switch --create first").setTimeout("Mail", 900).commit().deploy()
		ana.git("switch main").setTimeout("Mail", 60).wantMarks("map[]")

		hotfix := *ana
		hotfix.dir += "-hotfix"
		ana.git("worktree add " + hotfix.dir + " first")
		hotfix.setTimeout("Jobs", 600).commit().deploy()
		ana.wantMarks("map[Jobs:ana commit]")
	})
}

func TestAnOwnHotfixCountsUntilItsBranchIsMerged(t *testing.T) {
	withAnaAndBob(t, func(ana, _ *clone) {
		ana.git("switch --create hotfix").setTimeout("Mail", 900).commit().deploy("--only", "Mail")
		ana.setTimeout("Mail", 600).git("commit --all --amend --no-edit").deploy("--only", "Mail")
		ana.git("reset --hard main").wantMarks("map[]") // She is still on that branch.

		ana.git("reset --hard HEAD@{1}", "switch main").wantMarks("map[Mail:ana commit]")
		ana.git("merge --squash hotfix").commit().setTimeout("Mail", 60).wantMarks("map[]")
	})
}

func TestAnOldBranchLacksWhatAnOwnDeployOfANewerOneHad(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		bob.git("branch old")
		ana.setTimeout("Mail", 900).commit().git("push origin main").deploy()
		bob.git("pull").setTimeout("Jobs", 60).commit().deploy()
		bob.git("switch old").wantMarks("map[Mail:ana commit]")
	})
}

func TestTheSameFolderOnAnotherMachineIsSomebodyElses(t *testing.T) {
	testtool.Long(t)
	inTeam(t, true, func(tm *team) {
		ana := tm.clone("ana")
		ana.setTimeout("Mail", 900).deploy()
		ana.git("checkout .").wantMarks("map[]")
		ana.machine = 99
		ana.wantMarks("map[Mail:ana files]")
	})
}

var deployedRun = regexp.MustCompile(`e-[0-9a-f]{8}`)

// S97
func TestAHoldCoversItsReleaseButNotAColleaguesLaterDeploy(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		run := deployedRun.FindString(ana.setTimeout("Mail", 900).commit().deploy())
		ana.run(0, "rollback", run, "--undo-updates", "--yes", "--scope", teamScope)
		bob.setTimeout("Mail", 45).commit().wantMarks("map[]")

		ana.setTimeout("Mail", 60).commit().deploy("--allow-overwrite", "rolled-back")
		bob.wantMarks("map[Mail:ana commit]")
	})
}

func TestNobodyHasAnothersRollbackOrTypedParameter(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		run := deployedRun.FindString(ana.setTimeout("Mail", 900).commit().git("push origin main").deploy())
		ana.run(0, "rollback", run, "--undo-updates", "--yes", "--scope", teamScope)
		ana.wantMarks("map[]")
		bob.git("pull").wantMarks("map[]") // The hold's approval is enough.
		bob.want("Mail is held", bob.plan().Any((*plan.Item).IsHeld), "true")

		ana.deploy("--parameters", "Delay=5", "--end-hold", run)
		bob.setTimeout("Mail", 60).wantMarks("map[]")
		bob.git("checkout .").wantMarks("map[Jobs:ana parameter]", "--parameters", "Delay=7")

		fromFile := func(c *clone) []string {
			return []string{"--parameters", "file://" + filepath.Join(c.dir, "values.json")}
		}
		ana.write("values.json", `{"Delay": 9}`).commit().git("push origin main").deploy(fromFile(ana)...)
		bob.git("pull").write("values.json", `{"Delay": 11}`).wantMarks("map[]", fromFile(bob)...)
	})
}

func TestNobodyHasAnothersDeployOfAnEarlierRun(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		earlier := deployedRun.FindString(ana.setTimeout("Mail", 60).commit().deploy())
		ana.setTimeout("Mail", 900).commit().git("push origin main").deploy()
		ana.run(0, "deploy", "--as-of", earlier, "--yes", "--scope", teamScope)
		ana.wantMarks("map[]")
		bob.git("pull").wantMarks("map[Mail:ana rollback]")
	})
}

func TestAnAutomaticRollbackIsNobodysWork(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		ana.setTimeout("Mail", 900).appendTo("app.yaml", "  Logs: {Type: AWS::Logs::LogGroup, DependsOn: Mail}")
		ana.Cloud.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.Denied})
		ana.run(1, "deploy", ana.template(), "--stack", "app", "--yes", "--scope", teamScope, "--on-failure", "rollback", "--undo-updates")
		bob.setTimeout("Mail", 60).wantMarks("map[]")
	})
}

func TestAFailedDeployCountsForWhatItHasWritten(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		ana.setTimeout("Mail", 900).appendTo("app.yaml", "  Logs: {Type: AWS::Logs::LogGroup, DependsOn: Mail}")
		ana.Cloud.AddFault(awssim.Fault{Operation: "CreateLogGroup", Kind: awssim.Denied})
		ana.run(1, "deploy", ana.template(), "--stack", "app", "--yes", "--scope", teamScope)
		bob.setTimeout("Jobs", 60).wantMarks("map[Mail:ana files]")
	})
}

func TestNothingOfADestroyedStackIsOverwritten(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		ana.setTimeout("Mail", 900).deploy()
		ana.run(0, "destroy", "app", "--yes", "--scope", teamScope, "--allow-delete", "*", "--allow-data-loss", "Jobs,Mail")
		bob.wantMarks("map[]")
	})
}

func TestAPipelineListsOnlyWhatItCanProve(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		ana.appendTo("Orders/a.py", "tried").deploy()
		ana.appendTo("Orders/a.py", "reviewed").commit().git("push origin main")
		job := ana.pipeline()
		job.wantMarks("map[]")
		job.write("Billing/report.xml", "passed").deploy("--parameters", "Delay=1")
		bob.git("pull").appendTo("Billing/a.py", "own").wantMarks("map[]")

		bob.git("checkout .").setTimeout("Mail", 900).deploy()
		ana.pipeline().wantMarks("map[Mail:bob files]", "--parameters", "Delay=2")
		ana.commit().git("push origin main") // A shallow clone cannot tell whether bob's edit was merged and reverted.
		ana.pipeline().wantMarks("map[]")
		job = ana.pipeline().git("fetch --unshallow")
		job.wantMarks("map[Mail:bob files]")
	})
}

func TestAJobWithoutGitMarksNothingAndNamesItsCommit(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		bob.setTimeout("Jobs", 600).deploy()
		ana.setTimeout("Mail", 900).commit().git("push origin main")
		job := ana.pipeline()
		job.variables["CI_COMMIT_SHA"] = testtool.Git(ana, ana.dir, "rev-parse", "HEAD")
		job.Must(os.RemoveAll(filepath.Join(job.dir, ".git")))
		job.wantMarks("map[]")
		job.deploy()
		ana.setTimeout("Mail", 60).wantMarks("map[]")
		bob.git("checkout .").wantMarks("map[Mail:ci commit]")
	})
}

func TestAFailedGitMarksNothingAndSaysSo(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		ana.setTimeout("Mail", 900).commit().deploy()
		p := bob.write(".git/config", "[broken").plan()
		bob.want("the mark and the note", []bool{p.Item("Mail", 0).Overwrites != nil, p.HasNote(words.GitFailed)}, "[false true]")
		bob.deploy()
	})
}

func TestTheSourcesOfIgnoredCodeAreTheProjectsFiles(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		ana.write(".gitignore", "dist\n").write("app.yaml", strings.Replace(teamTemplate, "Code: Orders", "Code: dist", 1))
		ana.commit().git("push origin main")
		bob.git("pull").write("dist/a.py", "old")
		ana.appendTo("Orders/a.py", "fix").write("dist/a.py", "fixed").deploy()
		bob.wantMarks("map[Orders:ana files]")
		ana.commit().git("push origin main")
		bob.git("pull").wantMarks("map[]")
	})
}

func TestTheSourcesOfACDKAppAreWhatWatchWatches(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		const manifest = `{"artifacts": {"Shop": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "shop.yaml"}}}}`
		queue := func(seconds int) string {
			return fmt.Sprintf("Resources: {Mail: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: %d}}}", seconds)
		}
		ana.write("shop/cdk.json", `{"app": "cp src/* $CDK_OUTDIR", "watch": {"exclude": ["notes"]}}`).write(".gitignore", "cdk.out\n")
		ana.write("shop/src/manifest.json", manifest).write("shop/src/shop.yaml", queue(30)).commit().git("push origin main")
		isMarked := func() bool {
			stdout, _ := bob.run(0, "plan", filepath.Join(bob.dir, "shop"))
			return testtool.Says(stdout, words.OverwritesFiles.With())
		}
		ana.write("shop/src/shop.yaml", queue(900)).write("shop/notes/todo", "never committed")
		ana.run(0, "deploy", filepath.Join(ana.dir, "shop"), "--yes", "--scope", teamScope)
		bob.git("pull").want("marked before her commit", isMarked(), "true")
		ana.git("commit --all --message fix", "push origin main")
		bob.git("pull").write("shop/src/shop.yaml", queue(60)).want("marked after it", isMarked(), "false")
	})
}

func TestTheSourcesOfASAMBuildAreTheProjectsFiles(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		const build = "mkdir -p .aws-sam/build && cp -R Orders Billing .aws-sam/build && cp template.yaml .aws-sam/build"
		ana.write("reclaim.yaml", "build: "+build+"\nstacks: {shop: {template: .aws-sam/build/template.yaml}}\n")
		ana.write("template.yaml", teamTemplate).write(".gitignore", ".aws-sam\n").commit().git("push origin main")
		isMarked := func() bool {
			stdout, _ := bob.run(0, "plan", "shop")
			return testtool.Says(stdout, words.OverwritesFiles.With())
		}
		bob.git("pull").appendTo("Orders/b.py", "own")
		ana.appendTo("Orders/a.py", "fix").run(0, "deploy", "shop", "--yes", "--scope", teamScope)
		bob.want("marked before her commit", isMarked(), "true")
		ana.commit().git("push origin main")
		bob.git("pull").want("marked after it", isMarked(), "false")
	})
}

func TestTheStoreHasNoBlobIDThatWouldGiveASecretAway(t *testing.T) {
	withAnaAndBob(t, func(ana, _ *clone) {
		files := ana.write("Orders/pin.py", "1234").plan().Basis.Checkout.Files
		id := testtool.Git(ana, ana.dir, "hash-object", "Orders/pin.py")
		if hash := files["Orders/pin.py"]; len(files) != 1 || hash == "" || strings.HasPrefix(id, hash) {
			ana.Errorf("the files are %v, and the blob is %s", files, id)
		}
	})
}

func (c *clone) rename(from, to string) *clone {
	return c.write("app.yaml", strings.Replace(c.read("app.yaml"), "  "+from+":", "  "+to+":", 1))
}

func TestAMarkFollowsAMove(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		ana.setTimeout("Mail", 900).commit().deploy()
		bob.rename("Mail", "Post").wantMarks("map[Post:ana commit]", "--move", "Mail=Post")
	})
}

func TestTheReverseOfAColleaguesRenameIsMarkedAndSuggestedWithCaution(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		ana.rename("Mail", "Post").commit().deploy("--move", "Mail=Post")
		bob.setTimeout("Jobs", 60).wantMarks("map[Mail:ana commit]", "--move", "Post=Mail")
		stdout, stderr := bob.run(0, "plan", bob.template(), "--stack", "app")
		if !regexp.MustCompile(`--move Post=Mail .*# overwrites what ana deployed`).MatchString(stdout + stderr) {
			t.Errorf("the suggested move has no caution:\n%s%s", stdout, stderr)
		}
	})
}

func TestTheStopOfAHotfixBranchNamesTheCommitThatItWouldOverwrite(t *testing.T) {
	withAnaAndBob(t, func(ana, bob *clone) {
		ana.setTimeout("Mail", 900).commit().git("push origin main", "branch hotfix").deploy()
		out := ana.setTimeout("Mail", 1).commit().git("push origin main").deploy()
		ana.run(0, "rollback", regexp.MustCompile(`run (e-\w+)`).FindStringSubmatch(out)[1], "--yes", "--scope", teamScope)
		bob.git("fetch", "checkout -b jobs origin/main~").setTimeout("Jobs", 60).commit().git("push origin jobs").deploy("--allow-overwrite", "rolled-back")

		ana.git("fetch", "checkout hotfix").setTimeout("Mail", 800).commit()
		_, stop := ana.run(4, ana.deployArgs()...)
		advice := regexp.MustCompile(`take back the hotfix e-\w+ \(commit (\w+)\)`).FindAllStringSubmatch(stop, -1)
		if len(advice) != 1 {
			t.Fatalf("the stop does not name just bob's commit:\n%s", stop)
		}
		ana.git("cherry-pick "+advice[0][1]).deploy("--allow-overwrite", "rolled-back")
		ana.wantTimeouts(60, 800)
	})
}

func TestARollbackPastALaterReleaseHoldsEachReleaseByItself(t *testing.T) {
	withAnaAndBob(t, func(ana, _ *clone) {
		ana.setTimeout("Mail", 900).commit().deploy()
		runOf := func(out string) string { return regexp.MustCompile(`run (e-\w+)`).FindStringSubmatch(out)[1] }
		bad := runOf(ana.setTimeout("Mail", 1).commit().deploy())
		later := runOf(ana.setTimeout("Jobs", 60).commit().deploy())
		ana.run(0, "rollback", "app", bad, "--release", "--yes", "--scope", teamScope)

		_, stop := ana.git("revert --no-edit HEAD").run(4, ana.deployArgs()...)
		if !strings.Contains(stop, "run "+bad) || strings.Contains(stop, "--end-hold e-") {
			t.Errorf("the stop does not describe the bad release, or offers to end both holds at once:\n%s", stop)
		}
		ana.run(4, ana.deployArgs("--end-hold", later)...)
		ana.wantTimeouts(30, 900)
	})
}

func TestARollbackKeepsAnEarlierPartialDeploy(t *testing.T) {
	for name, deployJobs := range map[string]func(bob *clone){
		"keep": func(bob *clone) {
			bob.typed = "keep\nlater\nyes\n"
			bob.run(4, "deploy", bob.template())
		},
		"only": func(bob *clone) { bob.deploy("--only", "Jobs") },
	} {
		for _, flags := range [][]string{nil, {"--release"}} {
			t.Run(fmt.Sprint(name, flags), func(t *testing.T) {
				withAnaAndBob(t, func(ana, bob *clone) {
					ana.setTimeout("Mail", 900).commit().git("push origin main").deploy()
					deployJobs(bob.setTimeout("Jobs", 60).commit())
					bob.git("pull --rebase", "push origin main")
					ana.git("pull")
					for _, edited := range []string{"Mail", "Jobs"} {
						ana.setTimeout(edited, 1).commit()
						run := regexp.MustCompile(`run (e-\w+)`).FindStringSubmatch(ana.deploy())[1]
						ana.run(0, append([]string{"rollback", run, "--yes", "--scope", teamScope}, flags...)...)
						ana.wantTimeouts(60, 900)
						ana.git("revert --no-edit HEAD")
						ana.deploy("--end-hold", run)
					}
				})
			})
		}
	}
}
