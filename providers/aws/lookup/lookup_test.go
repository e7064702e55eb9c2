package lookup_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/lookup"
	"reclaim/providers/aws/registry"
	"reclaim/providers/aws/session"
	"reclaim/providers/awssim"
	"reclaim/providers/providertest"
)

// serve answers each request with the first reply whose pattern is in its path or body. Patterns and replies alternate.
func serve(t *testing.T, replies ...string) *lookup.Reader {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		for i := 0; i < len(replies); i += 2 {
			if strings.Contains(r.URL.Path+string(body), replies[i]) {
				if strings.HasPrefix(replies[i+1], "<Error") {
					w.WriteHeader(http.StatusBadRequest)
				}
				io.WriteString(w, replies[i+1])
				return
			}
		}
		t.Errorf("unexpected request %s %s", r.URL.Path, body)
	}))
	t.Cleanup(server.Close)
	return lookup.New(providertest.OpenAt(t, server.URL), session.Config{})
}

func result(operation, members string) string {
	return fmt.Sprintf("<%[1]sResponse><%[1]sResult>%s</%[1]sResult></%[1]sResponse>", operation, members)
}

func TestAnswers(t *testing.T) {
	const zones = `<R><availabilityZoneInfo><item><zoneName>b</zoneName></item><item><zoneName>a</zoneName></item></availabilityZoneInfo></R>`
	for name, tt := range map[string]struct {
		ask     resource.Lookup
		replies []string
		want    value.Value
	}{
		"a version of a parameter": {resource.Lookup{Kind: resource.LookupParameter, Name: "/a:2"},
			[]string{"/a:2", `{"Parameters":[{"Name":"/a","Selector":":2","Version":2,"Value":"two"}]}`}, value.Of("two")},
		"no such parameter": {resource.Lookup{Kind: resource.LookupParameter, Name: "/a"},
			[]string{"/a", `{"InvalidParameters":["/a"]}`}, value.Value{}},
		"zones with a default subnet": {resource.Lookup{Kind: resource.LookupZones},
			[]string{"zone-type", zones, "default-for-az", `<R><subnetSet><item><availabilityZone>b</availabilityZone></item></subnetSet></R>`},
			value.Of([]string{"b"})},
		"all zones, sorted": {resource.Lookup{Kind: resource.LookupZones, Region: "us-west-2"},
			[]string{"zone-type", zones, "default-for-az", `<R><subnetSet/></R>`}, value.Of([]string{"a", "b"})},
		"an export on the second page": {resource.Lookup{Kind: resource.LookupExport, Name: "vpc"}, []string{
			"NextToken=2", result("ListExports", `<Exports><member><Name>vpc</Name><Value>vpc-1</Value></member></Exports>`),
			"ListExports", result("ListExports", `<Exports/><NextToken>2</NextToken>`)}, value.Of("vpc-1")},
		"an output": {resource.Lookup{Kind: resource.LookupOutput, Name: "net", Output: "Vpc"}, []string{"StackName=net", result("DescribeStacks",
			`<Stacks><member><Outputs><member><OutputKey>Vpc</OutputKey><OutputValue>vpc-2</OutputValue></member></Outputs></member></Stacks>`)},
			value.Of("vpc-2")},
		"no such stack": {resource.Lookup{Kind: resource.LookupOutput, Name: "net", Output: "Vpc"},
			[]string{"StackName=net", `<ErrorResponse><Error><Code>ValidationError</Code></Error></ErrorResponse>`}, value.Value{}},
		"a file": {resource.Lookup{Kind: resource.LookupObject, Name: "s3://b/a b.yaml"}, []string{"/b/a b.yaml", "A: 1"}, value.Of("A: 1")},
		"no such file": {resource.Lookup{Kind: resource.LookupObject, Name: "s3://b/k"},
			[]string{"/b/k", `<Error><Code>NoSuchKey</Code></Error>`}, value.Value{}},
	} {
		t.Run(name, func(t *testing.T) {
			got, err := serve(t, tt.replies...).Answer(t.Context(), []resource.Lookup{tt.ask})
			if a, ok := got[tt.ask]; err != nil || !ok || !value.Equal(a.Value, tt.want) {
				t.Errorf("got %v, %v; want %v", got, err, tt.want)
			}
		})
	}
}

