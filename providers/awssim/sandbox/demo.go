package sandbox

import (
	"cmp"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"reclaim/providers/awssim"
)

var (
	//go:embed demo/checkout.yaml
	checkoutTemplate string
	//go:embed demo/preview.yaml
	previewTemplate string
)

// secondRelease begins the resources that the killed deploy adds to checkoutTemplate.
const secondRelease = "  CheckoutApi:"

// firstRelease undoes the edits that the killed deploy makes before it creates those resources.
var firstRelease = strings.NewReplacer(
	"python3.13", "python3.12",
	"VisibilityTimeout: 120", "VisibilityTimeout: 60",
)

// nextRelease has the edits that the user reviews after the recovery.
var nextRelease = strings.NewReplacer(
	"AttributeName: session", "AttributeName: customer",
	"MemorySize: 128", "MemorySize: 512",
	"Timeout: 3", "Timeout: 10",
)

// A Deployer deploys a template file. Unless killWhen is nil, it kills the deploy once killWhen reports true.
type Deployer func(file string, killWhen func() bool) error

// StageDemo leaves a killed release, a killed preview and the template of the next release in an empty cloud and in
// dir. It returns what happened, step by step.
func StageDemo(cloud *awssim.Server, dir string, deploy Deployer) (story []string, err error) {
	d := demo{cloud: cloud, dir: dir, deployer: deploy}
	for _, step := range []struct {
		do   func() error
		tell string
	}{
		{d.deployFirstRelease, "deployed checkout.yaml to the simulated cloud"},
		{d.killPreview, "the first deploy of preview.yaml created a topic, sent CreateApi, and was killed"},
		{d.killSecondRelease, "the next deploy of checkout.yaml made two edits, sent CreateApi and CreateLogGroup, and was killed with SIGKILL"},
		{d.meddle, "someone copied the new API with its tags, and a load test changed the new log group"},
		{d.raiseQueueTimeout, "an operator raised the queue's visibility timeout"},
		{d.prepareNextRelease, "checkout.yaml was edited for the next release"},
	} {
		err := step.do()
		if err != nil {
			return story, err
		}
		story = append(story, step.tell)
	}
	return story, nil
}

type demo struct {
	cloud    *awssim.Server
	dir      string
	deployer Deployer
}

func (d demo) write(file, template string) error {
	return os.WriteFile(filepath.Join(d.dir, file), []byte(template), 0o644)
}

func (d demo) deploy(file, template string, killWhen func() bool) error {
	err := d.write(file, template)
	if err != nil {
		return err
	}
	err = d.deployer(file, killWhen)
	if err != nil {
		return fmt.Errorf("deploy %s: %w", file, err)
	}
	return nil
}

func (d demo) deployFirstRelease() error {
	first, _, _ := strings.Cut(checkoutTemplate, secondRelease)
	return d.deploy("checkout.yaml", firstRelease.Replace(first), nil)
}

func (d demo) killPreview() error {
	d.cloud.AddFault(awssim.Fault{Operation: "CreateApi", Kind: awssim.AnsweredLate, Delay: time.Hour})
	return d.deploy("preview.yaml", previewTemplate, func() bool { return len(d.cloud.State().Apis) > 0 })
}

func (d demo) killSecondRelease() error {
	for _, operation := range []string{"CreateApi", "CreateLogGroup"} {
		d.cloud.AddFault(awssim.Fault{Operation: operation, Kind: awssim.AnsweredLate, Delay: time.Hour})
	}
	bothCreated := func() bool { return d.checkoutAPI() != nil && len(d.cloud.State().LogGroups) > 0 }
	return d.deploy("checkout.yaml", checkoutTemplate, bothCreated)
}

// checkoutAPI returns the API that the killed deploy creates, or nil.
func (d demo) checkoutAPI() *awssim.Api {
	apis := d.cloud.State().Apis
	if i := slices.IndexFunc(apis, func(a *awssim.Api) bool { return a.Name == "checkout" }); i >= 0 {
		return apis[i]
	}
	return nil
}

func (d demo) meddle() error {
	return cmp.Or(
		d.cloud.Do(awssim.Action{
			Op:     "CreateApi",
			Params: map[string]any{"name": "checkout", "protocolType": "HTTP"},
			Tags:   d.checkoutAPI().Tags,
		}),
		d.cloud.Do(awssim.Action{
			Op:     "PutRetentionPolicy",
			Params: map[string]any{"logGroupName": d.cloud.State().LogGroups[0].Name, "retentionInDays": 1},
		}),
	)
}

// raiseQueueTimeout gives the review an outside change to keep or undo.
func (d demo) raiseQueueTimeout() error {
	resources := d.cloud.State().Resources
	queue := slices.IndexFunc(resources, func(r *awssim.Resource) bool { return r.Type == "AWS::SQS::Queue" })
	if queue < 0 {
		return errors.New("the first release has created no queue")
	}
	return d.cloud.Do(awssim.Action{
		Op:     "SetQueueAttributes",
		Params: map[string]any{"QueueUrl": resources[queue].ID, "Attributes": map[string]any{"VisibilityTimeout": "300"}},
	})
}

// prepareNextRelease edits the template, and denies one read so that the review has a blocked property.
func (d demo) prepareNextRelease() error {
	d.cloud.AddFault(awssim.Fault{Operation: "GetFunctionRecursionConfig", Kind: awssim.Denied, Times: -1})
	return d.write("checkout.yaml", nextRelease.Replace(checkoutTemplate))
}
