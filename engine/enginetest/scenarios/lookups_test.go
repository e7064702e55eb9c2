package scenarios

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/library"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/input/assembly"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// lookupApp imitates aws-cdk-lib, against which package cdkhandlers checks the same rules. The app defines these stacks:
//
//   - Shared creates what is looked up, and mentions the hosted zone's domain.
//   - Borrower is given the value after the lookup.
//   - Reader makes the lookup, but shows nothing of the value.
//   - Branch depends on the value without containing it.
const lookupApp = `
value=$dummy mode=off missing=$lookup
case $CDK_CONTEXT_JSON in
*providerError*)
  text=${CDK_CONTEXT_JSON#*providerError\":\"}
  mark='{"type": "aws:cdk:error", "data": "'${text%%\"*}'"}' ;;
*'"wanted":'*) value=real mode=on missing= ;;
esac
stack() {
  echo '{"Resources": {'"$3"'}}' >"$CDK_OUTDIR/$1.json"
  stacks=$stacks${stacks:+,}'"'$1'": {"type": "aws:cloudformation:stack", "environment": "aws://'$2'/eu-west-1",
    "properties": {"templateFile": "'$1'.json"}, "metadata": {"/'$1'": ['$4']}}'
}
setting() { echo '"Setting": {"Type": "AWS::SSM::Parameter", "Properties": {"Type": "String", "Name": "'$1'", "Value": "'$2'"}}'; }
stack Shared 123456789012 "$(setting Shared example.org)${resources:+,}$resources"
stack Borrower 123456789012 "$(setting Borrower $value)"
stack Reader $account '"News": {"Type": "AWS::SNS::Topic"}' "$mark"
stack Branch 123456789012 "$(setting Branch $mode)"
echo '{"missing": ['"$missing"'], "artifacts": {'"$stacks"'}}' >"$CDK_OUTDIR/manifest.json"
`

type lookupKind struct {
	provider, props string
	dummy           string     // as a template shows it
	resources       string     // what Shared creates for the lookup, besides its parameter
	operation       string     // the lookup's first call
	ifAbsent        words.Code // "" if the lookup always finds something
}

var lookupKinds = []lookupKind{
	{
		provider: assembly.VPCProvider, props: `"filter": {"tag:Name": "main"}, "returnAsymmetricSubnets": true`,
		dummy: "vpc-12345", operation: "DescribeVpcs", ifAbsent: words.AssemblyMissing,
		resources: `"Vpc": {"Type": "AWS::EC2::VPC",
			"Properties": {"CidrBlock": "10.0.0.0/16", "Tags": [{"Key": "Name", "Value": "main"}]}}`,
	}, {
		provider: assembly.HostedZoneProvider,
		props:    `"domainName": "example.org", "dummyValue": {"Id": "DUMMY", "Name": "example.org"}`,
		dummy:    "DUMMY", operation: "ListHostedZonesByName", ifAbsent: words.AssemblyMissing,
		resources: `"Zone": {"Type": "AWS::Route53::HostedZone", "Properties": {"Name": "example.org"}}`,
	}, {
		provider: assembly.KeyProvider, props: `"aliasName": "alias/shop"`,
		dummy: "1234abcd-12ab-34cd-56ef-1234567890ab", operation: "ListAliases", ifAbsent: words.AssemblyMissing,
		resources: `"Key": {"Type": "AWS::KMS::Key"},
			"Alias": {"Type": "AWS::KMS::Alias", "Properties": {"AliasName": "alias/shop", "TargetKeyId": {"Ref": "Key"}}}`,
	}, {
		provider: assembly.ParameterProvider, props: `"parameterName": "Shared"`,
		dummy: "dummy-value-for-Shared", operation: "GetParameters", ifAbsent: words.AppLookupEmpty,
	}, {
		provider: assembly.ImageProvider, props: `"filters": {"name": ["web"]}`,
		dummy: "ami-1234", operation: "DescribeImages", ifAbsent: words.AppLookupEmpty,
	}, {
		provider: assembly.ZonesProvider, props: `"region": "eu-west-1"`,
		dummy: "dummy1c", operation: "DescribeAvailabilityZones",
	},
}

// S52
func TestAStackStopsOrEndsAsIfItsLookupHadSucceeded(t *testing.T) {
	testtool.Long(t)
	for _, kind := range lookupKinds {
		troubles := map[string]func(*lookupWorld){"denied": (*lookupWorld).playDenied, "foreign": (*lookupWorld).playForeign}
		if kind.ifAbsent != "" {
			troubles["absent"] = (*lookupWorld).playAbsent
		}
		t.Run(kind.provider, func(t *testing.T) {
			inWorld(t, func(first world) {
				undisturbed := newLookupWorld(first, kind)
				undisturbed.deployShared()
				undisturbed.deploy(deploy.ExitDone)
				for name, play := range troubles {
					t.Log(name)
					w := newLookupWorld(world{library.New(first.T)}, kind)
					play(w)
					w.want("the settings", w.settings(), fmt.Sprint(undisturbed.settings()))
				}
			})
		})
	}
}

