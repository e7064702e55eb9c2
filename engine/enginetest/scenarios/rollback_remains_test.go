package scenarios

import (
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const clientType = "AWS::Cognito::UserPoolClient"

func poolClient(properties string) string {
	return `
  Users: {Type: AWS::Cognito::UserPool}
  It: {Type: AWS::Cognito::UserPoolClient, Properties: {UserPoolId: !Ref Users, ` + properties + "}}"
}

func restStage(members string) string {
	return `
  Rest: {Type: AWS::ApiGateway::RestApi, Properties: {Name: shop}}
  Get: {Type: AWS::ApiGateway::Method, Properties:
    {RestApiId: !Ref Rest, ResourceId: !GetAtt Rest.RootResourceId, HttpMethod: GET, AuthorizationType: NONE, Integration: {Type: MOCK}}}
  Deployment: {Type: AWS::ApiGateway::Deployment, DependsOn: Get, Properties: {RestApiId: !Ref Rest}}
  It: {Type: AWS::ApiGateway::Stage, Properties: {RestApiId: !Ref Rest, DeploymentId: !Ref Deployment, StageName: prod,
    MethodSettings: [{HttpMethod: "*", ResourcePath: "/*", MetricsEnabled: true, ` + members + "}]}}"
}

func httpStage(properties string) string {
	return `
  Http: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: shop, ProtocolType: HTTP}}
  It: {Type: AWS::ApiGatewayV2::Stage, Properties: {ApiId: !Ref Http, StageName: prod, AutoDeploy: true, ` + properties + "}}"
}

// zipWith returns an empty archive that differs by its comment.
func zipWith(comment string) string { return "PK\x05\x06" + strings.Repeat("\x00", 18) + comment }

func resourceOf(typ string) func(properties string) string {
	return func(properties string) string {
		return "\n  It: {Type: AWS::" + typ + ", Properties: {" + properties + "}}"
	}
}

// S24: a value that a template can correct exits 4. One that nothing can ever change does not.
func TestARollbackRestoresTheCodeAndNamesEachValueThatStaysOnce(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	const versioned, attribute = "VersioningConfiguration: {Status: Enabled}, ", "{Name: %s, AttributeDataType: String, Mutable: true}"
	plan, team := fmt.Sprintf(attribute, "plan"), fmt.Sprintf(attribute, "team")
	for name, c := range map[string]struct {
		resource         func(string) string
		good, bad, named string
		exit             int
	}{
		"a member of a list's item": {restStage, "", "ThrottlingRateLimit: 1", "ThrottlingRateLimit", deploy.ExitBlocked},
		"an HTTP API's throttle":    {httpStage, "", "DefaultRouteSettings: {ThrottlingRateLimit: 1}", "DefaultRouteSettings", deploy.ExitBlocked},
		"a unit": {poolClient, "", "RefreshTokenValidity: 2160, TokenValidityUnits: {RefreshToken: hours}",
			"RefreshToken", deploy.ExitBlocked},
		"an object lock": {resourceOf("S3::Bucket"), versioned, versioned + "ObjectLockEnabled: true, ObjectLockConfiguration: {ObjectLockEnabled: Enabled}",
			"ObjectLockConfiguration", deploy.ExitDone},
		"a first attribute":   {resourceOf("Cognito::UserPool"), "", "Schema: [" + team + "]", "team", deploy.ExitDone},
		"a further attribute": {resourceOf("Cognito::UserPool"), "Schema: [" + plan + "]", "Schema: [" + team + ", " + plan + "]", "team", deploy.ExitDone},
	} {
		t.Run(name, func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				w.releases(c.resource(c.good)+api("good", "!Ref It"), c.resource(c.bad)+api("bad", "!Ref It"))
				first := w.rollsBack(c.exit)
				w.wantGoodCode()
				w.wantNamedOnce(first, c.named)
				sent := len(w.Cloud.Log())
				if again := w.rollsBack(c.exit); c.exit != deploy.ExitDone {
					w.wantNamedOnce(again, c.named)
				}
				w.want("the repeat's writes", w.sentSince(sent), "[]")
				if strings.Contains(first, "remove it in AWS") {
					w.Errorf("the advice cannot be followed:\n%s", first)
				}
			})
		})
	}
}

// S24
func TestARepeatedRollbackSucceedsOnceTheReleasesValueIsGone(t *testing.T) {
	withBadRelease(t, func(w *badRelease) {
		w.releases(restStage(""), restStage("ThrottlingRateLimit: 1"))
		w.rollsBack(deploy.ExitBlocked)
		w.setOutside("AWS::ApiGateway::Stage", "MethodSettings", []any{members{"HttpMethod": "*", "ResourcePath": "/*", "ThrottlingRateLimit": 10000}})
		w.rollsBack(deploy.ExitDone)
	})
}

