package tui

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
	"reclaim/ui/tui/widget"
)

// attempt runs a command with everything approved. It takes ten minutes.
func (w *world) attempt(inv command.Invocation) {
	over := time.After(10 * time.Minute)
	w.runUntil(mishap{}, inv, nil)
	<-over
}

// failClinic leaves a release that has changed the stack data, and that fails in api for good.
func (w *world) failClinic(inv command.Invocation) {
	w.prepareHalfUpdate()
	w.fault(awssim.Denied, "UpdateFunctionCode", -1)
	w.attempt(inv)
}

var deployShop = command.Invocation{Verb: command.Deploy, Targets: []string{"shop.yaml"}}

const liveJobLogs = "✓ ~ data JobLogs retention 7 → 30 days"

func TestScreensOfAReleaseOfSeveralAttempts(t *testing.T) {
	inWorld(t, func(w *world) {
		w.failClinic(wholeApp(command.Deploy))
		w.attempt(wholeApp(command.Deploy))
		w.writeClinic(30, 1024, "fixed")
		w.attempt(wholeApp(command.Deploy))
		u := w.open("").size(80, 28).press("R").sees("The list includes earlier runs", liveJobLogs, "MemorySize 256 1024 256").picture("recovery-attempts")
		u.on("JobLogs").press("x").sees("timeline", "JobLogs")

		w.open("").on("data").press("Z").sees("Roll back", "30 → 7")
		u = w.open("").press("g h").size(120, 35).sees("failed, live in data, 3 attempts", "EARLIER ATTEMPTS", "JobLogs")
		if rows := u.m.top().base().list.Rows(); len(rows) != 2 {
			w.Errorf("the history of two releases has %d rows", len(rows))
		}
	})
}

func TestAFixOfOneStackListsTheRestOfTheFailedRelease(t *testing.T) {
	inWorld(t, func(w *world) {
		w.failClinic(wholeApp(command.Deploy))
		w.writeClinic(30, 512, "fixed")
		w.attempt(command.Invocation{Verb: command.Deploy, Targets: []string{"api"}})
		w.open("").on("api").press("enter").sees(liveJobLogs, "another deploy by ci", "Z leaves changes in data.")
	})
}

func TestARerunWithAnAutomaticRollbackListsTheOtherStacks(t *testing.T) {
	inWorld(t, func(w *world) {
		w.prepareHalfUpdate()
		w.attempt(rollingBack(true))
		w.fault(awssim.Denied, "UpdateFunctionCode", 1)
		w.attempt(rollingBack(true))
		w.open("").press("R").sees(liveJobLogs, "api the whole stack rolled back")

		w.writeClinic(60, 512, "new")
		w.fault(awssim.Denied, retention, 1)
		w.attempt(rollingBack(true)) // The stack data returns to the first attempt.
		for _, stack := range []string{"data", "api"} {
			w.open("").size(120, 35).on(stack).press("R").sees(liveJobLogs)
		}
	})
}

func TestAnUnlockBetweenTwoAttemptsDoesNotSplitTheRelease(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 7))
		w.write("shop.yaml", logs("PayLogs", 30), with("DependsOn: PayLogs", role("Pay", "")),
			with("DependsOn: PayRole", api("Api", origin)))
		w.kill("shop.yaml", "CreateRole")
		time.Sleep(time.Hour)
		w.open("").press("enter Z").sees("Unlock shop?").press("Y").sent()
		w.fault(awssim.Denied, "CreateApi", -1)
		w.attempt(deployShop)
		u := w.open("").size(120, 35).press("enter")
		u.sees("The list includes earlier runs", "✓ ~ PayLogs retention 7 → 30", "✓ + PayRole role created")
		u.press("Z").sees("Roll back", "30 → 7", "PayRole").seesNo("also undoes")
	})
}

// failAfter deploys some resources, and fails after the resource with the logical ID Subject.
func (w *world) failAfter(resources ...string) {
	w.fault(awssim.Denied, "CreateApi", -1)
	w.write("shop.yaml", append([]string{with("DependsOn: Subject", api("Api", origin))}, resources...)...)
	w.attempt(deployShop)
}

