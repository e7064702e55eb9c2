package scenarios

import (
	"cmp"
	flags "flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

var codeFirstStories = flags.Int("code-first", 4, "the number of apps in TestTheEarlierCodeGoesLiveWhicheverWriteFails")

// A neighbourOfCode is a resource that a release changes together with a function.
type neighbourOfCode struct {
	name      string // its logical ID, and a part of each request that writes it
	declare   string // the type and properties, in which %d is a number that the release raises
	reference string // how the function uses it; "" for DependsOn
	isNeeded  bool   // the earlier code cannot run without its rollback
}

var neighboursOfCode = []neighbourOfCode{
	{name: "jobs", declare: "SQS::Queue, Properties: {QueueName: jobs, VisibilityTimeout: %d0}", reference: "!Ref jobs"},
	{name: "news", declare: "SNS::Topic, Properties: {TopicName: news, DisplayName: news%d, Tags: [{Key: release, Value: r%[1]d}]}", reference: "!Ref news"},
	{name: "limit", declare: "SSM::Parameter, Properties: {Name: limit, Type: String, Value: '%d'}", reference: "!Ref limit"},
	{name: "audit", declare: "Logs::LogGroup, Properties: {LogGroupName: audit, Tags: [{Key: release, Value: r%d}]}"},
	{name: "partners", declare: "ApiGateway::UsagePlan, Properties: {Description: partners%d}", reference: "!Ref partners"},
	{name: "slow", declare: "CloudWatch::Alarm, Properties: {AlarmName: slow, Namespace: Shop, MetricName: Slow, Statistic: Sum, Period: 60, " +
		"EvaluationPeriods: 1, ComparisonOperator: GreaterThanThreshold, Threshold: %d}"},
	{name: "worker", declare: "Lambda::Function, Properties: {FunctionName: worker, Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.run, " +
		"Code: {ZipFile: pass}, Timeout: %d}", reference: "!GetAtt worker.Arn"},
	{name: "grant", declare: `IAM::RolePolicy, Properties: {RoleName: !Ref Role, PolicyName: grant, PolicyDocument: {Statement: [` +
		`{Effect: Allow, Action: "s3:GetObject", Resource: "arn:aws:s3:::files%d/*"}]}}`, isNeeded: true},
	{name: "mode", declare: "SSM::Parameter, Properties: {Name: mode, Type: String, Value: mode%d}", reference: "!GetAtt mode.Value", isNeeded: true},
	{name: "orders", declare: "DynamoDB::Table, Properties: {TableName: orders, BillingMode: PAY_PER_REQUEST, KeySchema: [{AttributeName: id, KeyType: HASH}], " +
		"AttributeDefinitions: [{AttributeName: id, AttributeType: S}, {AttributeName: user, AttributeType: S}], GlobalSecondaryIndexes: [" +
		"{IndexName: byUser%d, KeySchema: [{AttributeName: user, KeyType: HASH}], Projection: {ProjectionType: ALL}}]}",
		reference: "!Ref orders", isNeeded: true},
}

// appWith returns a release of a function and its neighbours.
func appWith(release int, neighbours ...neighbourOfCode) string {
	variables, dependsOn := []string{"a"}, []string{"Role"}
	var others strings.Builder
	for _, n := range neighbours {
		others.WriteString("\n  " + n.name + ": {Type: AWS::" + fmt.Sprintf(n.declare, release) + "}")
		if n.reference == "" {
			dependsOn = append(dependsOn, n.name)
		} else {
			variables = append(variables, n.name+": "+n.reference)
		}
	}
	function := api(fmt.Sprint("release", release), strings.Join(variables, ", "))
	own := fmt.Sprintf("DependsOn: [%s], Properties: {FunctionName: api, ReservedConcurrentExecutions: %d, Tags: [{Key: release, Value: r%[2]d}], ",
		strings.Join(dependsOn, ", "), release)
	return strings.Replace(function, "Properties: {FunctionName: api, ", own, 1) + others.String()
}

func (w *badRelease) apiCode() string {
	functions := w.Cloud.State().Functions
	return functions[slices.IndexFunc(functions, func(f *awssim.Function) bool { return f.Name == "api" })].CodeSha256
}

// codeDelay returns how long after its first write a rollback has sent the code. requests are those of the rollback.
func codeDelay(requests []awssim.Request) time.Duration {
	writes := lists.Filter(requests, func(r awssim.Request) bool { return r.Changing })
	code := slices.IndexFunc(writes, func(r awssim.Request) bool { return r.Operation == "UpdateFunctionCode" })
	return writes[code].At.Sub(writes[0].At)
}

// A codeFirstStory is a release of one function with some neighbours.
type codeFirstStory []neighbourOfCode

// rollBack releases the app, and rolls it back with some faults.
func (s codeFirstStory) rollBack(w *badRelease, faults ...awssim.Fault) (exit int, out string, requests []awssim.Request) {
	w.deploysGood(appWith(1, s...))
	w.goodCode = w.apiCode()
	w.deploysBad(appWith(2, s...))
	for _, fault := range faults {
		w.Cloud.AddFault(fault)
	}
	sent := len(w.Cloud.Log())
	exit, out = w.attempt("rollback", w.release)
	w.Cloud.ClearFaults()
	return exit, out, w.Cloud.LogAfter(sent)
}

// mayHoldCode reports whether a write is a grant, the code itself, or something that the code uses.
func (s codeFirstStory) mayHoldCode(write awssim.Request) bool {
	isOfNeeded := func(n neighbourOfCode) bool {
		return n.isNeeded && strings.Contains(fmt.Sprint(write.Target, write.Params), n.name)
	}
	isOwn := write.Target == "api" && strings.HasPrefix(write.Operation, "UpdateFunction")
	return isOwn || slices.ContainsFunc(s, isOfNeeded)
}

// disturb rolls the app back with a fault on one write, and then finishes the rollback.
func (s codeFirstStory) disturb(w *badRelease, write awssim.Request, fault awssim.Fault, usualDelay time.Duration) {
	exit, out, requests := s.rollBack(w, fault)
	isLive := w.apiCode() == w.goodCode
	switch {
	case !slices.ContainsFunc(requests, func(r awssim.Request) bool { return r.Fault != "" }):
		w.Fatal("the fault has hit no request")
	case (exit == deploy.ExitDone) == (fault.Kind == awssim.Denied):
		w.Errorf("exit %d:\n%s", exit, out)
	case isLive == testtool.Says(out, words.EarlierCodeIsNotLive.With("Api")):
		w.Errorf("the result is untrue:\n%s", out)
	case s.mayHoldCode(write):
	case !isLive:
		w.Errorf("the earlier code is not live:\n%s", out)
	case codeDelay(requests) > usualDelay+20*time.Second:
		w.Errorf("the code has waited %v, instead of %v", codeDelay(requests), usualDelay)
	}
	w.rollsBack(deploy.ExitDone)
	w.exits(deploy.ExitDone, "deploy", w.WriteFile("shop.yaml", "Resources:"+appWith(1, s...)))
	w.want("the code", w.apiCode(), w.goodCode)
}

// S24
func TestTheEarlierCodeGoesLiveWhicheverWriteFails(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for seed := range uint64(*codeFirstStories) {
		random := rand.New(rand.NewPCG(seed, 0))
		story := codeFirstStory(lists.Map(random.Perm(len(neighboursOfCode))[:4], func(i int) neighbourOfCode { return neighboursOfCode[i] }))
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			var undisturbed []awssim.Request
			inSequence(t, func(w *badRelease) { _, _, undisturbed = story.rollBack(w) })
			earlier := map[string]int{}
			for _, write := range lists.Filter(undisturbed, func(r awssim.Request) bool { return r.Changing }) {
				name := write.Operation + " " + write.Target
				for _, fault := range []awssim.Fault{{Kind: awssim.Denied, Times: -1}, {Kind: awssim.AnsweredLate, Delay: 25 * time.Second}} {
					fault.Operation, fault.Skip = write.Operation, earlier[name]
					if write.Operation != "UpdateResource" { // Its target is generated.
						fault.Target = write.Target
					}
					t.Run(name+" "+string(fault.Kind), func(t *testing.T) {
						withBadRelease(t, func(w *badRelease) { story.disturb(w, write, fault, codeDelay(undisturbed)) })
					})
				}
				earlier[name]++
			}
		})
	}
}