// S24
func TestAValueThatAWSShowedBeforeTheReleaseIsNotTheReleases(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		w.deploysGood(restStage("CacheTtlInSeconds: 1"))
		w.releases(restStage("DataTraceEnabled: false"), restStage("DataTraceEnabled: true, CacheTtlInSeconds: 1"))
		w.rollsBack(deploy.ExitDone)
	})
}

// S24
func TestARollbackThatAWSDoesNotApplyExits4(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		usagePlan := resourceOf("ApiGateway::UsagePlan")
		w.releases(usagePlan("Description: good"), usagePlan("Description: bad"))
		w.Cloud.AddFault(awssim.Fault{Operation: "UpdateResource", Kind: awssim.RolledBack})
		w.wantMessage(w.rollsBack(deploy.ExitBlocked), words.NotApplied.With("Description"), words.AfterLateWrite.With("*", "It"))
		w.rollsBack(deploy.ExitDone)
	})
}

// S24: the earlier 30 would mean 30 hours.
func TestANumberStaysWithItsUnit(t *testing.T) {
	withBadRelease(t, func(w *badRelease) {
		w.releases(poolClient(""), poolClient("RefreshTokenValidity: 2160, TokenValidityUnits: {RefreshToken: hours}"))
		w.wantMessage(w.rollsBack(deploy.ExitBlocked), words.AfterSettingValue.With("*", "It"))
		w.want("the number", w.model(clientType, "RefreshTokenValidity"), "2160")

		out := w.deploys(deploy.ExitDone, poolClient(""), "--end-hold", w.release)
		w.wantMessage(out, words.UnitStays.With("RefreshTokenValidity", "*", "hours"))
		w.want("the number", w.model(clientType, "RefreshTokenValidity"), "2160")
	})
}

// S24
func TestANumberGoesBackIfItsUnitIsTheDefault(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		w.releases(poolClient(""), poolClient("RefreshTokenValidity: 1, TokenValidityUnits: {RefreshToken: days}"))
		w.rollsBack(deploy.ExitBlocked)
		w.want("the number", w.model(clientType, "RefreshTokenValidity"), "30")
	})
}

// S31
func TestADeployThatDropsAnHTTPAPIsThrottleIsBlocked(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		w.deploysGood(httpStage("DefaultRouteSettings: {ThrottlingBurstLimit: 5}"))
		w.wantSays(w.deploys(deploy.ExitBlocked, httpStage("")), words.LimitStays)
		exit, _ := w.try(0, "drift", "shop", "--detailed-exitcode")
		w.want("the exit code of drift", exit, "0")
	})
}

// S24
func TestARollbackLeavesTheParameterGroupOfAnUpgrade(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	database := func(group string, version int) string {
		return fmt.Sprintf(`
  %s: {Type: AWS::RDS::DBParameterGroup, Properties: {Description: shop, Family: postgres%d}}
  Db: {Type: AWS::RDS::DBInstance, Properties: {Engine: postgres, EngineVersion: "%[2]d.4", AllowMajorVersionUpgrade: true, DBInstanceClass: db.t4g.micro,
    AllocatedStorage: "20", MasterUsername: shop, ManageMasterUserPassword: true, DBParameterGroupName: !Ref %[1]s}}`, group, version)
	}
	for group, c := range map[string]struct{ approval, groups string }{
		"Group":   {"--allow-replace", "1"},
		"Group17": {"--allow-delete", "2"}, // The earlier template's own group comes back too.
	} {
		t.Run(group, func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				const host, groupType = "!GetAtt Db.Endpoint.Address", "AWS::RDS::DBParameterGroup"
				w.releases(database("Group", 16)+api("good", host), database(group, 17)+api("bad", host), c.approval, "Group", "--allow-unguarded", "Db")
				upgraded := w.objects(groupType)[0].ID
				w.rollsBack(deploy.ExitDone)
				w.wantGoodCode()
				w.rollsBack(deploy.ExitDone)
				w.want("the groups", len(w.objects(groupType)), c.groups)
				w.want("the database's group", w.model("AWS::RDS::DBInstance", "DBParameterGroupName"), upgraded)
			})
		})
	}
}

// S24
func TestARollbackChecksTheCodeBehindAnS3Key(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for name, c := range map[string]struct {
		overwritten, hotfixed bool
		flags                 []string
		exit                  int
	}{
		"the key has its code":     {exit: deploy.ExitDone},
		"the key is overwritten":   {overwritten: true, exit: deploy.ExitBlocked},
		"a hotfix ran before that": {hotfixed: true, flags: []string{"--allow-overwrite", "Api"}, exit: deploy.ExitDone},
	} {
		t.Run(name, func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				w.deploysFromS3()
				if c.hotfixed {
					w.hotfixes()
				}
				if c.overwritten {
					w.uploads("app.zip", "bad")
				}
				w.deploysBad(apiInS3("app-2.zip", "a"), c.flags...)
				for range 2 {
					out := w.rollsBack(c.exit, c.flags...)
					if c.overwritten {
						w.wantMessage(out, words.EarlierCodeIsNotLive.With("Api"), words.RollbackOtherCode.With("Api"), words.AfterUploading.With("*", "Api"))
					} else {
						w.wantGoodCode()
					}
				}
			})
		})
	}
}

