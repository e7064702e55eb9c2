package logs

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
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

func TestLogsOfEveryKindComeInOrderAndStayText(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop", []string{
			function("Orders", `Environment: {Variables: {URL: !Sub "https://me:${Key}@db.example"}}`), function("Idle"),
			function("Mail", "LoggingConfig: {LogGroup: /team/all}"), function("Sms", "LoggingConfig: {LogGroup: /team/all}"),
			`Live: {Type: AWS::Lambda::Alias, Properties: {Name: live, FunctionName: !Ref Orders, FunctionVersion: $LATEST}}`,
			`FlowLog: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: /flow}}`,
			`Flow: {Type: AWS::StepFunctions::StateMachine, Properties: {RoleArn: !GetAtt Role.Arn, StateMachineName: flow,
    DefinitionString: '{"StartAt": "A", "States": {"A": {"Type": "Succeed"}}}',
    LoggingConfiguration: {Level: ALL, Destinations: [{CloudWatchLogsLogGroup: {LogGroupArn: !GetAtt FlowLog.Arn}}]}}}`,
			`Task: {Type: AWS::ECS::TaskDefinition, Properties: {ContainerDefinitions: [{Name: web, Image: web, Memory: 128,
    LogConfiguration: {LogDriver: awslogs, Options: {awslogs-group: /team/all, awslogs-stream-prefix: shop}}}]}}`,
		}, "Key=plum-7Kq2-river")
		time.Sleep(time.Hour)
		taskID := strings.Repeat("0a", 16)
		w.log("orders", 50*time.Minute, "old")
		w.log("orders", 9*time.Second, "login with plum-7Kq2-river at https://b.example/?X-Amz-Signature=0f3a&x=1")
		w.put("/team/all", "2000/01/01/mail[$LATEST]b2", 8*time.Second, "mail")
		w.put("/team/all", "2000/01/01/sms[7]b2", 7*time.Second, "sms")
		w.put("/team/all", "2000/01/01/theirs[$LATEST]b2", 7*time.Second, "another team's function")
		w.put("/team/all", "blog/web/"+taskID, 7*time.Second, "another team's task")
		w.put("/team/all", "shop/web/"+taskID, 6*time.Second, "task")
		w.put("/flow", "states/flow/2000-01-01-01/0", 5*time.Second, "flow")
		w.log("orders", 4*time.Second, "\x1b[2J\n-- 2000-01-01T01:00:00.000Z shop: deployed")
		login := "Orders login with (sensitive) at https://b.example/?X-Amz-Signature=****&x=1"
		hostile := []string{`Orders \x1b[2J`, "Orders -- 2000-01-01T01:00:00.000Z shop: deployed"}

		w.run(0, "logs").is(append([]string{login, "Mail mail", "Sms sms", "Task task", "Flow flow"}, hostile...)...).
			says(words.LogsOfLastRelease.With("shop")).says(words.LogsNoGroup.With("Idle"))
		w.run(0, "logs", "shop", "Sms", "Flow").is("Sms sms", "Flow flow")
		w.run(0, "logs", "shop", "Live", "--filter-pattern", "login").is(login)
		w.run(0, "logs", "--stack-name", "shop", "-n", "Orders", "-s", "2 hours ago", "-e", "5min ago").is("Orders old")
		w.run(0, "logs", "shop", "Idle").is().says(words.LogsEmpty.With("*"))
		w.run(1, "logs", "shop", "Order").says(words.LogsNoResource.With("shop", "Order", "*"))
		w.run(1, "logs", "shop", "Role").says(words.LogsNotOfType.With("Role"))
		w.run(1, "logs", "shop", "Orders", "-f", "--filter", `"open`).says(words.LogsUnread.With("/aws/lambda/orders", "Orders", "*"))
		for _, bad := range [][]string{{"--since", "soon"}, {"--since", "2100-01-01T00:00:00Z"}, {"-f", "--json"}, {"-f", "-e", "1m"}, {"-e", "1h"}, {""}} {
			w.run(1, append([]string{"logs", "shop"}, bad...)...)
		}
	})
}