func neighbourNamed(name string) neighbourOfCode {
	return neighboursOfCode[slices.IndexFunc(neighboursOfCode, func(n neighbourOfCode) bool { return n.name == name })]
}

// S24: a new task or function may read a parameter only at its start.
func TestTheCodeWaitsBrieflyForASetting(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for delay, want := range map[time.Duration]time.Duration{10 * time.Second: 10 * time.Second, time.Hour: 15 * time.Second} {
		t.Run(delay.String(), func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				exit, out, requests := codeFirstStory{neighbourNamed("partners")}.rollBack(w,
					awssim.Fault{Operation: "UpdateResource", Kind: awssim.Slow, Delay: delay})
				if got := codeDelay(requests); exit != deploy.ExitDone || got < want-time.Second || got > 17*time.Second {
					w.Errorf("exit %d, and the code has waited %v, want %v:\n%s", exit, got, want, out)
				}
			})
		})
	}
}

// S24
func TestTheCodeWaitsForWhatItNeeds(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for name, operation := range map[string]string{"grant": "PutRolePolicy", "mode": "PutParameter", "orders": "UpdateTable"} {
		t.Run(name, func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				exit, out, _ := codeFirstStory{neighbourNamed(name)}.rollBack(w, awssim.Fault{Operation: operation, Kind: awssim.Denied, Times: -1})
				w.want("the exit code and the code", fmt.Sprint(exit, w.hasGoodCode()), "1 false")
				w.wantMessage(out, words.EarlierCodeIsNotLive.With("Api"))
			})
		})
	}
}

