package cloudcontrol

import (
	"context"
	"errors"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
	"reclaim/providers/aws/exposed"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/snapshot"
	"reclaim/providers/aws/wire"
)

// Unmake implements resource.Provider. It refuses a protected object (S42), and finishes a snapshot that the delete cannot take.
func (p *provider) Unmake(d resource.Delete, observed *resource.Observation) ([]resource.Call, error) {
	if observed == nil {
		return nil, nil
	}
	if setting := exposed.DeletionProtection(p.schema, observed.Params); setting != "" {
		return nil, resource.ProtectedError{Property: setting, Err: words.DeleteProtected.With(setting)}
	}
	calls, err := snapshot.Calls(p.session, p.schema, d, observed)
	return append(calls, p.stageCalls(d)...), err
}

// Delete implements resource.Provider.
func (p *provider) Delete(ctx context.Context, d resource.Delete) error {
	if p.schema.DeleteLosesData(d.Recorded) && !d.IsDataApproved() {
		return &resource.Error{
			Kind:     resource.Rejected,
			Op:       "DeleteResource",
			Executed: resource.No,
			Err:      words.DataWithoutConsent.With(p.schema.Data),
		}
	}
	o, err := p.Read(ctx, d.Key)
	if err != nil {
		return err
	}
	if err := p.confirm(d, o); err != nil {
		return err
	}
	if sent, err := p.deleteDirectly(ctx, d, o); sent {
		return err
	}
	if err := p.deleteByHandler(ctx, d.Key); err != nil {
		return err
	}
	snapshot.ReportUnasked(resource.AfterAccepted(ctx), p.session, p.schema, d, o)
	return nil
}

// deleteByHandler sends a delete to Cloud Control, and waits for its end.
func (p *provider) deleteByHandler(ctx context.Context, key resource.Key) error {
	identifier, err := identifierOf(p.schema, key)
	if err != nil {
		return err
	}
	s, err := p.submit(ctx, "DeleteResource", "", value.Map{"Identifier": value.Of(identifier)})
	if err != nil {
		return p.awaitConflict(ctx, err)
	}
	err = p.finish(ctx, "DeleteResource", s, p.schema.Deadlines.Delete)
	if e, ok := errors.AsType[*resource.Error](err); ok && e.Code != "" && e.Kind != resource.NotFound {
		return p.deleteFailed(ctx, key, e)
	}
	return err
}

// deleteFailed corrects the error of a handler's delete: the object may be gone after all, or only in use for now.
func (p *provider) deleteFailed(ctx context.Context, key resource.Key, e *resource.Error) error {
	// Some handlers report an object that is gone under another code.
	now, err := p.Read(resource.AfterAccepted(ctx), key)
	if session.Gone(err) {
		return err
	}
	switch {
	case strings.Contains(e.Err.Error(), "is a replicated function"):
		e.Kind = resource.Replicated
		e.Executed = resource.No
	case strings.Contains(e.Err.Error(), "aliases reference it"):
		e.Kind = resource.Aliased
		e.Executed = resource.No
	case strings.Contains(e.Err.Error(), "still contains images"):
		e.Kind = resource.Rejected
		e.Executed = resource.No
		e.Err = words.RepositoryHasImages.With()
		e.Final = true
	case p.schema.FreedLate && usedByService().MatchString(e.Err.Error()):
		e.Kind = resource.InUse
		e.Executed = resource.No
	case occupied().MatchString(e.Err.Error()):
		e.Kind = resource.Busy
		e.Executed = resource.No
	case e.Code == "GeneralServiceException" && e.Executed != resource.No && err == nil && !now.Deleting:
		e.Refusal = resource.RefusedMidway // The request is over, so it may be repeated.
	}
	return e
}

// Any refused delete is repeated for a while after the run has deleted one of the object's users. These patterns are for
// the users that no reference shows.
var (
	// usedByService matches the refusals of the types in freedLate.
	usedByService = lazy.Regexp(`(?i)DependencyViolation|\bin use\b|has (a )?dependen|has some mapped public address`)
	// occupied matches a target group that ECS has written into a listener rule, and a cluster that Redshift works on.
	occupied = lazy.Regexp(`(?i)\bin use\b|operation running on the cluster`)
)

// freedLate lists the types that AWS itself keeps in use for many minutes after their last user is deleted: through the network interfaces
// of functions, tasks and load balancers, their public addresses, or a certificate's deployment.
var freedLate = []string{
	"AWS::CertificateManager::Certificate",
	"AWS::EC2::EIP",
	"AWS::EC2::InternetGateway",
	"AWS::EC2::NetworkInterface",
	"AWS::EC2::SecurityGroup",
	"AWS::EC2::Subnet",
	"AWS::EC2::SubnetCidrBlock",
	"AWS::EC2::TransitGateway",
	"AWS::EC2::VPC",
	"AWS::EC2::VPCCidrBlock",
	"AWS::EC2::VPCGatewayAttachment",
}

// confirm checks that this is the object to delete. Without identity or tags, it must match its record (S20).
func (p *provider) confirm(d resource.Delete, o *resource.Observation) error {
	_, identified := d.Expect.Same(o.Identity)
	marked := d.Nonce != "" && p.schema.Taggable()
	if identified || marked {
		return session.Confirm("DeleteResource", d, o)
	}
	if !p.asRecorded(d.Recorded, o) {
		return &resource.Error{
			Kind:     resource.IdentityMismatch,
			Op:       "DeleteResource",
			Executed: resource.No,
			Err:      words.NotAsRecorded.With(),
		}
	}
	return nil
}

// asRecorded compares the record with a read. The engine has already converted the record to the service's format.
func (p *provider) asRecorded(recorded value.Map, o *resource.Observation) bool {
	compared := false
	for i := range p.schema.Params {
		f := &p.schema.Params[i]
		_, gap := o.Gaps[value.Path("").Child(f.Name)]
		if gap || f.WriteOnly || !wire.Set(recorded[f.Name]) {
			continue
		}
		compared = true
		if !same(f, recorded[f.Name], o.Params[f.Name]) {
			return false
		}
	}
	return compared
}

// releaseTimes has the types that a network load balancer's listener holds for about five minutes after its delete.
var releaseTimes = map[string]time.Duration{
	"AWS::CertificateManager::Certificate":    6 * time.Minute,
	"AWS::ElasticLoadBalancingV2::TrustStore": 6 * time.Minute,
	"AWS::IAM::ServerCertificate":             6 * time.Minute,
}
