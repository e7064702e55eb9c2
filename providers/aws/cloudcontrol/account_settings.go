package cloudcontrol

import (
	"context"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/session"
	"reclaim/providers/aws/wire"
)

// A Region has one ECR replication configuration, and PutReplicationConfiguration replaces it without an error. The
// identifier of such a type is the account's ID, so the present value can be read before a create (S5).

// An accountSetting says where a read shows whether somebody has set the value.
type accountSetting struct {
	path  value.Path
	unset string // what a new account has there, unless that is empty
}

var accountSettings = map[string]accountSetting{
	"AWS::ApplicationSignals::GroupingConfiguration": {path: "GroupingAttributeDefinitions"},
	"AWS::EC2::SnapshotBlockPublicAccess":            {"State", "unblocked"},
	"AWS::EC2::VPCBlockPublicAccessOptions":          {"InternetGatewayBlockMode", "off"},
	"AWS::ECR::RegistryScanningConfiguration":        {path: "Rules"},
	"AWS::ECR::ReplicationConfiguration":             {path: "ReplicationConfiguration.Rules"},
	"AWS::ECR::SigningConfiguration":                 {path: "Rules"},
	"AWS::IoT::EncryptionConfiguration":              {path: "KmsKeyArn"},
	"AWS::SSMGuiConnect::Preferences":                {path: "ConnectionRecordingPreferences"},
	"AWS::Shield::DRTAccess":                         {path: "RoleArn"},
	"AWS::Shield::ProactiveEngagement":               {path: "EmergencyContactList"},
}

// slotOf returns the slot that a create of the type fills, or nil.
func slotOf(typ string) *resource.Slot {
	if _, ok := accountSettings[typ]; ok {
		return &resource.Slot{}
	}
	return slots[typ].Slot
}

// accountOccupant returns the key of an account's setting if somebody has set it.
func (p *provider) accountOccupant(ctx context.Context, setting accountSetting) (resource.Key, error) {
	scope, err := p.session.Verify(ctx)
	if err != nil {
		return nil, err
	}
	key := resource.Key{p.schema.Key[0]: scope.Account}
	o, err := p.Read(ctx, key)
	if err != nil {
		return nil, session.SkipGone(err)
	}
	shown := value.OfMap(o.Params).At(setting.path)
	if wire.Empty(shown) || (shown.IsScalar() && shown.Reveal() == setting.unset) {
		return nil, nil
	}
	return key, nil
}
