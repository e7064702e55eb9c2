package forecast_test

import (
	"strings"
	"testing"
	"time"

	"reclaim/providers/awssim"
)

func TestDriftThatMayBeOverwrittenHasItsRisks(t *testing.T) {
	inWorld(t, func(w *world) {
		template := resources(logs("Logs", "/shop", 7), declare("Role", "AWS::IAM::Role", `"RoleName": "worker",
			"ManagedPolicyArns": ["arn:aws:iam::aws:policy/AdministratorAccess"], "AssumeRolePolicyDocument": {"Statement": [
			{"Effect": "Allow", "Principal": {"Service": "ec2.amazonaws.com"}, "Action": "sts:AssumeRole"}]}`))
		w.build(template)
		w.do("PutRetentionPolicy", "logGroupName", "/shop", "retentionInDays", 365)
		w.do("DetachRolePolicy", "RoleName", "worker", "PolicyArn", "arn:aws:iam::aws:policy/AdministratorAccess")
		withTags := strings.ReplaceAll(template, `"Properties": {`, `"Properties": {"Tags": [{"Key": "a", "Value": "b"}], `)
		w.rows(w.forecast(withTags), "Logs update [loss drift]", "Role update [access drift]")
	})
}

func TestARetentionThatIsNotReadMayBeShortened(t *testing.T) {
	inWorld(t, func(w *world) {
		w.build(resources(logs("Logs", "/shop", 7)))
		w.cloud.AddFault(awssim.Fault{Operation: "DescribeLogGroups", Kind: awssim.Denied, Times: -1})
		w.rows(w.forecast(resources(logs("Logs", "/shop", 7))), "Logs noop [drift]")
		w.rows(w.forecast(resources(logs("Logs", "/shop", 1))), "Logs update [loss drift]")
		w.rows(w.forecast(resources(logs("Logs", "/shop", 30))), "Logs update [loss drift]")
	})
}

// --allow excuses a whole row, so the row must name each of its losses, and each only once.
func TestOneLossDoesNotHideAnother(t *testing.T) {
	const (
		expiry    = `"TableName": "pets", "TimeToLiveSpecification": {"AttributeName": "ttl", "Enabled": true},`
		backups   = `"PointInTimeRecoverySpecification": {"PointInTimeRecoveryEnabled": true},`
		noBackups = `"PointInTimeRecoverySpecification": {"PointInTimeRecoveryEnabled": false},`
		protected = `"DeletionProtectionEnabled": true,`
	)
	for name, c := range map[string]struct {
		before, after string
		denied        bool
		reverts       bool
	}{
		"an edit and drift":          {backups, noBackups, false, false},
		"an edit and reverted drift": {backups, noBackups, false, true},
		"an edit and a denied read":  {backups, noBackups, true, false},
		"two drifts":                 {noBackups, noBackups + protected, false, false},
		"two reverted drifts":        {noBackups, noBackups, false, true},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w *world) {
				w.build(resources(table("Pets", "id", expiry+c.before)))
				time.Sleep(time.Hour) // A new table refuses backups at first.
				// The simulated stack leaves the time to live off, which is drift.
				w.do("UpdateContinuousBackups", "TableName", "pets", "PointInTimeRecoverySpecification", map[string]any{"PointInTimeRecoveryEnabled": true})
				if c.denied {
					w.cloud.AddFault(awssim.Fault{Operation: "DescribeTimeToLive", Kind: awssim.Denied, Times: -1})
				}
				w.request.RevertDrift = c.reverts
				it := w.forecast(resources(table("Pets", "id", expiry+c.after))).Items[0]
				said := it.Loss + " " + it.Why.String()
				for _, loss := range []string{"restore points", "time to live has passed"} {
					if strings.Count(said, loss) != 1 {
						w.Errorf("want %q once in %q", loss, said)
					}
				}
			})
		})
	}
}
