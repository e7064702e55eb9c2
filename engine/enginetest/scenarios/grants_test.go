package scenarios

import (
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/ui/text/describe"
)

// A grantee is a resource whose policy has a routine statement, and room for more at the %s. NAME stands for its logical ID.
type grantee string

const (
	lambdaMayAssume = `{Effect: Allow, Action: "sts:AssumeRole", Principal: {Service: lambda.amazonaws.com}}`

	trustPolicy  grantee = `{Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: {Statement: [` + lambdaMayAssume + `, %s]}}}`
	inlinePolicy grantee = `{Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: {Statement: [` + lambdaMayAssume + `]},
    Policies: [{PolicyName: work, PolicyDocument: {Statement: [{Effect: Allow, Action: "xray:PutTraceSegments", Resource: "*"}, %s]}}]}}`
	keyPolicy grantee = `{Type: AWS::KMS::Key, Properties: {KeyPolicy: {Statement: [
    {Effect: Allow, Action: "kms:*", Resource: "*", Principal: {AWS: "arn:aws:iam::123456789012:root"}}, %s]}}}`
	bucketPolicy grantee = `{Type: AWS::S3::BucketPolicy, Properties: {Bucket: {Ref: NAMEFiles}, PolicyDocument: {Statement: [
    {Effect: Allow, Action: "s3:GetBucketAcl", Resource: "*", Principal: {Service: s3.amazonaws.com}}, %s]}}}
  NAMEFiles: {Type: AWS::S3::Bucket}`
)

const (
	assume      = `Action: "sts:AssumeRole", `
	decrypt     = `Action: "kms:Decrypt", Resource: "*", `
	webIdentity = `Action: "sts:AssumeRoleWithWebIdentity", `
	ciProvider  = `Principal: {Federated: "arn:aws:iam::123456789012:oidc-provider/ci.example"}`
	anyPool     = `Principal: {Federated: cognito-identity.amazonaws.com}`
)

// grantKinds has an Allow statement of each kind. says is a part of its row, or "" if the statement is routine on a new resource.
var grantKinds = map[string]struct {
	to              grantee
	statement, says string
}{
	"another account": {trustPolicy, assume + `Principal: {AWS: "arn:aws:iam::210987654321:root"}`,
		"may be assumed by account 210987654321"},
	"a role of another account": {keyPolicy, decrypt + `Principal: {AWS: "arn:aws:iam::210987654321:role/audit"}`,
		"kms:Decrypt for account 210987654321 (role/audit)"},
	"another account in a condition": {keyPolicy,
		decrypt + `Principal: "*", Condition: {StringEquals: {"kms:CallerAccount": "210987654321"}}`, "for account 210987654321"},
	"another account's uploads": {bucketPolicy,
		`Action: "s3:PutObject", Principal: {AWS: "210987654321"}, Resource: "arn:aws:s3:::files/*"`, "for account 210987654321"},
	"subjects of an OIDC provider": {trustPolicy,
		webIdentity + ciProvider + `, Condition: {StringLike: {"ci.example:sub": "repo:*"}}`, "for repo:* at ci.example"},
	"all but one subject": {trustPolicy,
		webIdentity + ciProvider + `, Condition: {StringNotEquals: {"ci.example:sub": fork}}`, "for ANY subject at ci.example"},
	"an OIDC provider of the stack": {trustPolicy, webIdentity + `Principal: {Federated: {Ref: Issuer}}`, "through Issuer"},
	"a SAML provider": {trustPolicy,
		`Action: "sts:AssumeRoleWithSAML", Principal: {Federated: "arn:aws:iam::123456789012:saml-provider/staff"}`, "through staff"},
	"every identity pool": {trustPolicy, webIdentity + anyPool, "through cognito-identity"},
	"everyone":            {keyPolicy, decrypt + `Principal: "*"`, "for EVERYONE"},
	"a whole service":     {inlinePolicy, `Action: "sqs:*", Resource: "*"`, "sqs:*"},
	"passing any role":    {inlinePolicy, `Action: "iam:PassRole", Resource: "*"`, "can raise its own permissions"},
	"editing any role": {inlinePolicy, `Action: ["iam:GetRole", "iam:ListRoles", "iam:Put*", "iam:TagRole"],
    Resource: "arn:aws:iam::123456789012:role/*"`, "can raise its own permissions: + iam:Put*"},

	"the own account": {trustPolicy, assume + `Principal: {AWS: "123456789012"}`, ""},
	"a load balancer's logs": {bucketPolicy, `Action: "s3:PutObject", Principal: {AWS: "156460612806"},
    Resource: "arn:aws:s3:::files/AWSLogs/123456789012/*"`, ""},
	"a service": {trustPolicy, assume + `Principal: {Service: states.amazonaws.com}`, ""},
	"one identity pool": {trustPolicy,
		webIdentity + anyPool + `, Condition: {StringEquals: {"cognito-identity.amazonaws.com:aud": "eu-west-1:shop"}}`, ""},
	"passing one role": {inlinePolicy, `Action: "iam:PassRole", Resource: "arn:aws:iam::123456789012:role/task"`, ""},
	"reading roles":    {inlinePolicy, `Action: "iam:Get*", Resource: "*"`, ""},
}

