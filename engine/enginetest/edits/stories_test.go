//go:build long

package edits

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
)

type settings = map[string]string

// resourceOf returns a resource with these settings. Its logical ID ends in its number.
func resourceOf(kind, id string, s settings) resource {
	return resource{id: id, number: int(id[len(id)-1] - '0'), kind: kindNamed(kind), settings: s}
}

// mustPlay returns what happened in a story that passes its checks.
func mustPlay(t *testing.T, s story) string {
	t.Helper()
	failed, log := play(t, s)
	if failed != nil {
		t.Fatalf("%s: %s\n%s", failed.check, failed.detail, log)
	}
	return log
}

// S5: the old object keeps the tags of its first logical ID, although it was retained under another.
func TestAnObjectThatWasRetainedAfterAMoveIsNotReclaimed(t *testing.T) {
	t.Parallel()
	topic := func(id string, s settings) template {
		r := resourceOf("Topic", id, s)
		r.number = 1
		r.policies = retainAlways
		return template{r}
	}
	mustPlay(t, story{
		{template: topic("Topic1", settings{"DisplayName": "Alerts"})},
		{template: topic("Topic2", settings{"DisplayName": "Alerts", "TopicName": "alerts"}), moves: true},
		{template: topic("Topic1", settings{})},
	})
}

func policyOn(queue string) resource {
	return resourceOf("QueuePolicy", "QueuePolicy3", settings{
		"Queues":         "[!Ref <" + queue + ">]",
		"PolicyDocument": policy(`Action: "sqs:SendMessage", Principal: {Service: sns.amazonaws.com}, Resource: "*"`),
	})
}

// The read after the update is late, and still shows the policy on its old queue.
func TestAPolicyMovesToAnotherQueue(t *testing.T) {
	t.Parallel()
	release := func(queue string) template {
		return template{
			resourceOf("Queue", "Queue1", settings{}),
			resourceOf("Queue", "Queue2", settings{}),
			policyOn(queue),
		}
	}
	mustPlay(t, story{{template: release("Queue1")}, {template: release("Queue2"), mishap: mishap{kind: lagging}}})
}

// customThing returns a custom resource with its handler. The handler makes another object for another name.
func customThing(name string) template {
	t := tour(kindNamed("Custom"), property{})[0].template.clone()
	maps.Copy(t.ofKind(kindNamed("Custom"))[0].settings, settings{"Name": name})
	return t
}

// S24: nothing proves which run made a custom resource's version, so a rollback does not delete it. It must say so.
func TestARollbackNamesTheReplacedVersionThatItLeaves(t *testing.T) {
	t.Parallel()
	for occasion := range 10 {
		mustPlay(t, story{{template: customThing("b")}, {template: customThing("a"), rollback: &mishap{kind: killed, after: occasion}}})
	}
}

// S24: what a delete has removed before it was killed is no stranger's drift, so the rollback puts it back.
func TestARollbackRepairsWhatAKilledDeleteHasStripped(t *testing.T) {
	t.Parallel()
	withProfile := tour(kindNamed("Profile"), property{})[0].template
	withoutProfile := withProfile.ofKind(kindNamed("Role"))
	for occasion := range 5 {
		mustPlay(t, story{{template: withProfile}, {template: withoutProfile, mishap: mishap{kind: killed, after: occasion}, rollback: &mishap{}}})
	}
}

// S17: the plan cannot know the policy's new key, so it still shows the refused create at the old one.
func TestARefusedCreateFollowsItsReplacedTargetInOneRun(t *testing.T) {
	t.Parallel()
	release := func(queue settings) template {
		return template{resourceOf("Queue", "Queue1", queue), policyOn("Queue1")}
	}
	mustPlay(t, story{
		{template: release(settings{}), mishap: mishap{kind: denied, after: 1}},
		{template: release(settings{"QueueName": "orders"})},
	})
}

// S23: a version that a deploy returns to gets a new number. Its users' records follow in the rollback, although the deploy did not reach them.
func TestARollbackRemovesTheVersionThatAKilledDeployHasReturnedFrom(t *testing.T) {
	t.Parallel()
	network := func(block string) template {
		return template{
			resourceOf("Vpc", "Vpc1", settings{"CidrBlock": block}),
			resourceOf("Routes", "Routes2", settings{"VpcId": "!Ref <Vpc1>"}),
		}
	}
	for occasion := range 4 {
		mustPlay(t, story{
			{template: network("10.0.0.0/17")},
			{template: network("10.0.0.0/16"), mishap: mishap{kind: requestLost}},
			{template: network("10.0.0.0/17"), mishap: mishap{kind: killed, after: occasion}, rollback: &mishap{}},
		})
	}
}

