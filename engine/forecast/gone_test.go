package forecast_test

import (
	"testing"

	"reclaim/engine/words"
)

func withReadPolicy(id, name string) string {
	policy := declare(id, "AWS::IAM::Policy", `"Roles": [`+ref("Role")+`], `+allowing(name, `"s3:GetObject"`, `"*"`))
	return resources(roleFor(ownAccount, `, "RoleName": "worker"`), policy)
}

func TestAPolicyThatIsGoneCoversNothing(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(withReadPolicy("Old", "p"))
		w.rows(w.forecast(withReadPolicy("New", "q")), "New create", "Old delete [delete]")
		w.do("DeleteRolePolicy", "RoleName", "worker", "PolicyName", "p")
		w.rows(w.forecast(""), "New create [access]", "Old delete [delete]")
	})
}

func TestNoExcuseIsOfferedForARowThatFailsAnyway(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(withReadPolicy("Policy", "p"))
		w.says(w.forecast(withReadPolicy("Policy", "q")), "Policy", words.ForecastMayBeInPlace)
		w.do("DeleteRolePolicy", "RoleName", "worker", "PolicyName", "p")
		if w.forecast("").Item("Policy", 0).Why.Has(words.ForecastMayBeInPlace) {
			w.Error("--allow would also excuse that the policy is gone")
		}
	})
}

func TestAReplacementDoesNotDeleteWhatIsGone(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(jobs("")))
		w.do("DeleteQueue", "QueueUrl", jobsURL)
		if fate := w.forecast(resources(queue("Jobs", `"QueueName": "work"`))).Item("Jobs", 0).OldFate; fate != "" {
			w.Errorf("the old queue's fate is %q", fate)
		}
	})
}