func TestTheLatestVersionIsNotTakenForAPinnedOne(t *testing.T) {
	r := serve(t, "/a", `{"Parameters":[{"Name":"/a","Version":3,"Value":"new"},{"Name":"/a","Selector":":1","Version":1,"Value":"old"}]}`)
	latest, pinned := resource.Lookup{Kind: resource.LookupParameter, Name: "/a"}, resource.Lookup{Kind: resource.LookupParameter, Name: "/a:1"}
	got, err := r.Answer(t.Context(), []resource.Lookup{latest, pinned})
	if err != nil || got[latest].Value.Reveal() != "new" || got[pinned].Value.Reveal() != "old" {
		t.Errorf("got %v, %v", got, err)
	}
}

func TestASecureStringIsNoPlainParameter(t *testing.T) {
	r := serve(t, "/a", `{"Parameters":[{"Name":"/a","Type":"SecureString","Value":"x"}]}`)
	if _, err := r.Answer(t.Context(), []resource.Lookup{{Kind: resource.LookupParameter, Name: "/a"}}); err == nil ||
		!strings.Contains(err.Error(), "ssm-secure") {
		t.Errorf("got %v", err)
	}
}

func TestADeniedLookupIsNotAbsent(t *testing.T) {
	sim := providertest.Sim(t)
	sim.Sim.AddFault(awssim.Fault{Operation: "ListExports", Kind: awssim.Denied})
	_, err := lookup.New(sim.Session, session.Config{}).Answer(t.Context(), []resource.Lookup{{Kind: resource.LookupExport, Name: "vpc"}})
	if !resource.Is(err, resource.AccessDenied) {
		t.Errorf("got %v", err)
	}
}

func TestSecrets(t *testing.T) {
	const arn = "arn:aws:secretsmanager:eu-west-1:111122223333:secret:db-AbCdEf"
	r := serve(t, `"VersionStage":"AWSPREVIOUS"`, `{"SecretString":"before"}`, `"VersionId":"v1"`, `{"SecretString":"first"}`,
		`"`+arn+`"`, `{"SecretString":"{\"password\":\"hunter2\"}"}`, `"WithDecryption":true`, `{"Parameter":{"Value":"decrypted"}}`)
	for ref, want := range map[string]string{
		"{{resolve:secretsmanager:" + arn + ":SecretString:password::}}": "hunter2",
		"{{resolve:secretsmanager:db:SecretString::AWSPREVIOUS}}":        "before",
		"{{resolve:secretsmanager:db::::v1}}":                            "first",
		"{{resolve:ssm-secure:/db:2}}":                                   "decrypted",
	} {
		if got, err := r.Secrets(t.Context(), []string{ref}); err != nil || got[ref] != want {
			t.Errorf("%s: got %v, %v", ref, got, err)
		}
	}
	_, err := r.Secrets(t.Context(), []string{"{{resolve:secretsmanager:" + arn + ":SecretString:user}}"})
	if err == nil || strings.Contains(err.Error(), "hunter2") {
		t.Errorf("a missing key: %v", err)
	}
}

func TestDescribeTypeGivesASchema(t *testing.T) {
	schema, err := lookup.New(providertest.Sim(t).Session, session.Config{}).Type(t.Context(), "AWS::KMS::Key")
	if err != nil {
		t.Fatal(err)
	}
	if facts, err := registry.Parse(schema); err != nil || facts.Name != "AWS::KMS::Key" || !facts.Managed() {
		t.Errorf("got %v, %v", facts, err)
	}
}

// S32: a denial repeats the name that was asked for.
func TestErrorsHideASecretName(t *testing.T) {
	for _, q := range []resource.Lookup{{Kind: resource.LookupParameter, Name: "/hunter2"}, {Kind: resource.LookupObject, Name: "s3://b/hunter2"}} {
		r := serve(t, "hunter2", `<Error><Code>AccessDenied</Code><Message>not on hunter2</Message></Error>`)
		if _, err := r.Answer(t.Context(), []resource.Lookup{q.Hidden()}); err == nil || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%s: %v", q.Kind, err)
		}
	}
}
