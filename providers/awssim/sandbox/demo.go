package sandbox

import (
	_ "embed"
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

// firstAddition begins the resources that the next release adds to the checkout.
const firstAddition = "  CheckoutApi:"

// undoEdits undoes the other edits of the next release.
var undoEdits = strings.NewReplacer(
	"Baskets", "Carts",
	"MemorySize: 512", "MemorySize: 128",
	"Timeout: 10", "Timeout: 3",
)

// checkoutAPI is the name of the API that the next release creates.
const checkoutAPI = "checkout"

// A Deployer deploys a template file. Unless killWhen is nil, it kills the deploy once killWhen reports true.
type Deployer func(file string, killWhen func() bool) error

// StageDemo leaves a deployed stack, a killed preview and the template of the next release in an empty cloud and in
// dir. Two creates of that release get no response until EndHang. It returns what happened, step by step.
func StageDemo(cloud *awssim.Server, dir string, deploy Deployer) (story []string, err error) {
	d := demo{cloud: cloud, dir: dir, deployer: deploy}
	for _, step := range []struct {
		do   func() error
		tell string
	}{
		{d.deployFirstRelease, "deployed checkout.yaml to the simulated cloud"},
		{d.killPreview, "the first deploy of preview.yaml sent CreateApi, and was killed"},
		{d.prepareNextRelease, "checkout.yaml was edited: it renames a table, changes a function, and adds an API"},
	} {
		err := step.do()
		if err != nil {
			return story, err
		}
		story = append(story, step.tell)
	}
	return story, nil
}

// hangingCreates counts the creates of the next release that the cloud has executed.
func hangingCreates(cloud *awssim.Server) int {
	state := cloud.State()
	count := len(state.LogGroups)
	if slices.ContainsFunc(state.Apis, func(a *awssim.Api) bool { return a.Name == checkoutAPI }) {
		count++
	}
	return count
}

// EndHang lets the cloud respond to all creates again. The user may have left one of the two out of the killed deploy.
func EndHang(cloud *awssim.Server) {
	cloud.ClearFaults()
	denyOneRead(cloud)
}

// denyOneRead gives the review a blocked property.
func denyOneRead(cloud *awssim.Server) {
	cloud.AddFault(awssim.Fault{Operation: "GetFunctionRecursionConfig", Kind: awssim.Denied, Times: -1})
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

// hang withholds the response to the next request of an operation. target may be "".
func (d demo) hang(operation, target string) {
	d.cloud.AddFault(awssim.Fault{Operation: operation, Target: target, Kind: awssim.AnsweredLate, Delay: time.Hour})
}

func (d demo) deployFirstRelease() error {
	first, _, _ := strings.Cut(checkoutTemplate, firstAddition)
	return d.deploy("checkout.yaml", undoEdits.Replace(first), nil)
}

func (d demo) killPreview() error {
	d.hang("CreateApi", "")
	return d.deploy("preview.yaml", previewTemplate, func() bool { return len(d.cloud.State().Apis) > 0 })
}

func (d demo) prepareNextRelease() error {
	denyOneRead(d.cloud)
	d.hang("CreateApi", checkoutAPI)
	d.hang("CreateLogGroup", "")
	return d.write("checkout.yaml", checkoutTemplate)
}
