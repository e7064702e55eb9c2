package scenarios

import (
	"cmp"
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func scaler(namespace, dimension, resourceID string) string {
	return fmt.Sprintf(`
  Scaling: {Type: AWS::ApplicationAutoScaling::ScalableTarget, Properties:
    {ServiceNamespace: %s, ScalableDimension: "%s", ResourceId: !Sub "%s", MinCapacity: 0, MaxCapacity: 50}}`, namespace, dimension, resourceID)
}

var serviceScaler = scaler("ecs", "ecs:service:DesiredCount", "service/shop/${Web.Name}")

// webService returns an ECS service with an image and further properties.
func webService(image, properties string) string {
	return fmt.Sprintf(`
  Cluster: {Type: AWS::ECS::Cluster, Properties: {ClusterName: shop}}
  Task: {Type: AWS::ECS::TaskDefinition, Properties: {Family: web, ContainerDefinitions: [{Name: web, Image: "%s", Memory: 128}]}}
  Web: {Type: AWS::ECS::Service, Properties: {ServiceName: web, Cluster: !Ref Cluster, TaskDefinition: !Ref Task, %s}}`, image, properties)
}

// servedTask returns the task definition of the service.
func (w *badRelease) servedTask() *awssim.Resource {
	w.Helper()
	for _, task := range w.objects("AWS::ECS::TaskDefinition") {
		if task.ID == w.model(serviceType, "TaskDefinition") {
			return task
		}
	}
	w.Fatal("the service has no task definition")
	return nil
}

// S66
func TestARollbackSendsAServicesCountOnlyOverTheReleasesOwn(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for name, c := range map[string]struct {
		goodScaler, badCount string
		scaledTo             int
		want                 string
	}{
		"the count has grown":       {serviceScaler, "DesiredCount: 4", 40, "40"},
		"the release dropped it":    {serviceScaler, "", 40, "40"},
		"the release added scaling": {"", "DesiredCount: 4", 40, "40"},
		"the release set 0":         {serviceScaler, "DesiredCount: 0", 0, "2"},
	} {
		t.Run(name, func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				w.releases(webService("web:1", "DesiredCount: 2")+c.goodScaler, webService("web:2", c.badCount)+serviceScaler)
				if c.scaledTo > 0 {
					w.setOutside(serviceType, "DesiredCount", c.scaledTo)
				}
				flags := []string{"--allow-delete", "Scaling"}
				if c.goodScaler != "" {
					flags = nil
				}
				w.rollsBack(deploy.ExitDone, flags...)
				w.want("the tasks", w.model(serviceType, "DesiredCount"), c.want)
				w.wantIn(w.servedTask(), "web:1")

				w.setOutside(serviceType, "DesiredCount", 4) // That is no longer the release's value.
				w.rollsBack(deploy.ExitDone)
			})
		})
	}
}

// S66: the record then has both the release's count and the earlier one.
func TestARepeatedRollbackStillLeavesTheCount(t *testing.T) {
	withBadRelease(t, func(w *badRelease) {
		w.releases(webService("web:1", "DesiredCount: 2")+serviceScaler, webService("web:2", "DesiredCount: 4")+serviceScaler)
		w.setOutside(serviceType, "DesiredCount", 40)
		w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.NotStabilized, Code: "NotStabilized"})
		w.wantMessage(w.rollsBack(deploy.ExitError), words.EarlierCodeIsInDoubt.With("Web"))
		w.rollsBack(deploy.ExitDone)
		w.want("the tasks", w.model(serviceType, "DesiredCount"), "40")
	})
}

// S24
func TestAKeptValueThatSomebodyHasChangedIsAManualFix(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		w.releases(webService("web:1", "DesiredCount: 2"), webService("web:2", ""))
		w.setOutside(serviceType, "DesiredCount", 40)
		w.rollsBack(deploy.ExitBlocked)
		w.want("the tasks", w.model(serviceType, "DesiredCount"), "40")
		w.rollsBack(deploy.ExitDone, "--allow-overwrite", "Web")
		w.want("the tasks", w.model(serviceType, "DesiredCount"), "2")
	})
}

// S66
func TestARollbackLeavesATablesScaledCapacity(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	table := func(capacity string) string {
		return `
  Orders: {Type: AWS::DynamoDB::Table, Properties: {TableName: orders, KeySchema: [{AttributeName: id, KeyType: HASH}],
    AttributeDefinitions: [{AttributeName: id, AttributeType: S}], ` + capacity + "}}"
	}
	provisioned := func(units int) string {
		capacity := fmt.Sprintf("ProvisionedThroughput: {ReadCapacityUnits: %d, WriteCapacityUnits: %[1]d}", units)
		return table(capacity) + scaler("dynamodb", "dynamodb:table:ReadCapacityUnits", "table/${Orders}")
	}
	onDemand := table("BillingMode: PAY_PER_REQUEST")
	scaling := []string{"--allow-delete", "Scaling"}
	for name, c := range map[string]struct {
		good, bad       string
		release, goBack []string
		want            string
	}{
		"only the reads scale":     {provisioned(5), provisioned(8), nil, nil, "{40 5}"},
		"it was on demand":         {onDemand, provisioned(8), nil, scaling, "{0 0}"},
		"the release is on demand": {provisioned(5), onDemand, scaling, nil, "{5 5}"},
	} {
		t.Run(name, func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				w.releases(c.good, c.bad, c.release...)
				if c.bad != onDemand {
					w.outside("UpdateTable", members{"TableName": "orders", "ProvisionedThroughput": members{"ReadCapacityUnits": 40, "WriteCapacityUnits": 8}})
				}
				w.rollsBack(deploy.ExitDone, c.goBack...)
				w.want("the capacity", *cmp.Or(w.Cloud.State().Tables[0].Provisioned, &awssim.Units{}), c.want)
			})
		})
	}
}