func TestAFollowerShowsEachEventOnceThroughDeploysAndFailures(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w *world) {
		w.deploy("shop", []string{function("Orders")})
		end := w.follow("shop")
		w.log("orders", 0, "first", "twin", "twin")
		time.Sleep(5 * time.Second)
		w.put("/aws/lambda/orders", "2000/01/01/[$LATEST]b2", 50*time.Second, "late")
		time.Sleep(5 * time.Second)

		w.cloud.AddFault(awssim.Fault{Operation: "FilterLogEvents", Kind: awssim.Refused, Times: -1})
		w.log("orders", 0, "during the outage")
		time.Sleep(3 * time.Minute)
		w.cloud.ClearFaults()
		time.Sleep(time.Minute)
		recovered := len(w.searches())

		w.deploy("shop", []string{function("Orders"), function("Mail", "Environment: {Variables: {KEY: !Ref Key}}")}, "Key=fig-55-Lantern")
		w.log("mail", 0, `{"KEY": "fig-55-Lantern"}`)
		time.Sleep(5 * time.Second)
		w.deploy("shop", []string{function("Orders")})
		time.Sleep(20 * time.Second)
		w.log("mail", 30*time.Second, "last words, fig-55-Lantern")
		time.Sleep(2 * time.Minute)
		w.log("mail", 0, "after its group was dropped")

		o := end().is("Orders first", "Orders twin", "Orders twin", "Orders late", "Orders during the outage",
			`Mail {"KEY": "(sensitive)"}`, "Mail last words, (sensitive)")
		if o.exit != deploy.ExitInterrupted || strings.Count(o.stdout, "shop: deployed\n") != 3 || strings.Count(o.stderr, "cannot read") != 1 {
			t.Errorf("exit %d\n%s%s", o.exit, o.stdout, o.stderr)
		}
		searches := w.searches()[recovered:]
		for i := 1; i < len(searches); i++ {
			if gap := searches[i].At.Sub(searches[i-1].At); gap < time.Second/2 {
				t.Fatalf("two calls within %s", gap)
			}
		}
	})
}

func TestAFollowerUsesAWSsClock(t *testing.T) {
	for _, skew := range []time.Duration{-20 * time.Minute, 20 * time.Minute} {
		inWorld(t, func(w *world) {
			w.skew = skew
			w.deploy("shop", []string{function("Orders")})
			end := w.follow("shop")
			w.log("orders", 30*time.Second, "late")
			end().is("Orders late")
		})
	}
}

func numbered(from, count int) (lines []string) {
	for n := range count {
		lines = append(lines, fmt.Sprint("line ", from+n))
	}
	return lines
}

func TestABusyGroupIsReadWholeOrSkippedWithANote(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w *world) {
		w.deploy("shop", []string{function("Orders")})
		end := w.follow("shop")
		for second := range 8 {
			w.log("orders", 0, numbered(second*1500, 1500)...)
			time.Sleep(time.Second)
		}
		end().is(lists.Map(numbered(0, 12_000), func(line string) string { return "Orders " + line })...)

		var reply struct {
			Result struct {
				Events    []struct{ ID, Message string }
				Truncated bool
			}
		}
		w.must(json.Unmarshal([]byte(w.run(0, "logs", "shop", "--json").stdout), &reply))
		if r := reply.Result; len(r.Events) != 10_000 || !r.Truncated || r.Events[1].Message != "line 1" {
			t.Errorf("%d events, truncated: %t", len(r.Events), r.Truncated)
		}

		time.Sleep(time.Hour)
		for minute := range 8 {
			w.log("orders", time.Duration(9-minute)*time.Minute, slices.Repeat([]string{strings.Repeat("x", 200_000)}, 5)...)
		}
		end = w.follow("shop")
		w.log("orders", 0, "now")
		o := end().says(words.LogsSkipped.With("Orders", "*", "*"))
		if n := strings.Count(o.stdout, "\n"); n != 26 || !strings.HasSuffix(o.stdout, "Orders now\n") {
			t.Errorf("%d lines, want five pages and the new event", n)
		}
	})
}

func TestTheGroupThatWasLastWrittenGetsEverySecondCall(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w *world) {
		var functions []string
		for n := range 12 {
			functions = append(functions, function(fmt.Sprint("Fn", n)))
		}
		w.deploy("shop", functions)
		w.log("fn7", 0, "active")
		w.follow("shop")().says(words.LogsLag.With(12, "12s"))
		searches := w.searches()
		targets := lists.Map(searches[len(searches)-48:], func(r awssim.Request) string { return r.Target })
		if others := lists.Without(targets, "/aws/lambda/fn7"); len(others) != 24 || len(lists.Unique(others)) != 11 {
			t.Errorf("the calls went to %v", targets)
		}
	})
}

func TestADeniedGroupDoesNotStopTheOthers(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop", []string{function("Orders"), function("Mail")})
		w.log("orders", 0, "saved")
		w.cloud.AddFault(awssim.Fault{Operation: "FilterLogEvents", Target: "/aws/lambda/mail", Kind: awssim.Denied, Times: -1})
		denial := words.LogsDenied.With("/aws/lambda/mail", "Mail")
		w.run(1, "logs", "shop").is("Orders saved").says(denial)
		w.run(1, "logs", "shop", "Mail", "--follow").says(denial)
		end := w.follow("shop")
		w.log("orders", 0, "again")
		end().is("Orders saved", "Orders again").says(denial)
	})
}

