package e2e

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/providers/aws/registry"
)

// These tests are about the permissions for what a repository does not contain: private types and lookups.

const (
	privateAction = "route53:GetChange"
	privateSchema = `{"typeName": "Acme::DNS::Record", "properties": {"Host": {"type": "string"}},
		"primaryIdentifier": ["/properties/Host"], "createOnlyProperties": ["/properties/Host"],
		"handlers": {"create": {}, "read": {}, "delete": {"permissions": ["` + privateAction + `"]}}}`
)

// registerPrivateType gives the world's cloud a type that the built program does not know.
func (w *world) registerPrivateType() (unregister func()) {
	_, err := registry.Learn([]byte(privateSchema)) // The simulated Cloud Control runs in this process.
	must(w.t, err)
	var isGone atomic.Bool
	front := httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err == nil && bytes.Contains(body, []byte("TypeName=Acme")) && !isGone.Load() {
			fmt.Fprintf(out, "<R><DescribeTypeResult><Schema>%s</Schema></DescribeTypeResult></R>", privateSchema)
			return
		}
		r.Body = io.NopCloser(bytes.NewReader(body))
		w.sim.ServeHTTP(out, r)
	}))
	w.t.Cleanup(front.Close)
	w.env = append(w.env, "AWS_ENDPOINT_URL="+front.URL)
	return func() { isGone.Store(true) }
}

func TestPoliciesCoverAPrivateTypeEvenAfterItsRemoval(t *testing.T) {
	t.Parallel()
	const (
		builtIn = "Resources:\n  Jobs: {Type: AWS::SQS::Queue}\n  Version: {Type: AWS::CDK::Metadata}\n"
		private = "Resources: {Shop: {Type: Acme::DNS::Record, Properties: {Host: shop}}}"
	)
	w := newWorld(t)
	unregister := w.registerPrivateType()
	w.file("app.yaml", private)
	w.exits(0, slices.Concat([]string{"deploy", "app.yaml"}, consent)...)
	p := w.newRepository("github", "acme/shop", "main")
	write(t, p.repository, "reclaim.yaml", "stacks: {dns: {template: dns.yaml}}")

	for _, template := range []string{private, builtIn} { // Then only the store or the setup template has the type.
		w.file("app.yaml", template)
		write(t, p.repository, "dns.yaml", template)
		p.init("--scope", scope)
		inPolicy := strings.Contains(w.exits(0, "policy", "app.yaml").stdout, privateAction)
		inSetup := strings.Contains(p.read(filepath.Join(p.repository, p.generated.Files[0].Path)), privateAction)
		if !inPolicy || !inSetup {
			t.Errorf("in the policy: %t, in the setup template: %t, for:\n%s", inPolicy, inSetup, template)
		}
	}
	w.wantsSent("DescribeType", 0) // Only the private type was fetched.

	unregister()
	stderr := w.exits(0, "policy", "app.yaml").stderr
	if !testtool.Says(stderr, words.PolicyUnknownTypes.With("Acme::DNS::Record")) {
		t.Errorf("no warning in:\n%s", stderr)
	}
}

// lookUpInJob makes the app need a VPC and a key, without a committed result.
func (p *teamProject) lookUpInJob() {
	p.setUp()
	if policy := p.laptop.exits(0, "policy").stdout; strings.Contains(policy, "ec2:DescribeVpnGateways") {
		p.t.Error("the policy demands the lookups' reads, which the roles of existing pipelines lack")
	}
	const lookups = `case $CDK_CONTEXT_JSON in *keyId*vpcId*) ;; *) missing='
{"key": "vpc", "provider": "vpc-provider", "props": {"account": "123456789012", "returnAsymmetricSubnets": true}},
{"key": "key", "provider": "key-provider", "props": {"account": "123456789012", "aliasName": "alias/shop",
  "ignoreErrorOnMissingContext": true, "dummyValue": {"keyId": "none"}}}' ;; esac
`
	write(p.t, p.laptop.dir, "app.sh", lookups+strings.Replace(cdkApp, `{"artifacts"`, `{"missing": [$missing], "artifacts"`, 1))
	p.job(0, "plan", trigger{request: "7"})
	p.planAndDeploy(0, nil)
	p.hasTables(1)
}
