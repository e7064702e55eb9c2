package scenarios

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/plan"
)

// A plan's sentences are only for people. These tests save a plan, remove every explanation from it, and deploy it.

// planWithoutWords saves the plan of a template for the stack web, and returns the path of a copy without explanations.
func (w world) planWithoutWords(exit int, template string) string {
	w.Helper()
	path := filepath.Join(w.Dir, "web.plan")
	args := strings.Fields("plan --stack web --move none --out " + path)
	w.runCommand(w.Cloud, exit, append(args, w.WriteFile("web.yaml", template)))

	text, err := os.ReadFile(path)
	w.Must(err)
	p, err := plan.Decode(text)
	w.Must(err)
	p.Notes = nil
	p.NoteCodes = nil
	for i := range p.Items {
		it := &p.Items[i]
		it.Explain()
		for j := range it.Fields {
			it.Fields[j].Reason = ""
			it.Fields[j].Code = ""
		}
	}
	p.Fingerprint, err = plan.Fingerprint(p)
	w.Must(err)
	text, err = plan.Encode(p)
	w.Must(err)
	return w.WriteFile("web.plan", string(text))
}

func TestTheApprovalOfAnOutdatedDeploymentNeedsNoExplanation(t *testing.T) {
	forEachRoutedAPI(t, func(w world, api routedAPI) {
		const command = "deploy --stack web --move none "
		good := strings.Replace(withCheckout(api(1, "Cart", "Order")), "[Cart, Order]", "[]", 1)
		w.command(deploy.ExitDone, command, good)
		w.command(deploy.ExitBlocked, command+"--allow-delete Order,OrderPath,Checkout,Role"+keepsRevisions, api(2, "Cart"))

		w.command(deploy.ExitDone, "deploy --allow-delete Release1,Release2 "+w.planWithoutWords(deploy.ExitDone, good), "")
		w.wantText(w.servedRoutes(), w.Cloud.State().Functions[0].Name)
	})
}

func TestLettingGoOfAFullBucketNeedsNoExplanation(t *testing.T) {
	const (
		topic  = "Resources:\n  Alerts: {Type: AWS::SNS::Topic}\n"
		bucket = `  Files: {Type: AWS::S3::Bucket, Properties: {BucketName: web-files}}
  Index: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: index.html}}
`
	)
	inWorld(t, func(w world) {
		w.command(deploy.ExitDone, deployWeb, topic+strings.Replace(bucket, "Bucket, ", "Bucket, DependsOn: Index, ", 1))
		w.outside("PutObject", members{"Bucket": "web-files", "Key": "index.html", "Body": "hello"})

		w.command(deploy.ExitDone, "deploy --decide Files=let-go "+w.planWithoutWords(deploy.ExitBlocked, topic), "")
		w.wantSent("DeleteBucket", 0)
		w.wantSent("DeleteParameter", 0)
	})
}