// S24
func TestAHotfixAfterARollbackIsNoOverwrittenKey(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for name, c := range map[string]struct{ key, drift string }{
		"the release changed the code": {"app-2.zip", "keep"},
		"deploys undo drift":           {"app-2.zip", "undo"},
		"it changed a variable":        {"app.zip", "keep"},
	} {
		t.Run(name, func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				w.WriteFile("reclaim.yaml", "drift: "+c.drift)
				w.deploysFromS3()
				w.deploysBad(apiInS3(c.key, "b"))
				w.rollsBack(deploy.ExitDone)
				w.hotfixes()
				_, out := w.attempt("rollback", w.release)
				w.want("the key is blamed", testtool.Says(out, words.RollbackOtherCode.With("Api")), "false")
				w.want("the code is called live", testtool.Says(out, words.EarlierCodeIsLive.With("Api")), "false")
				w.want("the hotfix is overwritten", w.hasGoodCode(), "false")
			})
		})
	}
}

func apiInS3(key, variable string) string {
	return strings.Replace(api("inline", variable), "ZipFile: inline", "S3Bucket: code, S3Key: "+key, 1)
}

// deploysFromS3 deploys the good code from app.zip, and puts the bad code at app-2.zip.
func (w *badRelease) deploysFromS3() {
	w.outside("CreateBucket", members{"Bucket": "code",
		"Body": "<CreateBucketConfiguration><LocationConstraint>eu-west-1</LocationConstraint></CreateBucketConfiguration>"})
	w.uploads("app.zip", "good")
	w.uploads("app-2.zip", "bad")
	w.deploysGood(apiInS3("app.zip", "a"))
}

func (w *badRelease) uploads(key, code string) {
	w.outside("PutObject", members{"Bucket": "code", "Key": key, "Body": zipWith(code)})
}

func (w *badRelease) hotfixes() {
	w.uploads("fix.zip", "fix")
	w.outside("UpdateFunctionCode", members{"FunctionName": "api", "S3Bucket": "code", "S3Key": "fix.zip"})
}

// S24
func TestARollbackSaysIfAnImageHasNoFixedTag(t *testing.T) {
	testtool.Long(t)
	t.Parallel()
	for image, isMoving := range map[string]bool{"web:latest": true, "registry:5000/web": true, "web:1": false, "web@sha256:0a1b": false} {
		t.Run(image, func(t *testing.T) {
			withBadRelease(t, func(w *badRelease) {
				w.releases(webService(image, ""), webService("web:2", ""))
				exit := deploy.ExitDone
				if isMoving {
					exit = deploy.ExitBlocked
				}
				out := w.rollsBack(exit)
				w.want("the caveat", testtool.Says(out, words.RollbackMovingTag.With("Web", image)), fmt.Sprint(isMoving))
				w.want("the doubt", testtool.Says(out, words.EarlierCodeIsInDoubt.With("Web")), fmt.Sprint(isMoving))
			})
		})
	}
}

// S62
func TestAnImporterTakesWhatItsExporterHasAfterGoingBack(t *testing.T) {
	testtool.Long(t)
	withBadRelease(t, func(w *badRelease) {
		project := w.WriteFile("reclaim.yaml", "stacks: {images: {template: images.yaml}, web: {template: web.yaml}}\n")
		w.WriteFile("web.yaml", `Resources:
  Group: {Type: AWS::AutoScaling::AutoScalingGroup, Properties:
    {MinSize: "0", MaxSize: "2", AvailabilityZones: [eu-west-1a], LaunchTemplate: {LaunchTemplateName: web, Version: !ImportValue version}}}`)
		for image := range 2 {
			w.WriteFile("images.yaml", fmt.Sprintf(`Outputs: {Version: {Value: !GetAtt Launch.LatestVersionNumber, Export: {Name: version}}}
Resources:
  Launch: {Type: AWS::EC2::LaunchTemplate, Properties: {LaunchTemplateName: web, LaunchTemplateData: {ImageId: ami-0aaaaaaaaaaaaaaa%d}}}`, image))
			w.exits(deploy.ExitDone, "deploy", project)
		}
		for range 2 {
			w.exits(deploy.ExitDone, "rollback", "images", "web", "--release")
			w.wantText(w.model("AWS::AutoScaling::AutoScalingGroup", "LaunchTemplate"), `"Version":"3"`)
		}
	})
}