func TestTheFieldsOfAttemptsAreJoined(t *testing.T) {
	queue := func(properties string) string {
		return "Subject: {Type: AWS::SQS::Queue, Properties: {" + properties + "}}"
	}
	group := func(ports ...int) string {
		var rules string
		for _, port := range ports {
			rules += fmt.Sprintf("{IpProtocol: tcp, FromPort: %d, ToPort: %[1]d, CidrIp: 10.0.0.0/16}, ", port)
		}
		return "Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}\n  Subject: {Type: AWS::EC2::SecurityGroup, " +
			"Properties: {GroupDescription: web, VpcId: !Ref Vpc, SecurityGroupIngress: [" + rules + "]}}"
	}
	handler := func(variables string) string {
		fn := strings.Replace(function("Pay", 128, "pass"), "PayFn", "Subject", 1)
		if variables != "" {
			fn = strings.Replace(fn, "Runtime", "Environment: {Variables: {"+variables+"}}, Runtime", 1)
		}
		return role("Pay", "") + "\n  " + fn + "\nParameters: {Pin: {Type: String, NoEcho: true, Default: " + noEchoValue + "}}"
	}
	for name, c := range map[string]struct {
		versions       []string // the good release, and then each attempt
		shows, omitted string
	}{
		"revert": {[]string{queue("DelaySeconds: 11"), queue("DelaySeconds: 22"), queue("DelaySeconds: 11")},
			"FAILED", "Subject"},
		"default again":  {[]string{queue(""), queue("VisibilityTimeout: 99"), queue("")}, "FAILED", "Subject"},
		"shifting rules": {[]string{group(7001, 7002), group(7003, 7004), group(7005, 7004, 7002)}, "7001 7004 7005", "7002 7003"},
		"part of a whole": {[]string{handler(""), handler("SKY: amber, SOIL: brown"), handler("SKY: azure, SOIL: brown")},
			"azure brown", "amber"},
		"whole of a part": {[]string{handler("SKY: amber"), handler("SKY: azure"), handler("")}, "amber", "azure"},
		"new secret": {[]string{handler("SKY: amber"), handler("SKY: " + noEchoValue), handler("SKY: !Ref Pin, SOIL: brown")},
			"DONE", noEchoValue},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.deploy("shop.yaml", c.versions[0])
				for _, version := range c.versions[1:] {
					w.failAfter(version)
				}
				w.open("").size(160, 50).press("enter G").sees(strings.Fields(c.shows)...).seesNo(strings.Fields(c.omitted)...)
			})
		})
	}
}

func TestAnUnsentCorrectionHasARowBesideTheLiveValue(t *testing.T) {
	inWorld(t, func(w *world) {
		subject := func(days int) string { return with("DependsOn: PayRole", logs("Subject", days)) }
		const live = "DONE ✓ ~ Subject retention 7 → 14"
		w.deploy("shop.yaml", role("Pay", "Description: old"), subject(7))
		w.failAfter(role("Pay", "Description: old"), subject(14))
		w.fault(awssim.Denied, "UpdateRole", -1)
		w.failAfter(role("Pay", "Description: new"), subject(30))
		w.open("").size(80, 40).press("enter").sees(live, "NOT DONE · ~ Subject retention 14 → 30",
			"FAILED >✗ ~ PayRole", "✗ + Api")

		w.fault(awssim.Denied, retention, -1)
		w.failAfter(role("Pay", "Description: old"), subject(30))
		w.open("").size(80, 40).press("enter").sees(live, "✗ ~ Subject retention 14 → 30").seesNo("PayRole")
	})
}

func TestAnImageIsLiveOnlyOnceItsServiceHasFinished(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", service("web:1")...)
		w.write("shop.yaml", service("web:2")...)
		w.edit("shop.yaml", "DesiredCount: 2", "DesiredCount: 3")
		w.cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.Slow, Delay: 5 * time.Minute})
		w.kill("shop.yaml")
		u := w.open("").press("enter").sees("NOT DONE", "rollout unfinished").seesNo("edit done")
		time.Sleep(time.Hour)
		u.press("r").sees("2 edits done").seesNo("rollout unfinished")
	})
}

func TestSuccessiveImagesShareOneRow(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", service("web:1")...)
		w.fault(awssim.Denied, "UpdateResource", -1)
		var commits []string
		for _, image := range []string{"web:2", "web:3"} {
			w.write("shop.yaml", service(image)...)
			w.commitAll()
			commits = append(commits, testtool.Git(w, ".", "rev-parse", "--short=8", "HEAD"))
			w.deploy("shop.yaml", service(image)...)
			w.deploy("shop.yaml", service(image)...)
		}
		u := w.open("").press("enter").sees("The list includes earlier runs and "+commits[0]+" by ops.", "1 edit failed ─")
		u.sees("✗ +- Task image web:1 → web:3")
		u.size(120, 35).press("Z").sees("also undoes")
	})
}

func TestSuccessiveVersionsOfAFunctionAreLiveOnceTheAliasHasMoved(t *testing.T) {
	inWorld(t, func(w *world) {
		versioned := func(memory int) []string {
			return []string{role("Pay", ""), function("Pay", memory, "pass"),
				fmt.Sprintf("PayFnVersion%d: {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref PayFn}}", memory),
				fmt.Sprintf("Subject: {Type: AWS::Lambda::Alias, Properties: {Name: live, FunctionName: !Ref PayFn, "+
					"FunctionVersion: !GetAtt PayFnVersion%d.Version}}", memory)}
		}
		w.deploy("shop.yaml", versioned(128)...)
		w.failAfter(versioned(256)...)
		w.failAfter(versioned(512)...)
		w.open("").size(80, 40).press("enter").sees("DONE ✓ ~ PayFn memory 128 → 512", "1 edit done").seesNo("PARTLY")
		w.fault(awssim.Denied, "UpdateFunctionConfiguration", -1)
		w.failAfter(versioned(1024)...)
		w.open("").size(80, 40).press("enter").sees("DONE ✓ ~ PayFn memory 128 → 512",
			"✗ ~ PayFn memory 512 → 1024").seesNo("PARTLY")
	})
}