// S24
func TestASettingWithoutItsApprovalHoldsBackNoCode(t *testing.T) {
	withBadRelease(t, func(w *badRelease) {
		w.releases(appWith(1, neighbourNamed("limit")), appWith(2, neighbourNamed("limit")))
		w.outside("PutParameter", members{"Name": "limit", "Type": "String", "Value": "by hand", "Overwrite": true})
		w.wantMessage(w.rollsBack(deploy.ExitBlocked), words.EarlierCodeIsLive.With("Api"))
		w.wantGoodCode()
		w.wantIn(w.objects("AWS::SSM::Parameter"), "by hand")
	})
}

// S24: the earlier code would be denied, which may be worse than the release.
func TestAServiceWaitsForTheFailedGrantOfItsTaskRole(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	const trust = `AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: ecs-tasks.amazonaws.com}, Action: "sts:AssumeRole"}]}`
	for name, c := range map[string]struct{ inRole, inPolicy string }{
		"the role names the policy": {inRole: "ManagedPolicyArns: [!Ref Grants], "},
		"the policy names the role": {inPolicy: "Roles: [!Ref Role], "},
	} {
		t.Run(name, func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				app := func(release int) string {
					service := strings.Replace(webService(fmt.Sprint("web:", release), ""), "Family: web", "Family: web, TaskRoleArn: !GetAtt Role.Arn", 1)
					return service + fmt.Sprintf(`
  Role: {Type: AWS::IAM::Role, Properties: {%s%s}}
  Grants: {Type: AWS::IAM::ManagedPolicy, Properties: {%sPolicyDocument: {Statement: [
    {Effect: Allow, Action: "s3:GetObject", Resource: "arn:aws:s3:::files%d/*"}]}}}`, c.inRole, trust, c.inPolicy, release)
				}
				w.releases(app(1), app(2))
				w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Target: "*policy/*", Kind: awssim.Denied, Times: -1})
				w.rollsBack(deploy.ExitError)
				w.wantIn(w.servedTask(), "web:2")
				w.Cloud.ClearFaults()
				w.rollsBack(deploy.ExitDone)
				w.wantIn(w.servedTask(), "web:1")
			})
		})
	}
}