// S29: a read shows a route's gateway as its endpoint too. That follows our own write, also if a kill has kept it out of the echo.
func TestARouteThatAKilledDeployHasMovedShowsNoDrift(t *testing.T) {
	t.Parallel()
	through := func(gateway string) template {
		return template{
			resourceOf("Vpc", "Vpc1", settings{"CidrBlock": "10.0.0.0/16"}),
			resourceOf("Routes", "Routes2", settings{"VpcId": "!Ref <Vpc1>"}),
			resourceOf("Gateway", "Gateway3", settings{}),
			resourceOf("Gateway", "Gateway4", settings{}),
			resourceOf("Path", "Path5", settings{
				"RouteTableId": "!Ref <Routes2>", "DestinationCidrBlock": "10.1.0.0/24", "GatewayId": "!Ref <" + gateway + ">",
			}),
		}
	}
	for occasion := range 5 {
		mustPlay(t, story{{template: through("Gateway3")}, {template: through("Gateway4"), mishap: mishap{killed, occasion}, repeated: true}})
	}
}

// S6: a destroy works from the records alone, so a create that is tried again records what its template says now.
func TestARetriedCreateRecordsItsNewPolicy(t *testing.T) {
	t.Parallel()
	role := tour(kindNamed("Role"), property{})[0].template
	retained := role.clone()
	retained[0].policies = retainAlways
	mustPlay(t, story{{template: role, mishap: mishap{kind: denied}}, {template: retained}})
}

// S63: the killed run has moved the server and then deleted it to make way, so neither of the move's IDs has a record.
func TestAMoveCanBeRepeatedAfterAKillInItsReplacement(t *testing.T) {
	t.Parallel()
	in := func(zone, id string) template {
		server := resourceOf("Server", id, settings{"ImageId": "ami-22222222", "InstanceType": "t3.small", "SubnetId": "!Ref <Subnet2>"})
		server.number = 3
		return template{
			resourceOf("Vpc", "Vpc1", settings{"CidrBlock": "10.0.0.0/16"}),
			resourceOf("Subnet", "Subnet2", settings{"VpcId": "!Ref <Vpc1>", "CidrBlock": "10.0.2.0/25", "AvailabilityZone": zone}),
			server,
		}
	}
	for occasion := range 10 {
		mustPlay(t, story{
			{template: in("eu-west-1a", "Server3")},
			{template: in("eu-west-1b", "Server4"), moves: true, mishap: mishap{killed, occasion}, repeated: true},
		})
	}
}

// S31: the note of a retained object says what we had set, so a template that takes it back can drop a setting.
func TestAReclaimedObjectLosesWhatTheTemplateHasDroppedMeanwhile(t *testing.T) {
	t.Parallel()
	queue := resourceOf("Queue", "Queue1", settings{})
	parameter := func(s settings) resource {
		maps.Copy(s, settings{"Name": "fixed", "Type": "String", "Value": "a"})
		r := resourceOf("Parameter", "Parameter2", s)
		r.policies = retainOnDelete
		return r
	}
	mustPlay(t, story{
		{template: template{queue, parameter(settings{"Description": "first"})}},
		{template: template{queue}},
		{template: template{queue, parameter(settings{})}},
	})
}

// S23: when the refused third version is dropped, the second is current again, and not the first, whose delete was begun.
func TestAHalfDeletedVersionDoesNotComeBackBeforeANewerOne(t *testing.T) {
	t.Parallel()
	network := func(cidr string) template {
		return template{resourceOf("Vpc", "Vpc1", settings{"CidrBlock": cidr, "EnableDnsHostnames": "false"})}
	}
	for occasion := range 10 {
		mustPlay(t, story{
			{template: network("10.0.0.0/17")},
			{template: network("10.0.0.0/16"), mishap: mishap{kind: killed, after: occasion}},
			{template: network("10.0.0.0/17"), mishap: mishap{kind: denied}},
			{template: network("10.0.0.0/16")},
		})
	}
}

