package awssim

import (
	"testing"

	"reclaim/providers/awssim/models"
)

func TestASecretHasOnlyTheValueThatWasGivenLast(t *testing.T) {
	k := newControl(t, Config{Account: "123456789012"})
	has := func(property string) string { return models.Text(k.cloud.State().Resources[0].Model, property) }
	secret := k.made(secretType, `{"SecretString":"swordfish"}`)

	k.setCode(secretType, secret, `{"Description":"login"}`)
	k.want("after another edit", has("SecretString"), "swordfish")
	k.setCode(secretType, secret, `{"GenerateSecretString":{"PasswordLength":40}}`)
	k.want("the text, once a value is generated", has("SecretString"), "")
	k.setCode(secretType, secret, `{"SecretString":"swordfish"}`)
	k.want("the generator, once there is a text", has("GenerateSecretString"), "")
}