// S24, S14: a resource that uses something new would otherwise get a minute for each try.
func TestARefusedRemovalDelaysTheRestOfItsUpdateOnlyBriefly(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		const balancerType = "AWS::ElasticLoadBalancingV2::LoadBalancer"
		app := func(release int, added string) string {
			return fmt.Sprintf(`
  Limit: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: "%d"}}
  Front: {Type: %s, DependsOn: Limit, Properties: {Type: network, Subnets: [subnet-0a1b2c3d], %s}}`, release, balancerType, added)
		}
		w.releases(app(1, ""), app(2, "SecurityGroups: [sg-0a1b2c3d0a1b2c3d0], IpAddressType: dualstack"))
		sent := len(w.Cloud.Log())
		w.wantMessage(w.rollsBack(deploy.ExitBlocked), words.RollbackUndoRefused.With("SecurityGroups"))
		updates := lists.Filter(w.Cloud.LogAfter(sent), func(r awssim.Request) bool { return r.Operation == "UpdateResource" })
		if took := updates[len(updates)-1].At.Sub(updates[0].At); took > 20*time.Second {
			w.Errorf("the last try came after %v", took)
		}
		w.want("the reinstated value", w.model(balancerType, "IpAddressType"), "ipv4")
	})
}

// S24, S60
func TestOnlyASettingLetsLaterStacksGoBack(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for operation, isSetting := range map[string]bool{"SetQueueAttributes": true, "PutParameter": false} {
		t.Run(operation, func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				project := w.WriteFile("reclaim.yaml", "stacks: {data: {template: data.yaml}, shop: {template: shop.yaml}}\n")
				for release, added := range []string{"", "\n  Logs: {Type: AWS::Logs::LogGroup}"} {
					w.WriteFile("data.yaml", fmt.Sprintf(`Outputs:
  Jobs: {Value: !Ref Jobs, Export: {Name: jobs}}
  Mode: {Value: !GetAtt Mode.Value, Export: {Name: mode}}
  Release: {Value: release%d, Export: {Name: release}}
Resources:
  Jobs: {Type: AWS::SQS::Queue, Properties: {DelaySeconds: %[1]d}}
  Mode: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: mode%[1]d}}`, release)+added)
					w.WriteFile("shop.yaml", "Resources:"+api(fmt.Sprint("release", release), "!ImportValue jobs, RELEASE: !ImportValue release")+added)
					w.exits(deploy.ExitDone, "deploy", project)
					w.goodCode = cmp.Or(w.goodCode, w.apiCode())
				}
				const logs = "data:Logs,shop:Logs"
				rollback := []string{"rollback", "data", "shop", "--release", "--allow-delete", logs, "--allow-data-loss", logs}
				w.Cloud.AddFault(awssim.Fault{Operation: operation, Kind: awssim.Denied, Times: -1})
				exit, out := w.attempt(rollback...)
				w.want("the rollback has succeeded", exit == deploy.ExitDone, "false")
				w.want("the earlier code is live", w.hasGoodCode(), fmt.Sprint(isSetting))
				w.want("the stack is rolled back in part", strings.Contains(out, "rolled back in part"), fmt.Sprint(isSetting))
				w.wantSent("DeleteLogGroup", 0)
				w.Cloud.ClearFaults()
				w.exits(deploy.ExitDone, rollback...)
				w.wantGoodCode()
				w.wantSent("DeleteLogGroup", 2)
			})
		})
	}
}

