//go:build long

package operator

import (
	"slices"
	"strings"
	"time"

	"reclaim/engine/support/lists"
)

// In every third story, the operator lets go of the data that it removes, wherever a suggestion offers that. Such a
// story ends with a release of an encrypted queue that has a Deny policy. A rollback or a later commit removes the queue,
// and a revert brings it back.

const (
	queueStack  = "api"
	queueID     = "Inbox"
	queuePolicy = "InboxPolicy"
	queueKey    = "InboxKey"
	queueReader = "InboxReader"
)

// A queueForm is how a template declares the queue. The zero value has a generated name and no DeletionPolicy.
type queueForm struct{ named, retained bool }

// addQueue declares the queue, its key, its policy, and a role that uses the key.
func addQueue(template tree, form queueForm) {
	arnOf := func(id string) tree { return tree{"Fn::GetAtt": []string{id, "Arn"}} }
	document := func(statement tree) tree { return tree{"Version": "2012-10-17", "Statement": []tree{statement}} }
	denial := document(tree{"Effect": "Deny", "Principal": "*", "Action": "sqs:*", "Resource": arnOf(queueID),
		"Condition": tree{"Bool": tree{"aws:SecureTransport": "false"}}})
	trust := document(tree{"Effect": "Allow", "Principal": tree{"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"})
	decrypt := document(tree{"Effect": "Allow", "Action": "kms:Decrypt", "Resource": arnOf(queueKey)})
	queue := tree{"KmsMasterKeyId": arnOf(queueKey)}
	if form.named {
		queue["QueueName"] = "shop-inbox"
	}
	resources := template["Resources"].(tree)
	resources[queueKey] = tree{"Type": keyType}
	resources[queueID] = tree{"Type": queueType, "Properties": queue}
	resources[queuePolicy] = tree{"Type": "AWS::SQS::QueuePolicy", "Properties": tree{
		"Queues": []tree{{"Ref": queueID}}, "PolicyDocument": denial}}
	resources[queueReader] = tree{"Type": "AWS::IAM::Role", "Properties": tree{
		"AssumeRolePolicyDocument": trust, "Policies": []tree{{"PolicyName": "decrypt", "PolicyDocument": decrypt}}}}
	if form.retained {
		for _, id := range []string{queueKey, queueID, queuePolicy} {
			resources[id].(tree)["DeletionPolicy"] = "Retain"
		}
	}
}

func (s suggestion) letsGo() bool {
	return slices.ContainsFunc(s.values("--decide"), func(answer string) bool { return strings.HasSuffix(answer, "=let-go") })
}

// preferred orders suggestions as the operator does. One that keeps data takes the first that lets go, which must lose
// nothing. Any other has removed a resource in order to delete it.
func (c *course) preferred(offered []suggestion) []suggestion {
	keeping := lists.Filter(offered, suggestion.letsGo)
	if len(keeping) > 0 && keeping[0].loses != "" {
		fail("a suggestion lets go, and still loses data", "%s: %s", keeping[0], keeping[0].loses)
	}
	if c.keepsData && len(keeping) > 0 {
		return keeping
	}
	return lists.Filter(offered, func(s suggestion) bool { return !s.letsGo() })
}

// withLetGo returns a plan as a command's answers rewrite it, so that the witness allows no delete of those resources.
func (p plan) withLetGo(s suggestion) plan {
	if !s.letsGo() {
		return p
	}
	p.items = slices.Clone(p.items)
	for i, it := range p.items {
		if it.Removal && (s.names("--decide", it) || it.ID == queuePolicy || it.ID == queueKey) {
			p.items[i].Action = "retain"
			p.items[i].Needs = nil
		}
	}
	return p
}

// keepQueue releases the queue and removes it again, with or without a rollback in between. The pipeline must then get
// two releases through, without losing the queue, its key or its policy. A revert must then bring all three back.
func (op *operator) keepQueue(s step) {
	if !op.settled && !op.deployApp(step{}) {
		return
	}
	pipeline := manner{hasty: true, saved: true, flag: workflowFlags}
	began := time.Now()
	op.commitQueue(true)
	op.commit([]edit{{kind: addTopic, target: slices.Index(stacks, queueStack)}}) // So the rollback has something to undo.
	if !op.pursue(op.deploying("", pipeline)) {
		fail("the release of a queue does not get through", "")
	}
	op.settled = false
	if s.target%2 == 0 {
		run := op.deploysSince(queueStack, began)[0]
		rollback := line{"rollback", run.ID, "--release", "--allow-delete", "*"}
		op.pursue(wish{run: rollback, stack: queueStack, manner: manner{quits: true}})
		op.checkQueueIsKept()
	}

	op.commitQueue(false)
	op.commit([]edit{{kind: addTopic, target: s.target}})
	if !op.pursue(op.deploying("", pipeline)) {
		fail("keeping data stops a release", "")
	}
	op.commit([]edit{{kind: addTopic, target: s.target / 2}})
	pipeline.quits = true
	if !op.pursue(op.deploying("", pipeline)) {
		fail("kept data stops the next release", "")
	}
	op.checkQueueIsKept()

	op.commitQueue(true)
	if !op.pursue(op.deploying("", manner{})) {
		fail("kept data does not return", "")
	}
	op.checkGroupIsManaged()
}

func (op *operator) commitQueue(hasQueue bool) {
	c := op.repo.head().clone()
	c.hasQueue = hasQueue
	op.note("  commit %d: the queue is in the source: %t", len(op.repo.commits), hasQueue)
	op.repo.commits = append(op.repo.commits, c)
	op.commit(nil)
}

func (op *operator) checkQueueIsKept() {
	if len(op.liveOfType(queueType)) != 1 {
		fail("the kept queue is gone", "")
	}
	if orphans := string(op.ask("orphans").Result); !strings.Contains(orphans, `"`+queueID+`"`) {
		fail("the kept queue is not listed as an orphan", "%s", orphans)
	}
}
