package main

import (
	"bufio"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"reclaim/engine/input/template"
	"reclaim/engine/support/lists"
	"reclaim/providers"
	"reclaim/providers/aws/session"
)

// realCloud names the account that the caller's own AWS settings lead to.
const realCloud = "aws"

var scopeShape = regexp.MustCompile(`^([0-9]{12})/([a-z0-9-]+)$`)

// publicAPI matches the resource types and the SAM events that create an API Gateway endpoint.
var publicAPI = regexp.MustCompile(`\b(ApiGateway::RestApi|ApiGatewayV2::Api|(Serverless::|Type: )(Http)?Api)\b`)

// cheapStacks returns the paths in dir that a run on AWS tests by default, starting with the questions. None of
// their resources has a fixed name, and with cheapParameters only two alarms are billed by the hour.
func cheapStacks(dir string) []string {
	names := lists.Map(questions, func(q question) string { return filepath.Join(questionsDir, q.template) })
	names = append(names,
		"native/uploads.yaml", "sam/notes.yaml", "typical/invoice-run.yaml", "typical/network.yaml",
		"typical/parcel-events.json", "typical/weather-api.json", "typical/web-api.yaml", "unproven",
	)
	return lists.Map(names, func(name string) string { return filepath.Join(dir, name) })
}

// cheapParameters has the arguments that a template gets on AWS, by its file name. The network's default would create
// a NAT gateway.
var cheapParameters = map[string][]string{"network.yaml": {"--parameters", "WithNat=no"}}

// account is a cloud that is somebody's, and that others use at the same time.
type account struct {
	id, region string
	prefix     string // of the stacks' names; no earlier run had it
	endpoint   string // that the caller's settings specify instead of AWS's own, or ""
}

// openAccount reads the caller's AWS settings. It sends nothing.
func openAccount(ctx context.Context, scope string) (*account, error) {
	m := scopeShape.FindStringSubmatch(scope)
	if m == nil {
		return nil, errors.New("CLOUD=aws needs SCOPE=ACCOUNT/REGION, such as SCOPE=123456789012/eu-west-1. Nothing was sent")
	}
	a := &account{id: m[1], region: m[2], prefix: "try-" + strings.ToLower(rand.Text()[:6])}
	settings, err := session.Open(ctx, session.Config{Region: a.region})
	if err != nil {
		return nil, err
	}
	if endpoint := settings.Endpoint("STS"); endpoint != nil {
		a.endpoint = *endpoint
	}
	return a, nil
}

// anyTaggedType makes providers.Open read the AWS configuration, and selects the tagging API as the inventory.
const anyTaggedType = "AWS::SQS::Queue"

// verify returns an error unless the credentials belong to the account that the user agreed to. It must precede the
// first plan, because planning a SAM template creates a change set.
func (a *account) verify(ctx context.Context) error {
	cloud, err := providers.Open(ctx, providers.Config{Region: a.region}, []string{anyTaggedType})
	if err != nil {
		return err
	}
	scope, err := cloud.Verify(ctx)
	if err != nil {
		return err
	}
	if scope.Account != a.id {
		return fmt.Errorf("SCOPE is %s/%s, but calls go to %s/%s. Nothing was changed",
			a.id, a.region, scope.Account, scope.Region)
	}
	return nil
}

func (a *account) open(_ string, n int) (*place, error) {
	return &place{
		account: a.id,
		region:  a.region,
		stack:   fmt.Sprintf("%s-%d", a.prefix, n+1),
	}, nil
}

// left finds nothing, since an account cannot list all that it has. Each life asks for its own stack.
func (*account) left() (map[*place][]string, error) { return nil, nil }

// ask says what the templates create, and goes on only if the user types the scope. It sends nothing.
func (a *account) ask(files []string, in io.Reader, out io.Writer) error {
	scope := a.id + "/" + a.region
	if a.endpoint == "" {
		fmt.Fprintf(out, "This creates, updates and deletes these in %s on AWS, which may charge for them:\n", scope)
	} else {
		fmt.Fprintf(out, "This creates, updates and deletes these in %s, through the endpoint %s:\n", scope, a.endpoint)
	}
	withAPI := 0
	for i, file := range files {
		if isAssembly(file) {
			return fmt.Errorf("%s is a CDK assembly, whose stacks cannot get names of their own. Nothing was sent", file)
		}
		t, err := template.ParseFile(file)
		if t == nil {
			return err
		}
		text, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		if publicAPI.Match(text) {
			withAPI++
		}
		name := filepath.Base(file)
		fmt.Fprintf(out, "  stack %s-%d from %s:\n    %s\n", a.prefix, i+1, name, strings.Join(t.Types(), ", "))
		if q := questionOf(file); q != nil {
			fmt.Fprintf(out, "    It asks: %s\n", q.text)
		}
		if args := cheapParameters[name]; args != nil {
			fmt.Fprintf(out, "    %s leaves out what is billed by the hour.\n", strings.Join(args, " "))
		}
	}
	if withAPI > 0 {
		fmt.Fprintf(out, "%d of the stacks have a public API, which anyone can call while they exist.\n", withAPI)
	}
	fmt.Fprintln(out, "Each stack that asks nothing and can be exported also becomes a CloudFormation stack of that name for a while.")
	fmt.Fprintf(out, "The functions' log groups stay, and so do the buckets %s.\n", strings.Join(a.buckets(), " and "))
	fmt.Fprintln(out, "Use an empty account, because the traces of this run can show the account's other resources.")
	fmt.Fprintln(out, "Ctrl-C stops the run and removes the stacks.")
	fmt.Fprintf(out, "Type %s to continue on %s: ", scope, cmp.Or(a.endpoint, "AWS"))
	typed, _ := bufio.NewReader(in).ReadString('\n') // no answer is not the scope either
	if strings.TrimSpace(typed) != scope {
		return errors.New("that is not the scope. Nothing was sent")
	}
	return nil
}