func TestAGrantGetsTheSameHeadingOnANewResourceUnlessItIsRoutine(t *testing.T) {
	testtool.Long(t)
	for name, kind := range grantKinds {
		t.Run(name, func(t *testing.T) {
			inWorld(t, func(w world) {
				var commands switchEdit
				allow := "{Effect: Allow, " + kind.statement + "}"
				writeGrantees(w, kind.to.with("Old", ""))
				commands.deploy(w)
				writeGrantees(w, kind.to.with("Old", allow), kind.to.with("New", allow),
					kind.to.with("Denying", "{Effect: Deny, "+kind.statement+"}"))

				page := commands.run(w, "plan")
				wantOpening(w, page, "update   Old ", true, kind.says)
				wantOpening(w, page, "create   New ", kind.says != "", kind.says)
				wantOpening(w, page, "create   Denying ", false, "")
				comment := commands.run(w, "plan", "--markdown")
				wantOpening(w, comment, "update <code>Old<", true, "")
				wantOpening(w, comment, "create <code>New<", kind.says != "", "")
			})
		})
	}
}

// The gate of a forecast must not start to fail for a grant that is only ranked.
func TestAccessForOutsidersComesFirstAndPassesTheGate(t *testing.T) {
	inWorld(t, func(w world) {
		var commands switchEdit
		vendor := trustPolicy.with("Vendor", "{Effect: Allow, "+grantKinds["another account"].statement+"}")
		w.Must(w.Cloud.BuildStack("shop", nil, `{"Resources": {"Jobs": {"Type": "AWS::SQS::Queue"}}}`))
		w.WriteFile("shop.yaml", "Resources:\n  Jobs: {Type: AWS::SQS::Queue}\n  "+vendor)
		forecast := tagWorld{w, "store"}
		page := forecast.reclaim(deploy.ExitDone, "review", forecast.template(), "--fail-on", "access")
		wantOpening(w, page, "create   Vendor", true, "210987654321")

		w.WriteFile("shop.yaml", "Resources:\n  Jobs: {Type: AWS::SQS::Queue}\n  "+vendor+
			"\n  "+inlinePolicy.with("Admin", `{Effect: Allow, Action: "sqs:*", Resource: "*"}`))
		page = commands.run(w, "review")
		before, _, _ := strings.Cut(page, "create   Admin")
		wantOpening(w, before, "create   Vendor", true, "")
	})
}

// with declares the resource under a logical ID.
func (g grantee) with(id, statement string) string {
	return id + ": " + strings.NewReplacer("%s", statement, "NAME", id).Replace(string(g))
}

func writeGrantees(w world, resources ...string) {
	const issuer = `Issuer: {Type: AWS::IAM::OIDCProvider, Properties: {Url: "https://own.example", ClientIdList: [shop]}}`
	w.WriteFile("shop.yaml", "Resources:\n  "+strings.Join(append(resources, issuer), "\n  "))
}

// wantOpening checks whether a row stands under OPENS ACCESS, and what the row says there.
func wantOpening(w world, page, rowStart string, want bool, says string) {
	w.Helper()
	_, section, _ := strings.Cut(page, describe.OpensAccess.Title())
	section, _, _ = strings.Cut(section, describe.Ordinary.Title())
	_, rest, isOpening := strings.Cut(section, rowStart)
	row, _, _ := strings.Cut(rest, "\n")
	if isOpening != want || !strings.Contains(page, rowStart) || !strings.Contains(row, says) {
		w.Errorf("want %q to say %q, and to open access: %t\n%s", rowStart, says, want, page)
	}
}
