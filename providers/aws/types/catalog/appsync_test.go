package catalog_test

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/native"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

func graphQLAPI(t *testing.T, b *providertest.Backend) string {
	return parent(t, b, "AWS::AppSync::GraphQLApi", params("Name", "orders", "AuthenticationType", "API_KEY"))["ApiId"]
}

func TestApiKey(t *testing.T) {
	const typ = "AWS::AppSync::ApiKey"
	b := providertest.Sim(t)
	id, expires := graphQLAPI(t, b), time.Now().Add(72*time.Hour).Unix()
	c := fullCase(typ, "ListApiKeys", func(int) value.Map { return params("ApiId", id, "Expires", expires) })
	c.Changed["Expires"], c.Together = value.Of(expires+7200), c.Changed.Keys()
	c.Absent, c.ListOp, c.Page = resource.Key{"ApiId": id, "Fingerprint": "0"}, "ListApiKeys", 1
	runFull(t, b, typ, c)
}

// S32
func TestAnApiKeyIsNeverShown(t *testing.T) {
	b := providertest.Sim(t)
	p := native.Open(b.Session, "AWS::AppSync::ApiKey")
	o, err := p.Read(t.Context(), parent(t, b, p.Schema().Type, params("ApiId", graphQLAPI(t, b))))
	if err != nil {
		t.Fatal(err)
	}
	if key := o.Output["ApiKey"].Reveal(); !strings.HasPrefix(key, "da2-") || strings.Contains(fmt.Sprint(o), key) {
		t.Errorf("the key is %q in %v; want it hidden", key, o)
	}
}

// S20: the delete names the key that its own read has confirmed.
func TestAnApiKeyIsDeletedAfterOneRead(t *testing.T) {
	b := providertest.Sim(t)
	p := native.Open(b.Session, "AWS::AppSync::ApiKey")
	o := providertest.Read(t, p, parent(t, b, p.Schema().Type, params("ApiId", graphQLAPI(t, b))))
	before := len(b.Sim.Log())
	err := p.Delete(t.Context(), resource.Delete{Key: o.Key, Expect: o.Identity})
	if sent := b.Sim.LogAfter(before); err != nil || len(sent) != 2 || sent[1].Params["id"] != o.Output["ApiKey"].Reveal() {
		t.Errorf("delete: %v, sent %v; want one list, and the delete of that key", err, sent)
	}
}

func TestASchemaInS3IsSentAsText(t *testing.T) {
	const definition = "type Query { total: Int }"
	b := providertest.Sim(t)
	key := resource.Key{"ApiId": graphQLAPI(t, b)}
	p := native.Open(b.Session, "AWS::AppSync::GraphQLSchema")
	if _, err := p.Read(t.Context(), key); !resource.Is(err, resource.NotFound) {
		t.Errorf("read of an API without a schema: %v, want not found", err)
	}
	parent(t, b, "AWS::S3::Bucket", params("BucketName", "assets"))
	if err := b.Sim.Do(awssim.Action{Op: "PutObject",
		Params: map[string]any{"Bucket": "assets", "Key": "a b.graphql", "Body": definition}}); err != nil {
		t.Fatal(err)
	}
	parent(t, b, p.Schema().Type, params("ApiId", key["ApiId"], "DefinitionS3Location", "s3://assets/a b.graphql"))
	log := b.Sim.Log()
	if got := log[len(log)-1].Params["definition"]; got != base64.StdEncoding.EncodeToString([]byte(definition)) {
		t.Errorf("sent %v, want the object's text", got)
	}
	if _, err := p.Read(t.Context(), key); err != nil {
		t.Errorf("read: %v", err)
	}
}