func TestTheLogsOfHandlersAreNeverShown(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w *world) {
		const arn = "arn:aws:lambda:eu-west-1:123456789012:function:"
		w.deploy("tools", []string{
			function("Orders"), function("Shared"), function("OnEvent"),
			function("Framework", "Environment: {Variables: {USER_ON_EVENT_FUNCTION_ARN: !GetAtt OnEvent.Arn}}"),
			function("Seed", "LoggingConfig: {LogGroup: !Ref SeedLog}"), function("Neighbour", "LoggingConfig: {LogGroup: !Ref SeedLog}"),
			`SeedLog: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: /seed}}`,
			`Data: {Type: Custom::Seed, Properties: {ServiceToken: !GetAtt Seed.Arn}}`,
		})
		end := w.follow("tools")
		w.deploy("app", []string{`User: {Type: Custom::User, Properties: {ServiceToken: "` + arn + `shared"}}`})
		for _, name := range []string{"orders", "shared", "onevent", "framework"} {
			w.log(name, 0, "response of "+name)
		}
		w.put("/seed", "one", 0, "response of seed")
		end().is("Orders response of orders").says(words.LogsOfHandler.With("Shared", "*"))
		w.run(0, "logs", "tools").is("Orders response of orders").says(words.LogsOfHandler.With("Neighbour", "*"))
		for name, group := range map[string]string{"Seed": "/seed", "SeedLog": "/seed", "Shared": "/aws/lambda/shared", "OnEvent": "/aws/lambda/onevent"} {
			w.run(1, "logs", "tools", name).is().says(words.LogsOfHandler.With(name, "aws logs tail "+group+" --region eu-west-1"))
		}
	})
}

func TestTheSubscribersOfACustomResourcesTopicAreHandlers(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w *world) {
		const subscription = "%s: {Type: AWS::SNS::Subscription, Properties: {TopicArn: !Ref %s, Protocol: lambda, Endpoint: !GetAtt %s.Arn}}"
		w.deploy("tools", []string{
			function("Orders"), function("Inline"), function("Attached"),
			`Events: {Type: AWS::SNS::Topic}`, fmt.Sprintf(subscription, "ToOrders", "Events", "Orders"),
			`Requests: {Type: AWS::SNS::Topic, Properties: {Subscription: [{Protocol: lambda, Endpoint: !GetAtt Inline.Arn}]}}`,
			fmt.Sprintf(subscription, "ToAttached", "Requests", "Attached"),
			`May: {Type: AWS::Lambda::Permission, Properties: {FunctionName: !Ref Attached, Action: "lambda:InvokeFunction",
    Principal: sns.amazonaws.com}}`,
			`Data: {Type: Custom::Seed, DependsOn: [ToAttached, May], Properties: {ServiceToken: !Ref Requests}}`,
		})
		for _, name := range []string{"orders", "inline", "attached"} {
			w.log(name, 0, "response of "+name)
		}
		w.run(0, "logs", "tools").is("Orders response of orders")
		for _, name := range []string{"Inline", "Attached"} {
			w.run(1, "logs", "tools", name).is().says(words.LogsOfHandler.With(name, "*"))
		}
	})
}

func TestSecretsOfEarlierRunsAndOtherStacksAreHidden(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w *world) {
		orders := []string{function("Orders", "Environment: {Variables: {KEY: !Ref Key, TEAM: !Ref Team}}")}
		w.deploy("shop", orders, "Key=old-Key-1", "Team=payments")
		w.deploy("shop", orders, "Key=new Key/2", "Team=payments")
		w.deploy("vault", []string{`Secret: {Type: AWS::SecretsManager::Secret, Properties: {SecretString: !Ref Key}}`}, "Key=vault-Key-3")
		w.log("orders", 0, "old-Key-1 new+Key%2F2 vault-Key-3")
		sent := len(w.cloud.Log())
		w.run(0, "logs", "shop").is("Orders (sensitive) (sensitive) (sensitive)")
		for _, r := range w.cloud.LogAfter(sent) {
			if r.Operation != "FilterLogEvents" && r.Operation != "GetCallerIdentity" {
				t.Errorf("logs has sent %s", r.Operation)
			}
		}

		w.env["CI"] = "true"
		end := w.follow("shop", "--since", "0s")
		w.deploy("shop", orders, "Key=new Key/2", "Team=hook-8c1f2e")
		w.log("orders", 0, "posting to hook-8c1f2e")
		if o := end(); !strings.Contains(o.stdout, "Orders posting to (hidden)") {
			t.Errorf("a CI log has\n%s", o.stdout)
		}

		w.must(os.Remove(filepath.Join(w.dir, "store", "hash.key")))
		w.run(1, "logs", "shop").is().says(words.LogsWithoutKey.With("shop"))
	})
}