func (w *lookupWorld) playAbsent() {
	w.wantRefused(w.kind.ifAbsent, "first by name: Shared\n", "Borrower", "Reader", "Branch")
	w.wantRefused(w.kind.ifAbsent, "define that stack before Reader", "Branch")
	saved := filepath.Join(w.Dir, "shared.plan")
	w.wantSays(w.reclaim(deploy.ExitDone, "plan", w.Dir, "Shared", "--out", saved), words.AssemblyBesideMissing)
	w.reclaim(deploy.ExitDone, "deploy", saved, "--yes", lookupScope)
	w.deploy(deploy.ExitDone)
}

func (w *lookupWorld) playDenied() {
	w.deployShared()
	w.Cloud.AddFault(awssim.Fault{Operation: w.kind.operation, Kind: awssim.Denied, Times: -1})
	w.wantRefused(words.AppLookup, w.kind.operation, "Shared", "Borrower", "Reader", "Branch")
	w.Cloud.ClearFaults()
	w.deploy(deploy.ExitDone)
}

func (w *lookupWorld) playForeign() {
	w.writeApp("210987654321")
	w.wantRefused(words.AssemblyMissing, words.HintLookUpInAccount("210987654321", "123456789012"), "Borrower", "Reader")
	w.deploy(deploy.ExitDone, "Shared")
	w.wantSays(w.reclaim(deploy.ExitDone, "plan", w.Dir, "Branch"), words.AssemblyBesideMissing) // a limit of S52
	w.WriteFile("cdk.context.json", `{"wanted": "from cdk synth"}`)
	w.deploy(deploy.ExitDone, "Borrower", "Branch")
	w.wantText(w.reclaim(deploy.ExitError, "destroy", w.Dir), words.HintNameOtherStacks)
}

const lookupScope = "--scope=123456789012/eu-west-1"

// lookupWorld is a world with lookupApp.
type lookupWorld struct {
	world
	kind lookupKind
}

func newLookupWorld(base world, kind lookupKind) *lookupWorld {
	w := &lookupWorld{world: base, kind: kind}
	w.WriteFile("cdk.json", `{"app": "sh app.sh"}`)
	w.writeApp("123456789012")
	return w
}

// writeApp puts Reader and its lookup in an account.
func (w *lookupWorld) writeApp(account string) {
	lookup := fmt.Sprintf(`{"key": "wanted", "provider": %q, "props": {"account": %q, %s}}`, w.kind.provider, account, w.kind.props)
	variables := fmt.Sprintf("account=%s dummy=%s lookup='%s' resources='%s'", account, w.kind.dummy, lookup, w.kind.resources)
	w.WriteFile("app.sh", variables+lookupApp)
}

func (w *lookupWorld) reclaim(exit int, args ...string) string {
	w.Helper()
	return w.runCommand(w, exit, append(args, "--store", filepath.Join(w.Dir, "store")))
}

func (w *lookupWorld) deploy(exit int, args ...string) string {
	w.Helper()
	return w.reclaim(exit, slices.Concat([]string{"deploy", w.Dir, "--yes", lookupScope}, args)...)
}

// deployShared deploys the first stack without a lookup.
func (w *lookupWorld) deployShared() {
	w.deploy(deploy.ExitDone, "Shared", "--context", "wanted=unused")
}

// wantRefused checks that the deploy of each stack stops with a message and a hint, and changes nothing.
func (w *lookupWorld) wantRefused(code words.Code, hint string, stacks ...string) {
	w.Helper()
	before := len(w.Cloud.Log())
	for _, stack := range stacks {
		out := w.deploy(deploy.ExitError, stack)
		w.wantSays(out, code)
		w.wantText(out, hint)
		w.want("an error annotation", testtool.Says(out, words.AssemblyError.With()), "false")
	}
	w.want("changing calls", w.sentSince(before), "[]")
	_, err := os.Stat(filepath.Join(w.Dir, "cdk.context.json"))
	w.want("nothing was saved", os.IsNotExist(err), "true")
}

// settings returns the values of the cloud's parameters, by name.
func (w *lookupWorld) settings() members {
	values := members{}
	for _, parameter := range w.objects("AWS::SSM::Parameter") {
		values[parameter.ID] = parameter.Model["Value"]
	}
	return values
}

// RoundTrip hides the simulated cloud's machine images until Shared is deployed.
func (w *lookupWorld) RoundTrip(request *http.Request) (*http.Response, error) {
	if request.Body == nil {
		return w.Cloud.RoundTrip(request)
	}
	body, err := io.ReadAll(request.Body)
	if err != nil {
		return nil, err
	}
	if strings.Contains(string(body), "Action=DescribeImages") && w.settings()["Shared"] == nil {
		response := httptest.NewRecorder()
		fmt.Fprint(response, "<R><imagesSet/></R>")
		return response.Result(), nil
	}
	request.Body = io.NopCloser(strings.NewReader(string(body)))
	return w.Cloud.RoundTrip(request)
}