// S24, S62
func TestAnImportersUnapprovedSettingHoldsBackNoStack(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		project := w.WriteFile("reclaim.yaml", "stacks: {data: {template: data.yaml}, shop: {template: shop.yaml}}\n")
		for release := 1; release <= 2; release++ {
			w.WriteFile("data.yaml", fmt.Sprintf(`Outputs: {Mode: {Value: !GetAtt Mode.Value, Export: {Name: mode}}}
Resources:
  Mode: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: mode%d}}`, release))
			w.WriteFile("shop.yaml", "Resources:"+strings.Replace(appWith(release, neighbourNamed("limit")), "USES: a", "USES: !ImportValue mode", 1))
			w.exits(deploy.ExitDone, "deploy", project)
			w.goodCode = cmp.Or(w.goodCode, w.apiCode())
		}
		w.outside("PutParameter", members{"Name": "limit", "Type": "String", "Value": "by hand", "Overwrite": true})
		w.exits(deploy.ExitBlocked, "rollback", "data", "shop", "--release")
		w.wantGoodCode()
		w.wantInCloud(`"USES":"mode1"`)
		w.exits(deploy.ExitDone, "rollback", "data", "shop", "--release", "--allow-overwrite", "shop:limit")
	})
}

// S24
func TestAnAutomaticRollbackGoesPastAFailedSetting(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		w.deploysGood(appWith(1, neighbourNamed("jobs")))
		w.Cloud.AddFault(awssim.Fault{Operation: "SetQueueAttributes", Kind: awssim.Denied, Skip: 1, Times: -1})
		out := w.deploys(deploy.ExitError, appWith(2, neighbourNamed("jobs"))+failsAfter("Api"), "--on-failure", "rollback")
		w.wantGoodCode()
		w.wantMessage(out, words.EarlierCodeIsLive.With("Api"))
	})
}

// S24, S98
func TestTheResultSaysHowFarTheCodeHasGot(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for name, c := range map[string]struct {
		fault awssim.Fault
		want  words.Code
	}{
		"it is refused":             {awssim.Fault{Operation: "UpdateFunctionCode", Kind: awssim.Denied}, words.EarlierCodeIsNotLive},
		"it gets no response":       {awssim.Fault{Operation: "UpdateFunctionCode", Kind: awssim.ExecutedUnanswered}, words.EarlierCodeIsInDoubt},
		"a later removal is denied": {awssim.Fault{Operation: "UpdateFunctionConfiguration", Kind: awssim.Denied}, words.EarlierCodeIsLive},
	} {
		t.Run(name, func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				w.releases(api("good", "a"), api("bad", "a, ADDED: b"))
				c.fault.Times = -1
				w.Cloud.AddFault(c.fault)
				w.wantMessage(w.rollsBack(deploy.ExitError), c.want.With("Api"))
			})
		})
	}
}

// S24
func TestTheResultSaysNothingOfCodeThatItHasNotTouched(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		w.releases(api("good", "a"), api("good", "b"))
		w.want("a good rollback speaks of code", strings.Contains(w.rollsBack(deploy.ExitDone), "earlier code"), "false")
	})
}

// S24
func TestARollbackThatIsKilledBesideASlowSettingIsFinishedByARepeat(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		w.releases(appWith(1, neighbourNamed("partners")), appWith(2, neighbourNamed("partners")))
		w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.Slow, Delay: 10 * time.Minute})
		exit, _ := w.tryUntil(w.hasGoodCode, "rollback", w.release, "--yes", "--scope", "123456789012/eu-west-1")
		w.want("the exit code of a kill", exit, "-1")
		w.rollsBack(deploy.ExitDone, "--resume")
		w.want("the setting", w.model("AWS::ApiGateway::UsagePlan", "Description"), "partners1")
	})
}
