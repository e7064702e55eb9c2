package describe

import (
	"strings"
	"testing"

	"reclaim/engine/model/exposure"
	"reclaim/engine/plan"
)

func TestTheRowOfAGrantSaysTheKindOfAccessAndHidesNoOtherAction(t *testing.T) {
	const read = "dynamodb:GetItem dynamodb:Query dynamodb:Scan dynamodb:DescribeTable"
	for actions, want := range map[string]string{
		read: "+ dynamodb read on Orders",
		read + " dynamodb:PutItem dynamodb:DeleteItem":           "+ dynamodb read/write/delete on Orders",
		read + " dynamodb:DeleteTable":                           "+ dynamodb:DeleteTable, dynamodb read on Orders",
		read + " dynamodb:*":                                     "+ dynamodb:*, dynamodb read on Orders",
		"sqs:GetQueueAttributes sqs:GetQueueUrl sqs:SendMessage": "+ sqs send on Orders",
		"dynamodb:Query":                                         "+ dynamodb:Query on Orders",
		"iam:A iam:B iam:C iam:D":                                "+ iam: 4 actions on Orders",
	} {
		grant := exposure.Change{Kind: exposure.Statement, Effect: exposure.Wider, Actions: strings.Fields(actions),
			Resources: []string{"${Orders}", "${Orders}/index/*"}}
		if got := AccessRow(&plan.Item{Access: []exposure.Change{grant}}, "", strings.Clone); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
