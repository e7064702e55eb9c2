package cloudcontrol

import (
	"context"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/pace"
	"reclaim/engine/words"
	"reclaim/providers/aws/api"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/snapshot"
	"reclaim/providers/aws/wire"
)

// Cloud Control gives a delete handler only the identifier. Where the template says how to delete, the service's own API is called.

// directDelete is a service's own delete.
type directDelete struct {
	service   api.Service
	operation string
	idMember  string
	// options returns the other members, or nil if the handler does the same.
	options func(d resource.Delete, observed value.Map) value.Map
}

var (
	kms = api.Service{
		ID:     "KMS",
		Host:   "kms",
		Speaks: api.JSON("1.1", "TrentService"),
		Codes:  map[string]resource.Kind{"NotFoundException": resource.NotFound},
	}
)

// SES is the first version of the API of Simple Email Service.
var SES = api.Service{
	ID:      "SES",
	Host:    "email",
	Signing: "ses",
	Speaks:  api.Query("2010-12-01"),
	Codes: map[string]resource.Kind{
		"RuleSetDoesNotExist": resource.NotFound,
		"RuleDoesNotExist":    resource.NotFound,
		"AlreadyExists":       resource.AlreadyExists,
	},
}

var directDeletes = map[string]directDelete{
	repositoryType:                       {api.ECR, "DeleteRepository", "repositoryName", withImages},
	"AWS::EC2::Volume":                   {snapshot.EC2, "DeleteVolume", "VolumeId", noOptions},
	"AWS::KMS::Key":                      {kms, "ScheduleKeyDeletion", "KeyId", waitingDays},
	"AWS::KMS::ReplicaKey":               {kms, "ScheduleKeyDeletion", "KeyId", waitingDays},
	"AWS::RDS::DBCluster":                {snapshot.RDS, "DeleteDBCluster", "DBClusterIdentifier", databaseOptions},
	"AWS::RDS::DBInstance":               {snapshot.RDS, "DeleteDBInstance", "DBInstanceIdentifier", databaseOptions},
	"AWS::ElastiCache::CacheCluster":     {snapshot.ElastiCache, "DeleteCacheCluster", "CacheClusterId", leftToHandler},
	"AWS::ElastiCache::ReplicationGroup": {snapshot.ElastiCache, "DeleteReplicationGroup", "ReplicationGroupId", leftToHandler},
	"AWS::Neptune::DBCluster":            {snapshot.RDS, "DeleteDBCluster", "DBClusterIdentifier", databaseOptions},
	"AWS::Redshift::Cluster":             {snapshot.Redshift, "DeleteCluster", "ClusterIdentifier", leftToHandler},
	"AWS::SES::Template":                 {SES, "DeleteTemplate", "TemplateName", noOptions},
}

// leftToHandler is for a type that needs its service's delete only for a final snapshot.
func leftToHandler(resource.Delete, value.Map) value.Map { return nil }

// noOptions is for a type whose handler is of no use. That of an SES template responds "not found", and that of a volume
// sometimes takes a snapshot that nobody has asked for.
func noOptions(resource.Delete, value.Map) value.Map { return value.Map{} }

// waitingDays passes on how long KMS keeps a deleted key.
func waitingDays(d resource.Delete, _ value.Map) value.Map {
	days := wire.Parsed(d.Recorded["PendingWindowInDays"])
	if days.Kind() != value.Number {
		return nil
	}
	return value.Map{"PendingWindowInDays": days}
}

// databaseOptions avoids the billed snapshot that the handler would take whatever the policy says.
// A member of a global cluster is left to the handler, which detaches it first.
func databaseOptions(d resource.Delete, observed value.Map) value.Map {
	if snapshot.IsGlobal(d, observed) {
		return nil
	}
	options := value.Map{"SkipFinalSnapshot": value.Of(true)}
	if d.Recorded["DeleteAutomatedBackups"].Reveal() == "false" {
		options["DeleteAutomatedBackups"] = value.Of(false)
	}
	return options
}

// deleteDirectly deletes an object through its service's API. It reports false if that is left to the handler.
func (p *provider) deleteDirectly(ctx context.Context, d resource.Delete, o *resource.Observation) (sent bool, err error) {
	direct, ok := directDeletes[p.schema.Type]
	if !ok {
		return false, nil
	}
	options := direct.options(d, o.Params)
	final := snapshot.InDelete(p.schema, d, o.Params)
	if options == nil && final.Name == "" {
		return false, nil
	}
	members := final.AddTo(options.With(direct.idMember, value.Of(p.schema.Physical(d.Key))))
	deadline := p.schema.Deadlines.Delete
	if final.Name != "" {
		deadline *= 2 // The snapshot may take as long as the delete.
	}
	_, reply, err := api.Open(p.session, direct.service).Call(ctx, api.Request{
		Operation: direct.operation,
		Members:   members,
		Once:      true,
	})
	// An emulator may keep the objects of Cloud Control apart. A handler that takes no snapshot must not stand in.
	if session.Gone(err) && options != nil {
		return false, nil
	}
	if err != nil {
		return true, err
	}
	final.Report(d)
	if err := p.awaitGone(resource.AfterAccepted(ctx), d.Key, deadline); err != nil {
		return true, uncertain(direct.operation, reply, err)
	}
	return true, nil
}

// awaitGone polls until a read finds nothing, as a handler does, because what the object used is not free before.
func (p *provider) awaitGone(ctx context.Context, key resource.Key, deadline time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, crash.Scale(deadline))
	defer cancel()
	for n := 0; ; n++ {
		_, err := p.Read(ctx, key)
		if session.Gone(err) {
			return nil
		}
		if resource.Is(err, resource.Expired) || resource.Is(err, resource.AccessDenied) {
			return err
		}
		if pace.AwaitPoll(ctx, n) != nil {
			return words.RunDeleteSlow.With()
		}
	}
}