func TestARowOmitsTheGuessesOfItsPlan(t *testing.T) {
	inWorld(t, func(w *world) {
		const topic = ": {Type: AWS::SNS::Topic, Properties: {DisplayName: alerts}}"
		w.deploy("shop.yaml", "Alerts"+topic)
		w.write("shop.yaml", "Subject"+topic)
		w.open("shop.yaml").size(160, 50).sees("renamed")
		w.failAfter("Subject" + topic)
		w.open("").size(160, 50).press("enter").sees("Subject topic created").seesNo("renamed from")
	})
}

func TestAnAutomaticRollbackOfAFirstDeployLeavesTheCreatesOfAnEarlierAttemptListed(t *testing.T) {
	inWorld(t, func(w *world) {
		w.failAfter(logs("Subject", 7))
		w.write("shop.yaml", logs("Subject", 7), role("Pay", ""), with("DependsOn: PayRole", api("Api", origin)))
		retry := deployShop
		retry.OnFailure = command.Rollback
		w.attempt(retry)
		w.open("").size(120, 35).press("R").sees("DONE ✓ + Subject log group created", "rollback: role not deleted").seesNo("the whole stack")
	})
}

func TestARetryListsTheMovesOfAnEarlierAttempt(t *testing.T) {
	inWorld(t, func(w *world) {
		w.writeEveryAction(1, releaseVariant{})
		w.attempt(wholeApp(command.Deploy))
		w.attempt(w.secondRelease(releaseVariant{fails: true}))
		rows := func() string {
			shown := w.open("").press("R").recovery().list.Rows()
			texts := lists.Map(shown, func(r widget.Row) string { return r.Mark + r.Place + " " + r.Name + " " + r.Text })
			return strings.Join(slices.Sorted(slices.Values(texts)), "\n")
		}
		first := rows()
		w.fault(awssim.Denied, "UpdateResource", -1)
		w.attempt(wholeApp(command.Deploy))
		if second := rows(); second != first {
			w.Errorf("a retry that changed nothing has turned the rows\n%s\ninto\n%s", first, second)
		}
	})
}

func TestAnAttemptWhosePlanIsPrunedKeepsItsRows(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("Subject", 7))
		w.failAfter(logs("Subject", 7)) // The first plan after a good release is never pruned.
		for range 22 {
			w.failAfter(logs("Subject", 30))
		}
		w.open("").size(80, 40).press("enter").sees("more may have changed", "The list includes earlier runs", "Some values are missing",
			"✓ ~ Subject log group updated")
	})
}

func TestTryingARollbackAgainRecreates(t *testing.T) { // S24
	for _, rollbackOf := range []func(string) command.Invocation{command.ReleaseRollback, stackinfo.Undoing} {
		inWorld(t, func(w *world) {
			w.must(os.WriteFile("reclaim.yaml", []byte("stacks: {shop: {template: shop.yaml}}"), 0o600))
			w.deploy("shop.yaml", logs("PayLogs", 30), with("DependsOn: PayLogs", role("Mail", "")))
			w.write("shop.yaml", logs("PayLogs", 7))
			began := time.Now()
			w.attempt(wholeApp(command.Deploy))
			w.fault(awssim.Denied, "CreateRole", 1)
			w.attempt(rollbackOf(w.runSince(began).ID))
			w.open("").press("enter P").sees("created again").press("D Y").sent("CreateRole")
		})
	}
}

func TestAFoldOfEqualEditsOmitsTheStackThatWasRolledBack(t *testing.T) {
	inWorld(t, func(w *world) {
		queue := func(delay int) string {
			return fmt.Sprintf("Jobs: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: %d}}", delay)
		}
		const (
			stacks   = "stacks: {east: {template: jobs.yaml}, west: {template: jobs.yaml}, web: {template: web.yaml}}"
			export   = "\nOutputs: {Name: {Value: jobs, Export: {Name: !Ref AWS::StackName}}}"
			importer = "News: {Type: AWS::SNS::Topic, Properties: {TopicName: !ImportValue east, DisplayName: !ImportValue west}}"
		)
		w.must(os.WriteFile("reclaim.yaml", []byte(stacks), 0o600))
		w.write("jobs.yaml", queue(11)+export)
		w.write("web.yaml", queue(11), importer)
		w.attempt(wholeApp(command.Deploy))
		w.write("jobs.yaml", queue(22)+export)
		w.write("web.yaml", queue(22), importer, with("DependsOn: Jobs", api("Api", origin)))
		w.fault(awssim.Denied, "CreateApi", -1)
		w.attempt(rollingBack(true))
		u := w.open("").size(120, 35).press("R")
		u.sees("✓ ~ east Jobs delay seconds 11 → 22", "✓ ~ west Jobs delay seconds 11 → 22", "the whole stack rolled back")
		u.seesNo("3 queues", "web Jobs")
	})
}
