package cloudcontrol

import (
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lazy"
)

// secretName matches properties that contain a secret, but not those with a secret's name or location.
var secretName = lazy.Regexp(`(?i)(password|passphrase|privatekey|presharedkey|authkey|secretkey|` +
	`secretaccesskey|secretstring|clientsecret|apikeysecret|appsecret|` +
	`walletsecret|(access|api|auth|bearer|refresh|jwt|oauth|hec|sas|secret)token|(apikey|token)value)$|^(ApiKey|Token)$`)

// secret reports whether a property holds a secret, by its name: the registry does not say.
func secret(name string, typ resource.ValueType) bool {
	return typ == resource.TString && secretName().MatchString(name)
}
