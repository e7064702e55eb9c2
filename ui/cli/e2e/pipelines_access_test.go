package e2e

import (
	"encoding/xml"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/pipeline"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

// These stories are about what a pull request's job, and anyone who can download an artifact, must not get.

// denyDeployRole runs the jobs with the deploy role on other branches, as an edited pipeline could.
func (p *teamProject) denyDeployRole() {
	p.setUp()
	p.job(0, "plan", trigger{})
	for _, on := range []trigger{{request: "7"}, {branch: "feature"}} {
		if log := p.job(1, "deploy", on); !strings.Contains(log, "AssumeRoleWithWebIdentity") {
			p.t.Errorf("on %+v, the job did not fail to sign in:\n%s", on, log)
		}
	}
	p.hasTables(0)

	want := map[string]string{"github": "Run this workflow on the branch main", "gitlab": "AssumeRoleWithWebIdentity"}[p.system]
	if log := p.job(1, "maintain", trigger{branch: "feature", inputs: inputs{"action": "destroy", "stack": "Data"}}); !strings.Contains(log, want) {
		p.t.Errorf("the log lacks %q:\n%s", want, log)
	}
}

// commitDatabase commits the secret of a database with its attachment, and a parameter that copies another one.
func (p *teamProject) commitDatabase(description, database, reference string) {
	p.commitResources(fmt.Sprintf(`"Login": {"Type": "AWS::SecretsManager::Secret", "Properties": {"Name": "login", "Description": %q,
			"KmsKeyId": "alias/shop", "Tags": [{"Key": "team", "Value": "shop"}], "ReplicaRegions": [{"Region": "us-east-1"}],
			"GenerateSecretString": {"SecretStringTemplate": "{}", "GenerateStringKey": "password"}}},
		"Link": {"Type": "AWS::SecretsManager::SecretTargetAttachment", "Properties": {"SecretId": {"Ref": "Login"},
			"TargetId": %q, "TargetType": "AWS::RDS::DBInstance"}},
		"Copy": {"Type": "AWS::SSM::Parameter", "Properties": {"Type": "String", "Value": "{{resolve:ssm:%s}}"}}`,
		description, database, reference))
}

func (p *teamProject) addParameters() {
	for name, kind := range map[string]string{"/shop/old": "String", "/shop/new": "String", "/payroll": "SecureString"} {
		p.byHand("PutParameter", map[string]any{"Name": name, "Type": kind, "Value": "value of " + name})
	}
}

// mergeThriceAndRollBack starts from an empty store. afterPlan is called between the two jobs of each merge.
func (p *teamProject) mergeThriceAndRollBack(afterPlan func()) {
	for _, release := range [][3]string{{"one", "blue", "/shop/old"}, {"two", "blue", "/shop/new"}, {"three", "green", "/shop/new"}} {
		p.commitDatabase(release[0], release[1], release[2])
		p.job(0, "plan", trigger{request: "7"})
		p.job(0, "plan", trigger{})
		afterPlan()
		p.job(0, "deploy", trigger{})
		p.hasDatabase(release[0], release[1])
	}
	p.maintain(0, inputs{"action": "roll-back-release", "run": p.lastRun("Data")})
	p.hasDatabase("two", "blue")
	p.laptop.exits(0, "state", "check")
}

func (p *teamProject) planWithLeastAccess() {
	p.addParameters()
	for _, reference := range []string{"/shop/old", "/shop/new"} { // The plan role may read only the parameters that init has seen.
		p.commitDatabase("one", "blue", reference)
		p.setUp()
	}
	if p.generated.Warnings.Has(words.PlannerReadsSecrets) {
		p.t.Errorf("init warns: %v", p.generated.Warnings)
	}
	p.mergeThriceAndRollBack(p.hasOnlyEncryptedArtifact)

	secret := p.only(secretType)
	tags := strings.Replace(string(p.encode(secret.Model["Tags"])), `"shop"`, `"edited"`, 1)
	p.byHand("UpdateResource", map[string]any{"TypeName": secretType, "Identifier": secret.ID, "PatchDocument": `[
		{"op": "replace", "path": "/Description", "value": "edited"}, {"op": "replace", "path": "/KmsKeyId", "value": "alias/other"},
		{"op": "replace", "path": "/Tags", "value": ` + tags + `}, {"op": "replace", "path": "/ReplicaRegions/0/Region", "value": "us-west-2"}]`})
	p.until("the secret is edited", func() bool { return p.only(secretType).Model["Description"] == "edited" })
	planner := p.asPlanner()
	before := len(p.sim.Log())
	drift := planner.run("drift", "Data").stdout
	for _, property := range []string{"Description", "KmsKeyId", "Tags", "ReplicaRegions"} {
		if !strings.Contains(drift, property) {
			p.t.Errorf("drift does not report %s:\n%s", property, drift)
		}
	}
	p.job(0, "plan", trigger{request: "7"})
	p.offersNoFingerprint(planner)
	planner.exits(6, "state", "forget", "Data", "Copy", "--allow-forget", "Copy", "--why", "test")
	if r := planner.exits(6, slices.Concat([]string{"deploy", "Data"}, consent)...); !strings.Contains(r.stderr, "s3:PutObject") {
		p.t.Errorf("the deploy does not name the missing permission:\n%s", r.stderr)
	}
	for _, request := range p.sim.LogAfter(before) {
		if request.Operation == "PutObject" && request.Status == http.StatusOK {
			p.t.Errorf("the plan role has written %s", request.Target)
		}
	}
	p.plannerReadsNoSecret()
}

const (
	secretType     = "AWS::SecretsManager::Secret"
	attachmentType = "AWS::SecretsManager::SecretTargetAttachment"
)

func (p *teamProject) only(typ string) *awssim.Resource {
	p.t.Helper()
	found := slices.DeleteFunc(p.sim.State().Resources, func(r *awssim.Resource) bool { return r.Type != typ })
	if len(found) != 1 {
		p.t.Fatalf("the account has %d of %s", len(found), typ)
	}
	return found[0]
}

func (p *teamProject) hasDatabase(description, database string) {
	p.t.Helper()
	secret, attachment := p.only(secretType).Model, p.only(attachmentType).Model
	if secret["Description"] != description || attachment["TargetId"] != database {
		p.t.Fatalf("the secret %q is attached to %v, want %q and %s", secret["Description"], attachment["TargetId"], description, database)
	}
}

func (p *teamProject) hasOnlyEncryptedArtifact() {
	files, err := filepath.Glob(filepath.Join(p.ci.artifact(), "*"))
	must(p.t, err)
	if len(files) != 1 || !strings.HasPrefix(p.read(files[0]), "reclaim encrypted file") {
		p.t.Errorf("the job has uploaded %q", files)
	}
}

// requestSubjects has the subject of a pull request's token, by system.
var requestSubjects = map[string]string{
	"github": "repo:acme/shop:pull_request",
	"gitlab": "project_path:acme/shop:ref_type:branch:ref:feature",
}

func (p *teamProject) planRole() string {
	return "arn:aws:iam::123456789012:role/" + p.generated.SetupStack + "-plan"
}

// asPlanner returns a machine in the clone that has only the role of a pull request.
func (p *teamProject) asPlanner() *world {
	return &world{t: p.t, dir: p.repository, env: slices.Concat(p.laptop.env, []string{
		"AWS_ACCESS_KEY_ID=", "AWS_SECRET_ACCESS_KEY=", "AWS_ROLE_ARN=" + p.planRole(),
		"AWS_WEB_IDENTITY_TOKEN_FILE=" + write(p.t, p.t.TempDir(), "token", requestSubjects[p.system]),
	})}
}

var offeredFingerprint = regexp.MustCompile(`(show|deploy|--plan) [0-9a-f]{8,}\b`)

// offersNoFingerprint plans a log group with a generated name, for which a stored plan would be offered.
func (p *teamProject) offersNoFingerprint(planner *world) {
	template := p.file("logs.yaml", "Resources: {Logs: {Type: AWS::Logs::LogGroup}}")
	file := p.path("logs.plan")
	for _, args := range [][]string{{"plan", template}, {"plan", template, "--markdown", "--out", file}, {"show", file}} {
		if printed := planner.exits(0, args...).stdout; offeredFingerprint.MatchString(printed) || !strings.Contains(printed, "reclaim deploy") {
			p.t.Errorf("%v prints:\n%s", args, printed)
		}
	}
}

// plannerReadsNoSecret calls the simulated cloud directly, as the code of a pull request could.
func (p *teamProject) plannerReadsNoSecret() {
	signIn, err := http.PostForm(p.front.URL, url.Values{"Action": {"AssumeRoleWithWebIdentity"}, "Version": {"2011-06-15"},
		"RoleArn": {p.planRole()}, "RoleSessionName": {"job"}, "WebIdentityToken": {requestSubjects[p.system]}})
	must(p.t, err)
	defer signIn.Body.Close()
	var keys struct {
		ID    string `xml:"AssumeRoleWithWebIdentityResult>Credentials>AccessKeyId"`
		Token string `xml:"AssumeRoleWithWebIdentityResult>Credentials>SessionToken"`
	}
	must(p.t, xml.NewDecoder(signIn.Body).Decode(&keys))
	for _, c := range []struct {
		service, target, body string
		isAllowed             bool
	}{
		{"secretsmanager", "secretsmanager.DescribeSecret", `{"SecretId": "login"}`, true},
		{"secretsmanager", "secretsmanager.GetSecretValue", `{"SecretId": "login"}`, false},
		{"ssm", "AmazonSSM.GetParameter", `{"Name": "/shop/old", "WithDecryption": true}`, true},
		{"ssm", "AmazonSSM.GetParameter", `{"Name": "/payroll"}`, false},
		{"ssm", "AmazonSSM.GetParameters", `{"Names": ["/shop/old", "/payroll"], "WithDecryption": true}`, false},
	} {
		request, err := http.NewRequestWithContext(p.t.Context(), http.MethodPost, p.front.URL, strings.NewReader(c.body))
		must(p.t, err)
		request.Header = http.Header{
			"Content-Type": {"application/x-amz-json-1.1"}, "X-Amz-Target": {c.target}, "X-Amz-Security-Token": {keys.Token},
			"Authorization": {"AWS4-HMAC-SHA256 Credential=" + keys.ID + "/20260101/eu-west-1/" + c.service + "/aws4_request, SignedHeaders=host, Signature=0"},
		}
		response, err := http.DefaultClient.Do(request)
		must(p.t, err)
		must(p.t, response.Body.Close())
		if (response.StatusCode == http.StatusOK) != c.isAllowed {
			p.t.Errorf("%s of %s gets the status %d", c.target, c.body, response.StatusCode)
		}
	}
}

// attachAndDetach adds an attachment to a secret that exists, and removes it again. The plan role can read neither state.
func (p *teamProject) attachAndDetach() {
	const (
		login = `"Login": {"Type": "AWS::SecretsManager::Secret", "Properties": {"GenerateSecretString": {}}}`
		link  = `"Link": {"Type": "AWS::SecretsManager::SecretTargetAttachment", "Properties": {"SecretId": {"Ref": "Login"},
			"TargetId": "blue", "TargetType": "AWS::RDS::DBInstance"}}`
	)
	p.commitResources(login, link)
	p.setUp()
	p.commitResources(login)
	p.planAndDeploy(0, nil)
	p.commitResources(login, link)
	p.planAndDeploy(0, nil)
	p.only(attachmentType)
	p.commitResources(login)
	p.planAndDeploy(0, inputs{"delete": "Link"})
	p.wantsSent("DeleteResource", 1)
}

// upgradePipeline runs the files that version 0.6 wrote for the app of commitDatabase, and then replaces them.
func (p *teamProject) upgradePipeline() {
	p.addParameters()
	p.commitDatabase("one", "blue", "/shop/old")
	p.init("--scope", scope)
	for _, file := range p.generated.Files {
		if file.Path != pipeline.GitLabFile {
			write(p.t, p.repository, file.Path, p.read(filepath.Join(checkout, "testdata/pipelines/0.6", p.system, filepath.Base(file.Path))))
		}
	}
	p.administer()
	p.mergeThriceAndRollBack(func() {})

	printed := p.laptop.exits(0, "policy", "--check", p.generated.SetupStack).stdout
	if !testtool.Says(printed, words.PolicyCheckAdvises.With("*")) || !strings.Contains(printed, "logs:DescribeLogStreams") {
		p.t.Errorf("the check prints:\n%s", printed)
	}
	p.init()
	if first := p.generated.UpdateSteps[0].Message; first.Code != words.InitUpdateRelease || !p.generated.Warnings.Has(words.InitKeptArtifact) {
		p.t.Errorf("init's first step is %q, and it warns: %v", first, p.generated.Warnings)
	}
	if !p.generated.Warnings.Has(words.InitKeptHold) {
		p.t.Errorf("init does not miss the checkbox: %v", p.generated.Warnings)
	}
	p.administer()
	p.commitRedeploy(p.planAndDeploy(4, nil))
	p.planAndDeploy(0, nil)
	p.hasDatabase("three", "green")

	must(p.t, os.Remove(filepath.Join(p.repository, p.generated.Files[1].Path)))
	p.init()
	if p.generated.UpdateSteps[0].Message.Code == words.InitUpdateRelease || p.generated.Warnings.Has(words.InitKeptArtifact) {
		p.t.Errorf("init repeats the steps of the upgrade: %+v", p.generated)
	}
	p.planAndDeploy(0, nil)
	p.hasOnlyEncryptedArtifact()
}
