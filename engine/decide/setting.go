package decide

import (
	"context"
	"crypto/rand"
	"slices"

	"reclaim/engine/diff"
	"reclaim/engine/model/action"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/plan"
	"reclaim/engine/state"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// Some resources only set a value that has one slot (resource.Setting), so their create silently overwrites what
// somebody else has set. This file reads that value first (S5). There are two kinds:
//   - A setting of a parent, such as the roles of a Cognito identity pool. If it has another value, the create is
//     blocked.
//   - A setting of the Region: the log role of AWS::ApiGateway::Account. Many valid stacks declare it, so the create
//     cannot block. If the stack prod has set its role, the create in the stack test succeeds without writing.

// readSetting returns a setting if it has a value, or nil. The IDs of settings are only inferred, so a read that fails
// counts as finding nothing, unless the failure has nothing to do with the ID.
func (s *Subject) readSetting(ctx context.Context, id string) (*resource.Observation, error) {
	schema := s.Provider.Schema()
	l := At(ctx, s.shared.env.Cloud, s.Provider, s.Stack.Scope, resource.Key{schema.Key[0]: id})
	if resource.Is(l.Err, resource.Throttled) || resource.Is(l.Err, resource.Expired) {
		return nil, l.Err
	}
	if l.Obs == nil || len(state.Scalars(l.Obs.Params[schema.Setting.Value])) == 0 {
		return nil, nil
	}
	return l.Obs, nil
}

// findParentSetting adds the parent's present setting to the read of a resource that has no record.
func (s *Subject) findParentSetting(ctx context.Context) {
	setting := s.Provider.Schema().Setting
	if !setting.OfParent() || s.Look.Err != nil {
		return
	}
	if parent := s.Desired.Text(setting.Parent); parent != "" {
		s.Look.Obs, s.Look.Err = s.readSetting(ctx, parent)
	}
}

// hideEqualSetting removes a parent's setting from the read if no record has it, and a create would not change it.
func (s *Subject) hideEqualSetting() {
	setting := s.Provider.Schema().Setting
	if !setting.OfParent() || s.claimant != nil || s.adopt != nil {
		return
	}
	// The template may name the parent in another way than the read, such as by its name instead of its ARN.
	desired := s.Sealer.SealMap(s.Desired).With(setting.Parent, s.Look.Obs.Params[setting.Parent])
	isSetOnlyInAWS := func(param string) bool {
		return !desired[param].IsSet() && len(state.Scalars(s.Look.Obs.Params[param])) > 0
	}
	isKnown := !value.OfMap(desired).HasUnknown()
	dropsParam := slices.ContainsFunc(s.Look.Obs.Params.Keys(), isSetOnlyInAWS)
	if isKnown && !dropsParam && len(s.differingFrom(desired, s.Look.Obs)) == 0 {
		s.Look.Obs = nil
	}
}

// findOthersSetting stores the value of the Region's setting in the subject if that value must stay.
func (s *Subject) findOthersSetting(ctx context.Context) {
	setting := s.Provider.Schema().Setting
	if !setting.OfRegion() || s.Look.Err != nil {
		return
	}
	live := s.Look.Obs
	if live == nil || s.oldProvider != nil {
		live, s.Look.Err = s.readSetting(ctx, rand.Text())
	}
	if live == nil {
		return
	}
	shown := live.Params[setting.Value]
	text := live.Params.Text(setting.Value)
	if text != "" && !s.ownsSetting(shown) && !s.isDeleted(ctx, setting.Target(text)) {
		s.othersSetting = text
	}
}

// ownsSetting reports whether the Region's value is the template's, the record's, or that of a resource which the
// template has dropped.
func (s *Subject) ownsSetting(shown value.Value) bool {
	schema := s.Provider.Schema()
	param := schema.Setting.Value
	hasValue := func(params value.Map) bool {
		return params[param].IsSet() && diff.Equal(schema.Param(param), params[param], shown, s.Sealer)
	}
	hasSetIt := func(r record.Record) bool {
		isDropped := s.shared.graph != nil && !s.shared.inTemplate(r.ID)
		isOurs := r.Type == schema.Type && (r.ID == s.ID || isDropped)
		return isOurs && (hasValue(r.Params) || hasValue(state.SentParams(&r)))
	}
	return hasValue(s.Desired) || slices.ContainsFunc(s.shared.records.Records(), hasSetIt)
}

// isDeleted reports whether a read proves that an object does not exist. A denied read proves nothing.
func (s *Subject) isDeleted(ctx context.Context, object resource.Object) bool {
	p, ok := s.shared.env.Cloud.Provider(object.Type)
	if !ok {
		return false
	}
	ctx = resource.Needing(ctx, resource.Need{Brief: true, Param: func(string) bool { return false }})
	l := At(ctx, s.shared.env.Cloud, p, s.Stack.Scope, object.Key)
	return l.Obs == nil && l.Err == nil
}

// LeavesSetting reports whether somebody else has set the Region's value, so that only the record may change.
func (s *Subject) LeavesSetting() bool { return s.othersSetting != "" }

// leftSetting returns the managed path of a value that somebody else has set, or nil.
func (s *Subject) leftSetting() []resource.Managed {
	if !s.LeavesSetting() {
		return nil
	}
	path := value.Path(s.Provider.Schema().Setting.Value)
	return []resource.Managed{{Path: path, By: words.ByOtherStackOrTeam.With().String(), RecordOnly: true}}
}

// skipsSettingWrite reports whether the template's value is new or edited, and is not written to the Region.
func (s *Subject) skipsSettingWrite() bool {
	if !s.LeavesSetting() {
		return false
	}
	param := s.Provider.Schema().Setting.Value
	isNew := s.Record == nil || s.Record.Status == record.Creating || s.Record.Status == record.Acknowledged
	return isNew || !value.Equal(s.Record.Params[param], s.Sealer.Seal(s.Desired[param]))
}

// noteLeftSetting explains a create or an edit that changes only the record.
func (s *Subject) noteLeftSetting(it *plan.Item) {
	edits := it.Action == action.Update && s.skipsSettingWrite()
	creates := it.Action == action.Create && s.LeavesSetting()
	if creates || edits {
		it.Calls = nil
		it.Explain(words.LogRoleLeft.With(s.othersSetting))
	}
}

// SettingCaveats returns the caveat of a create or an edit that changes only the record, or nil. The caveat has the
// command that sets the template's value.
func (s *Subject) SettingCaveats() words.Messages {
	if !s.skipsSettingWrite() {
		return nil
	}
	setting := s.Provider.Schema().Setting
	wanted, isPlain := s.Desired[setting.Value].Str()
	if !isPlain {
		wanted = "ROLE_ARN"
	}
	args := append(setting.SetCommand(wanted), "--region", s.Stack.Scope.Region)
	return words.Messages{words.LogRoleNotSet.With(s.othersSetting, command.Shell(args...))}
}
