//go:build long

package edits

import (
	"fmt"
	"regexp"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/plan"
)

// rotatedSecret refers to a secret outside the stack. It takes two values in turn, so every second rotation goes back.
const rotatedSecret = `"{{resolve:secretsmanager:` + artifacts + `}}"`

var rotatedValue = regexp.MustCompile(`rotated-password-\d`)

func (w *world) secretValue() string { return fmt.Sprint("rotated-password-", w.rotations%2) }

func (w *world) rotate() {
	w.provideArtifacts()
	w.rotations++
	for _, r := range w.cloud.State().Resources {
		if r.Type == kindNamed("Secret").typ && r.Model["Name"] == artifacts {
			w.act(patch(r.Type, "SecretString", w.secretValue())(r.ID))
		}
	}
}

// checkSecretsArrived checks that each resource which a plan has written has the secret's present value.
// The others may have the earlier one, since a rotation causes no update. So a picture does not tell the values apart.
func (w *world) checkSecretsArrived(planned *plan.Plan) {
	if w.rotations == 0 {
		return
	}
	p := w.start()
	defer p.end()
	for _, o := range w.objects(p) {
		written := planned.Any(func(it *plan.Item) bool {
			return it.ID == o.owner && len(it.Calls) > 0 && slices.ContainsFunc(it.Fields, diff.Field.Changes)
		})
		has := rotatedValue.FindString(encode(o.fields))
		if written && o.recorded && has != "" && has != w.secretValue() {
			fail("an update did not send a rotated secret", "%s has %s, and the secret is %s", o.owner, has, w.secretValue())
		}
	}
}
