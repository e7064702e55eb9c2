//go:build long

package edits

import "testing"

// S24, S31: the rollback's own unsent write must not hide what the killed deploy had sent.
func TestARollbackThatWasKilledStillUndoesAKilledDeploy(t *testing.T) {
	t.Parallel()
	queue := func(settings map[string]string) template {
		return template{{id: "Queue1", number: 1, kind: kindNamed("Queue"), settings: settings}}
	}
	before := queue(map[string]string{"DelaySeconds": "5"})
	after := queue(map[string]string{"DelaySeconds": "0", "Tags": "[{Key: team, Value: shop}]"})
	for occasion := range 4 {
		s := story{
			{template: before},
			{template: after, mishap: mishap{kind: killed, after: 6}, rollback: &mishap{kind: killed, after: occasion}},
		}
		mustPlay(t, s)
	}
}