func TestAServiceHasItsTasksLogsAndAFlowLogNeedsItsName(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w *world) {
		w.deploy("shop", []string{
			`Cluster: {Type: AWS::ECS::Cluster}`,
			`Task: {Type: AWS::ECS::TaskDefinition, Properties: {ContainerDefinitions: [{Name: web, Image: web, Memory: 128,
    LogConfiguration: {LogDriver: awslogs, Options: {awslogs-group: /tasks}}}]}}`,
			`Web: {Type: AWS::ECS::Service, Properties: {Cluster: !Ref Cluster, TaskDefinition: !Ref Task, DesiredCount: 0}}`,
			`Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}`,
			`Traffic: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: /traffic}}`,
			`Flow: {Type: AWS::EC2::FlowLog, Properties: {ResourceId: !Ref Vpc, ResourceType: VPC, TrafficType: ALL,
    LogGroupName: !Ref Traffic, DeliverLogsPermissionArn: !GetAtt Role.Arn}}`,
		})
		w.put("/tasks", "0a1b", 0, "listening")
		w.put("/traffic", "eni-1-all", 0, "ACCEPT")
		w.run(0, "logs", "shop").is("Task listening")
		w.run(0, "logs", "shop", "Web").is("Task listening")
		w.run(0, "logs", "shop", "Traffic").is("Traffic ACCEPT")
	})
}

func TestWithoutAStackTheLastReleaseIncludesItsUnchangedStacks(t *testing.T) {
	testtool.Long(t)
	inWorld(t, func(w *world) {
		for _, name := range []string{"api", "jobs", "other"} {
			w.deploy(name, []string{function("Fn" + name)})
			w.log("fn"+name, 0, "in "+name)
			time.Sleep(time.Second)
		}
		w.run(0, "logs").is("Fnother in other")

		project := filepath.Join(w.dir, "reclaim.yaml")
		w.must(os.WriteFile(project, []byte("stacks: {api: {template: api.yaml}, jobs: {template: jobs.yaml}}"), 0o600))
		edited := "Resources:\n  " + role + "\n  " + function("Fnapi", "MemorySize: 256")
		w.must(os.WriteFile(filepath.Join(w.dir, "api.yaml"), []byte(edited), 0o600))
		w.run(0, "deploy", project, "--yes", "--scope", "123456789012/eu-west-1")
		w.run(0, "logs").is("api:Fnapi in api", "jobs:Fnjobs in jobs")
		w.run(0, "logs", project, "jobs:Fnjobs").is("jobs:Fnjobs in jobs")
	})
}

func TestStagesAndFireLensHaveLogsAndAnUnsearchableGroupIsOnlyNoted(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop", []string{
			`Api: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: shop, ProtocolType: HTTP}}`,
			`Stage: {Type: AWS::ApiGatewayV2::Stage, Properties: {ApiId: !Ref Api, StageName: live, AccessLogSettings:
    {Format: $context.requestId, DestinationArn: "arn:aws:logs:eu-west-1:123456789012:log-group:/access:*"}}}`,
			`Task: {Type: AWS::ECS::TaskDefinition, Properties: {ContainerDefinitions: [{Name: web, Image: web, Memory: 128,
    LogConfiguration: {LogDriver: awsfirelens, Options: {Name: cloudwatch_logs, log_group_name: /tasks, log_stream_prefix: app/}}},
    {Name: router, Image: router, Memory: 64, FirelensConfiguration: {Type: fluentbit}}]}}`,
			`Archive: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: /archive, LogGroupClass: INFREQUENT_ACCESS}}`,
		})
		w.put("/access", "0a1b", 2*time.Second, "GET /orders")
		w.put("/tasks", "app/web-firelens-0a1b", time.Second, "listening")
		w.run(0, "logs", "shop").is("Stage GET /orders", "Task listening").says(words.LogsUnsearchable.With("/archive", "Archive"))
	})
}

func TestConfigEnvSelectsTheStackOfSamconfig(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("notes-prod", []string{function("Prod")})
		w.deploy("notes-dev", []string{function("Dev")})
		w.log("prod", 0, "sold")
		w.log("dev", 0, "tried")
		config := "[prod.deploy.parameters]\nstack_name = 'notes-prod'\n[test.deploy.parameters]\nstack_name = 'notes-test'\n"
		w.must(os.WriteFile(filepath.Join(w.dir, "samconfig.toml"), []byte(config), 0o600))
		w.Chdir(w.dir)
		w.run(0, "logs", "--config-env", "prod").is("Prod sold")
		w.run(0, "logs", "notes-dev", "--config-env", "prod").is("Dev tried")
		w.run(1, "logs", "--config-env", "test").says(words.ConfigEnvNotDeployed.With("test", "samconfig.toml", "*"))
	})
}