// S66
func TestARollbackLeavesAGroupsScaledSize(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	const groupType = "AWS::AutoScaling::AutoScalingGroup"
	group := func(image, size, most int) string {
		return fmt.Sprintf(`
  Launch: {Type: AWS::EC2::LaunchTemplate, Properties: {LaunchTemplateData: {ImageId: ami-0aaaaaaaaaaaaaaa%d, InstanceType: t3.micro}}}
  Group: {Type: AWS::AutoScaling::AutoScalingGroup, Properties: {MinSize: "1", DesiredCapacity: "%d", MaxSize: "%d", AvailabilityZones: [eu-west-1a],
    LaunchTemplate: {LaunchTemplateId: !Ref Launch, Version: !GetAtt Launch.LatestVersionNumber}}}
  Policy: {Type: AWS::AutoScaling::ScalingPolicy, Properties:
    {AutoScalingGroupName: !Ref Group, AdjustmentType: ChangeInCapacity, ScalingAdjustment: 1}}`, image, size, most)
	}
	for name, earlierMost := range map[string]int{"within the earlier limits": 50, "above them": 10} {
		t.Run(name, func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				w.releases(group(1, 2, earlierMost), group(2, 4, 50))
				w.setOutside(groupType, "DesiredCapacity", "40")
				w.rollsBack(deploy.ExitDone)
				w.wantText(w.model(groupType, "LaunchTemplate"), `"Version":"3"`)
				w.want("the size and its limit", w.model(groupType, "DesiredCapacity")+" "+w.model(groupType, "MaxSize"), fmt.Sprint(40, earlierMost))
			})
		})
	}
}

// S66
func TestARollbackLeavesAnAliasesScaledConcurrency(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		const aliasType, concurrency = "AWS::Lambda::Alias", "ProvisionedConcurrencyConfig"
		app := func(code string, warm int) string {
			return api(code, "a") + fmt.Sprintf(`
  Version%s: {Type: AWS::Lambda::Version, DeletionPolicy: Retain, Properties: {FunctionName: !Ref Api}}
  Live: {Type: AWS::Lambda::Alias, Properties: {Name: live, FunctionName: !Ref Api, FunctionVersion: !GetAtt Version%[1]s.Version,
    ProvisionedConcurrencyConfig: {ProvisionedConcurrentExecutions: %d}}}`, code, warm) +
				scaler("lambda", "lambda:function:ProvisionedConcurrency", "function:${Api}:live")
		}
		w.releases(app("good", 2), app("bad", 4))
		w.setOutside(aliasType, concurrency, members{"ProvisionedConcurrentExecutions": 40})
		w.wantMessage(w.rollsBack(deploy.ExitDone), words.EarlierCodeIsLive.With("Api*Live"))
		w.want("the version", w.model(aliasType, "FunctionVersion"), "1")
		w.wantText(w.model(aliasType, concurrency), "40")
	})
}

// S66
func TestARollbackLeavesOnlyTheIgnoredValuesThatHaveMoved(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		w.WriteFile("reclaim.yaml", "ignore: {Api: Environment}\n")
		w.releases(api("good", "a, LEVEL: a"), api("bad", "b, LEVEL: b"))
		w.outside("UpdateFunctionConfiguration", members{"FunctionName": "api", "Environment": members{"Variables": members{"USES": "c", "LEVEL": "b"}}})
		w.rollsBack(deploy.ExitDone)
		w.wantGoodCode()
		w.wantInCloud(`"USES":"c"`, `"LEVEL":"a"`)
	})
}

// S66
func TestARollbackLeavesALimitThatTheReleasesScheduleHasMoved(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		const targetType = "AWS::ApplicationAutoScaling::ScalableTarget"
		scheduled := strings.Replace(serviceScaler, "MinCapacity: 0",
			`MinCapacity: 1, ScheduledActions: [{ScheduledActionName: peak, Schedule: "cron(0 8 * * ? *)", ScalableTargetAction: {MinCapacity: 20}}]`, 1)
		w.releases(webService("web:1", "")+serviceScaler, webService("web:1", "")+scheduled)
		w.setOutside(targetType, "MinCapacity", 20)
		w.attempt("rollback", w.release)
		w.want("the least capacity", w.model(targetType, "MinCapacity"), "20")
		w.want("the schedule", w.objects(targetType)[0].Model["ScheduledActions"], "<nil>")
	})
}

// S66, S84: a rollback never says "rolled back" over somebody else's code.
func TestARollbackAsksBeforeItOverwritesIgnoredCode(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		w.WriteFile("reclaim.yaml", "ignore: {Api: [Code, CodeSha256]}\n")
		w.releases(api("good", "a"), api("bad", "a"))
		w.outside("UpdateFunctionCode", members{"FunctionName": "api", "ZipFile": base64.StdEncoding.EncodeToString([]byte(zipWith("other")))})
		w.rollsBack(deploy.ExitBlocked)
		w.rollsBack(deploy.ExitDone, "--allow-overwrite", "Api")
		w.wantGoodCode()
	})
}
