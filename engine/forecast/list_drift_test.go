package forecast_test

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/support/lists"
)

func bucketWithRules(ids ...string) string {
	rules := lists.Map(ids, func(id string) string {
		return fmt.Sprintf(`{"Id": %q, "Prefix": "%[1]s/", "Status": "Enabled", "ExpirationInDays": 7}`, id)
	})
	return resources(declare("Scans", "AWS::S3::Bucket", `"BucketName": "scans", "LifecycleConfiguration": {"Rules": [`+strings.Join(rules, ",")+`]}`))
}

func (w *world) putRules(ids ...string) {
	w.Helper()
	const rule = `<Rule><ID>%s</ID><Filter><Prefix>%[1]s/</Prefix></Filter><Status>Enabled</Status><Expiration><Days>7</Days></Expiration></Rule>`
	rules := lists.Map(ids, func(id string) string { return fmt.Sprintf(rule, id) })
	w.do("PutBucketLifecycleConfiguration", "Bucket", "scans", "Body", "<LifecycleConfiguration>"+strings.Join(rules, "")+"</LifecycleConfiguration>")
}

// drift returns the paths and both sides of the drift of a template's only resource.
func (w *world) drift(template string) string {
	w.Helper()
	return fmt.Sprint(w.forecast(template).Items[0].Outlook.Drift)
}

func TestAnAddedItemWithANameIsDrift(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(bucketWithRules("tmp"))
		w.putRules("tmp")
		w.rows(w.forecast(bucketWithRules("tmp")))

		w.putRules("tmp", "archive")
		w.rows(w.forecast(bucketWithRules("tmp")), "Scans noop [drift]")
		if drift := w.drift(bucketWithRules("tmp")); !strings.Contains(drift, "archive") || strings.Contains(drift, "archive/") {
			w.Errorf("want the rule's name, and none of its texts: %s", drift)
		}
		if drift := w.drift(bucketWithRules("tmp", "archive")); drift != "[]" {
			w.Errorf("the template has the rule now: %s", drift)
		}
	})
}

func TestAnEditSettlesAListsDriftItemByItem(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(bucketWithRules("tmp", "drafts", "exports"))
		w.putRules("tmp", "archive")
		drift := w.drift(bucketWithRules("tmp", "exports", "archive"))
		for id, remains := range map[string]bool{"exports": true, "drafts": false, "archive": false} {
			if strings.Contains(drift, id) != remains {
				w.Errorf("want %s to remain (%t) in %s", id, remains, drift)
			}
		}
	})
}