// A bucket only takes its whole set of tags, and the read before the second write does not show the first.
func TestAMovedBucketKeepsItsNewOwnerWhenItsTagsChange(t *testing.T) {
	t.Parallel()
	bucket := func(id string, s settings) template {
		r := resourceOf("Bucket", id, s)
		r.number = 1
		return template{r}
	}
	mustPlay(t, story{
		{template: bucket("Bucket1", settings{"Tags": "[{Key: team, Value: shop}]"})},
		{template: bucket("Bucket2", settings{}), moves: true, mishap: mishap{lagging, 1}},
	})
}

// S84: the definition that somebody has pasted is the template's text, but without its substitutions.
func TestADefinitionWithUnfilledPlaceholdersIsAHotfix(t *testing.T) {
	t.Parallel()
	role := tour(kindNamed("Role"), property{})[0].template[0]
	machine := func(build string) template {
		return template{role, resourceOf("Machine", "Machine2", settings{
			"RoleArn":                 "!GetAtt <Role1>.Arn",
			"Definition":              "DefinitionString: '" + definition(build) + "'",
			"DefinitionSubstitutions": "{Word: first}",
		})}
	}
	const pasted = 1
	for _, deployed := range builds[:2] { // The second template is an edit to the pasted text, and then no edit.
		mustPlay(t, story{{template: machine(deployed)}, {template: machine(builds[pasted]), hotfix: pasted}}.underUndo())
	}
}

// An update through Cloud Control repeats write-only values, also if it only changes our tags.
func TestAMoveSendsNoReferenceInPlaceOfItsSecret(t *testing.T) {
	t.Parallel()
	role := tour(kindNamed("Role"), property{})[0].template[0]
	machine := template{role, resourceOf("Machine", "Machine2", settings{
		"RoleArn":                 "!GetAtt <Role1>.Arn",
		"Definition":              "Definition: " + definition("one"),
		"DefinitionSubstitutions": "{Word: " + rotatedSecret + "}",
	})}
	mustPlay(t, story{{template: machine}, {template: machine.renamed("Machine2", "Machine3"), moves: true}})
}

// S85: the read after the write is as before, because both forms give the same definition.
func TestTheSameDefinitionAsATextIsNoLostWrite(t *testing.T) {
	t.Parallel()
	role := tour(kindNamed("Role"), property{})[0].template[0]
	machine := func(form string) template {
		return template{role, resourceOf("Machine", "Machine2", settings{
			"RoleArn": "!GetAtt <Role1>.Arn", "Definition": form, "DefinitionSubstitutions": "{Word: first}",
		})}
	}
	mustPlay(t, story{
		{template: machine("DefinitionS3Location: {Bucket: artifacts, Key: one.asl.json}")},
		{template: machine("DefinitionString: '" + definition("one") + "'")},
	})
}

// S23: the deploy of the fix finds the version of the killed release, and must not move the alias to it.
func TestAFixReplacesTheVersionOfAnUnfinishedCreate(t *testing.T) {
	t.Parallel()
	release := func(code, mode string) template {
		t := tour(kindNamed("Alias"), property{})[0].template.clone()
		maps.Copy(t.ofKind(kindNamed("Published"))[0].settings, settings{"Code": code, "Environment": "{Variables: {MODE: " + mode + "}}"})
		return t.published()
	}
	finishesAndPublishes := func(line string) bool {
		return testtool.Says(line, words.Publishes.With()) && !strings.Contains(line, "plan: replace")
	}
	metUnfinished := false
	for occasion := 13; occasion < 18; occasion++ { // The earlier ones are in the update of the function.
		log := mustPlay(t, story{
			{template: release("{ZipFile: one}", "good")},
			{template: release("{ZipFile: two}", "typo"), mishap: mishap{killed, occasion}, unrecovered: true},
			{template: release("{ZipFile: two}", "fixed")},
		})
		metUnfinished = metUnfinished || slices.ContainsFunc(strings.Split(log, "\n"), finishesAndPublishes)
	}
	if !metUnfinished {
		t.Error("no kill has left the version's create unfinished")
	}
}

// S24: the rollback has recreated the revision, and has then stopped while it deleted the bad one.
func TestARepeatedRollbackKeepsTheRevisionThatItRecreated(t *testing.T) {
	t.Parallel()
	task := func(image string) template {
		return template{resourceOf("Task", "Task1", settings{"ContainerDefinitions": `[{Name: app, Image: "` + image + `", Memory: 128}]`})}
	}
	mustPlay(t, story{{template: task("shop:1")}, {template: task("shop:2"), rollback: &mishap{kind: denied, after: 1}}})
}
