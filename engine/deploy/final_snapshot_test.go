package deploy_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/providers/awssim"
)

const database = "Type: AWS::RDS::DBInstance, Properties: {Engine: postgres, DBInstanceClass: db.t4g.micro, AllocatedStorage: '20'}"

// instantCloud is for providers that poll by the real clock, while the cloud's stands still.
func instantCloud(c *awssim.Config) { c.Scale = 1e-9 }

// snapshots returns the IDs of all snapshots.
func (w *world) snapshots() (ids []string) {
	for _, r := range w.sim.State().Resources {
		if strings.HasSuffix(r.Type, "Snapshot") {
			ids = append(ids, r.ID)
		}
	}
	return ids
}

// S23
func TestADeleteLeavesOneSnapshotAndNamesIt(t *testing.T) {
	testtool.Long(t)
	const asked = "DeletionPolicy: Snapshot, "
	for name, tt := range map[string]struct{ entry, call string }{
		"an instance, by default": {database, "DeleteDBInstance"},
		"a cluster, by default":   {"Type: AWS::RDS::DBCluster, Properties: {Engine: aurora-postgresql}", "DeleteDBCluster"},
		"the one that AWS takes":  {"DeletionPolicy: Delete, Type: AWS::RDS::DBCluster, Properties: {GlobalClusterIdentifier: world}", "DeleteResource"},
		"Neptune":                 {asked + "Type: AWS::Neptune::DBCluster", "DeleteDBCluster"},
		"a volume":                {asked + "Type: AWS::EC2::Volume, Properties: {AvailabilityZone: eu-west-1a, Size: 1}", "CreateSnapshot"},
		"a cache": {asked + "Type: AWS::ElastiCache::CacheCluster, Properties: {Engine: redis, CacheNodeType: cache.t4g.micro, NumCacheNodes: 1}",
			"DeleteCacheCluster"},
		"a replication group": {asked + "Type: AWS::ElastiCache::ReplicationGroup, Properties: {ReplicationGroupDescription: carts}", "DeleteReplicationGroup"},
		"a member of a global datastore": {asked + "Type: AWS::ElastiCache::ReplicationGroup, " +
			"Properties: {ReplicationGroupDescription: carts, GlobalReplicationGroupId: world}", "CreateSnapshot"},
		"a warehouse": {asked + "Type: AWS::Redshift::Cluster, Properties: {ClusterType: single-node, DBName: sales, MasterUsername: app, NodeType: ra3.large}",
			"DeleteCluster"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, instantCloud)
			wantDone(t, w.deploy(stack("  It: {"+tt.entry+"}\n")))
			before := len(w.sim.Log())
			o := w.destroy()
			wantDone(t, o)
			if sent := w.changing(before); !strings.HasPrefix(sent[0], tt.call) {
				t.Errorf("sent %v, want %s first", sent, tt.call)
			}
			left := w.snapshots()
			if len(left) != 1 || !strings.Contains(reason(o, "It"), left[0]) || !w.journaled(left[0]) {
				t.Errorf("the snapshots are %v, and the result says %q", left, reason(o, "It"))
			}
		})
	}
}

// journaled reports whether a step of the journal mentions text.
func (w *world) journaled(text string) (found bool) {
	must(w.t, w.store.Read(w.t.Context(), func(v record.View) error {
		steps, err := v.Steps(w.stack, 0, 0)
		found = slices.ContainsFunc(steps, func(s record.Step) bool { return strings.Contains(s.Detail, text) })
		return err
	}))
	return found
}

// S23
func TestAMemberOfAClusterGetsNoSnapshotOfItsOwn(t *testing.T) {
	w := newWorld(t, instantCloud)
	wantDone(t, w.deploy(stack("  Cluster: {Type: AWS::RDS::DBCluster, Properties: {Engine: aurora-postgresql}}\n",
		"  Member: {Type: AWS::RDS::DBInstance, DeletionPolicy: Snapshot, Properties: {DBClusterIdentifier: !Ref Cluster}}\n")))
	wantDone(t, w.destroy())
	if left := w.snapshots(); len(left) != 1 {
		t.Errorf("the snapshots are %v, want only the cluster's", left)
	}
}

// S23
func TestNothingIsDeletedWithoutItsSnapshot(t *testing.T) {
	for _, operation := range []string{"CreateSnapshot", "DescribeSnapshots"} {
		w := newWorld(t, instantCloud)
		wantDone(t, w.deploy(stack("  It: {Type: AWS::EC2::Volume, DeletionPolicy: Snapshot, Properties: {AvailabilityZone: eu-west-1a, Size: 1}}\n")))
		w.sim.AddFault(awssim.Fault{Operation: operation, Kind: awssim.Denied})
		if o := w.destroy(); result(o, "It") != event.Failed || w.living("AWS::EC2::Volume") != 1 {
			t.Errorf("%s is denied, and the delete is %s", operation, result(o, "It"))
		}
	}
}

