package decide

import (
	"slices"

	"reclaim/engine/input/template"
	"reclaim/engine/model/action"
	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/model/verdict"
	"reclaim/engine/plan"
	"reclaim/engine/support/command"
	"reclaim/engine/words"
)

// A stored source has only the hashes of its secrets (S32). One that is deployed already needs no call, so it need not be given again.

// FromSource reports whether the template is a stored source.
func (s Subject) FromSource() bool { return s.shared.graph != nil && s.shared.graph.Stored() }

// keepDeployedSecrets puts the recorded hash in place of each withheld secret that has it.
// A handler gets all properties with each request, so nothing is kept for a custom resource.
func (s *Subject) keepDeployedSecrets() {
	if !s.FromSource() || s.Record == nil || s.IsCustom() {
		return
	}
	for name, v := range s.Desired {
		if secrets := template.WithheldIn(v); len(secrets) > 0 {
			s.withheld = append(s.withheld, secrets...)
			s.Desired = s.Desired.With(name, withDeployedSecrets(v, s.Record.Params[name]))
		}
	}
}

func withDeployedSecrets(want, deployed value.Value) value.Value {
	switch {
	case want.Kind() == value.Unknown:
		secrets := template.WithheldIn(want)
		if len(secrets) == 1 && len(want.Waits()) == 1 && value.Equal(secrets[0].Hash, deployed) {
			return deployed
		}
	case want.Sensitive(): // it is hashed as a whole
	case want.Kind() == value.Object:
		members := value.Map{}
		for name, v := range want.Fields() {
			members[name] = withDeployedSecrets(v, deployed.Get(name))
		}
		return value.OfMap(members)
	case want.Kind() == value.List && len(want.Items()) == len(deployed.Items()):
		items := slices.Clone(want.Items())
		for i := range items {
			items[i] = withDeployedSecrets(items[i], deployed.Items()[i])
		}
		return value.ListOf(items...)
	}
	return want
}

// blockIfWithheld blocks a change that needs a secret which the source lacks.
func (s Subject) blockIfWithheld(it *plan.Item) {
	if !s.Wanted || !s.FromSource() {
		return
	}
	var secrets []template.Withheld
	if it.CanRun() {
		secrets = template.WithheldIn(value.OfMap(s.Desired))
	}
	if len(secrets) == 0 && s.sendsHash(it) {
		secrets = s.withheld
	}
	if len(secrets) == 0 {
		return
	}
	var parameters []string
	for _, secret := range secrets {
		if secret.Parameter == "" {
			it.Block(verdict.Unsupported, words.SecretNotStored.With())
			return
		}
		parameters = append(parameters, command.Secret(secret.Parameter))
	}
	slices.Sort(parameters)
	it.Block(verdict.Unsupported, words.SecretAgain.With(command.Shell(command.Each("--parameters", slices.Compact(parameters))...)))
}

// sendsHash reports whether a call of the item would carry a param that has only a secret's hash.
func (s Subject) sendsHash(it *plan.Item) bool {
	hashed := func(param string) bool { return s.Desired[param].HasHash() }
	inPlace := it.Action == action.Update || it.Action == action.Wait // a wait for a late read has the calls of its update
	switch {
	case !slices.ContainsFunc(s.Desired.Keys(), hashed):
		return false
	case it.Action == action.Blocked: // a provider may have refused to build the call for that reason
		return it.Reason == verdict.Unsupported && len(ClassifyChanges(it.Fields).Write) > 0
	case len(it.Calls) == 0 && len(it.MayFollow) == 0:
		return false
	case !inPlace || value.OfMap(s.Desired).HasUnknown():
		return true
	}
	write := ClassifyChanges(it.Fields).Write
	calls, _, err := SyncCalls(s.Provider, s.Change(s.Look.Obs, write), it.Fields)
	carriesHash := func(c resource.Call) bool { return slices.ContainsFunc(c.Params, hashed) }
	return err != nil || slices.ContainsFunc(write, hashed) || slices.ContainsFunc(calls, carriesHash)
}

// WithoutHashes returns params with the value that was read in place of each that has a hash. No call of a source's update needs those,
// and this way none can send one by mistake.
func (s Subject) WithoutHashes(params value.Map) value.Map {
	for name, v := range params {
		if v.HasHash() {
			params = params.With(name, s.Look.Obs.Params[name])
		}
	}
	return params
}
