package assets_test

import (
	"errors"
	"strings"
	"testing"

	"reclaim/engine/input/asset"
	"reclaim/engine/model/resource"
	"reclaim/engine/words"
	"reclaim/providers/aws/assets"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

func TestAnUploadUsesThePublishingRoleWhereItCan(t *testing.T) {
	const ours, theirs = "111122223333", "444455556666"
	b := providertest.Sim(t)
	_, err := b.Session.Verify(t.Context())
	trust := `{"Statement":[{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"AWS":"arn:aws:iam::` + ours + `:root"}}]}`
	for _, account := range []string{ours, theirs} {
		err = errors.Join(err,
			b.Sim.Do(awssim.Action{Account: account, Region: "us-east-1", Op: "CreateBucket", Params: map[string]any{"Bucket": account}}))
	}
	role := map[string]any{"RoleName": "publish", "AssumeRolePolicyDocument": trust}
	if err = errors.Join(err, b.Sim.Do(awssim.Action{Account: theirs, Op: "CreateRole", Params: role})); err != nil {
		t.Fatal(err)
	}
	for role, denied := range map[string]bool{ours + ":role/none": false, theirs + ":role/publish": false, theirs + ":role/none": true} {
		account, _, _ := strings.Cut(role, ":")
		p, a := assets.New(b.Session), asset.Asset{Path: "assets.go", Store: account, Key: "k", Region: "us-east-1", Role: "arn:aws:iam::" + role}
		err := asset.Publish(t.Context(), p, []asset.Asset{a}, func(words.Message) {})
		if published, _ := p.Published(t.Context(), a); published == denied || resource.Is(err, resource.AccessDenied) != denied {
			t.Errorf("%s: published %v, %v", role, published, err)
		}
	}
	for _, r := range b.Sim.Log() {
		if r.Operation == "PutObject" && r.Params["X-Amz-Server-Side-Encryption"] != "AES256" {
			t.Error("the upload does not repeat the bucket's encryption")
		}
	}
}