func TestADeleteDoesWhatTheTemplateAsksOfIt(t *testing.T) {
	const repository = "Type: AWS::ECR::Repository, Properties: {RepositoryName: web"
	for name, tt := range map[string]struct{ entry, operation, member, want string }{
		"a key's waiting days": {"Type: AWS::KMS::Key, Properties: {PendingWindowInDays: 7}", "ScheduleKeyDeletion", "PendingWindowInDays", "7"},
		"EmptyOnDelete":        {repository + ", EmptyOnDelete: true}", "DeleteRepository", "force", "true"},
		"the CDK's tag":        {repository + ", Tags: [{Key: 'aws-cdk:auto-delete-images', Value: 'true'}]}", "DeleteRepository", "force", "true"},
		"images stay unasked":  {repository + "}", "DeleteResource", "Identifier", "web"},
		"no snapshot":          {"DeletionPolicy: Delete, " + database, "DeleteDBInstance", "SkipFinalSnapshot", "true"},
		"backups are kept": {"DeletionPolicy: Delete, Type: AWS::RDS::DBCluster, Properties: {DeleteAutomatedBackups: false}",
			"DeleteDBCluster", "DeleteAutomatedBackups", "false"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, instantCloud)
			wantDone(t, w.deploy(stack("  It: {"+tt.entry+"}\n")))
			before := len(w.sim.Log())
			wantDone(t, w.destroy())
			sent := slices.DeleteFunc(w.sim.Log()[before:], func(r awssim.Request) bool { return !r.Changing })
			if len(sent) != 1 || sent[0].Operation != tt.operation || fmt.Sprint(sent[0].Params[tt.member]) != tt.want {
				t.Errorf("sent %+v, want only %s with %s %s", sent, tt.operation, tt.member, tt.want)
			}
		})
	}
}

func TestADeploymentTakesTheStageThatItMadeWithIt(t *testing.T) {
	const stageType = "AWS::ApiGateway::Stage"
	for name, movedOn := range map[string]bool{"it points to the deployment": false, "it points to another by now": true} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, instantCloud)
			wantDone(t, w.deploy(stack("  It: {Type: AWS::ApiGateway::Deployment, Properties: {RestApiId: a1b2c3, StageName: Stage}}\n")))
			want := 0
			if movedOn {
				want = 1
				w.strangerSends("CreateResource", "AWS::ApiGateway::Deployment", "DesiredState", `{"RestApiId":"a1b2c3","StageName":"Stage"}`)
			}
			w.pass(time.Minute)
			wantDone(t, w.destroy())
			if n := w.living(stageType); n != want {
				t.Errorf("%d stages are left, want %d", n, want)
			}
		})
	}
}

// S40
func TestANetworkThatIsStillInUseIsDeletedOnceItIsFree(t *testing.T) {
	testtool.Long(t)
	const halfAnHourOfTries = 180
	byEC2 := awssim.Fault{Operation: "DeleteVpc", Kind: awssim.Refused, Code: "DependencyViolation", Times: 30}
	byHandler := awssim.Fault{Operation: "DeleteResource", Kind: awssim.HandlerFails, Code: "InvalidRequest",
		Message: "It has dependencies and cannot be deleted.", Times: halfAnHourOfTries}
	for _, c := range []struct {
		entry   string
		refusal awssim.Fault
		want    event.Result
	}{
		{"  It: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}\n", byEC2, event.Done},
		{"  It: {Type: AWS::EC2::TransitGateway}\n", byHandler, event.Done},
		{optionEntry, byHandler, event.Failed},
	} {
		synctest.Test(t, func(t *testing.T) {
			w := newWorld(t, instantCloud)
			wantDone(t, w.deploy(stack(c.entry)))
			w.sim.AddFault(c.refusal)
			if o := w.destroy(); result(o, "It") != c.want {
				t.Errorf("the delete of %s is %s, want %s: %s", c.entry, result(o, "It"), c.want, problems(o))
			}
		})
	}
}

// S40
func TestAVPCThatStaysInUseFailsSoonAndNamesItsDependents(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, instantCloud)
		created := w.deploy(stack("  It: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}\n"))
		group := map[string]any{"VpcId": created.Items[0].Physical, "GroupName": "agent", "GroupDescription": "agent"}
		if err := w.sim.Do(awssim.Action{Op: "CreateSecurityGroup", Params: group}); err != nil {
			t.Fatal(err)
		}
		began := w.clock.Now()
		reason := w.destroy().Items[0].Reason
		if took := w.clock.Now().Sub(began); took < 5*time.Minute || took > 6*time.Minute {
			t.Errorf("the delete was retried for %s", took)
		}
		if strings.Count(reason, "security group sg-") != 1 || strings.Contains(reason, "rtb-") || strings.Contains(reason, "acl-") {
			t.Errorf("the reason does not name exactly the other security group: %s", reason)
		}
	})
}
