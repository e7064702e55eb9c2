package pipeline

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"go.yaml.in/yaml/v3"

	"reclaim/engine/model/access"
	"reclaim/engine/words"
)

func exampleSpec(system System, environment string) Spec {
	s := Spec{System: system, Environment: environment, Branch: "main", Account: "123456789012", Regions: []string{"eu-west-1"}}
	s.Repository = Repository{Host: string(system) + ".com", Path: "acme/shop", OwnerID: "1", ID: "2"}
	s.Name = s.DefaultName()
	s.Store = s.DefaultStore()
	return s
}

func generate(t *testing.T, s Spec, needed Policies, former Setup) Setup {
	t.Helper()
	setup, err := NewSetup(s, needed, nil, former)
	if err != nil {
		t.Fatal(err)
	}
	return setup
}

func TestARemoteGivesOnlyItsHostAndPath(t *testing.T) {
	for _, c := range []struct {
		system        System
		address, want string
	}{
		{GitHub, "git@github.com:acme/shop.git", "github.com/acme/shop"},
		{GitHub, "https://me:p@ss@GitHub.com/acme/.github/?token=x", "github.com/acme/.github"},
		{GitHub, "ssh://git@ssh.github.com:443/acme/shop", "github.com/acme/shop"},
		{GitLab, "ssh://git@git.example.com:2222/acme/web/shop.git", "git.example.com/acme/web/shop"},
		{GitHub, "git@gitlab.com:acme/shop.git", "/"},
		{GitLab, "git@github.com:acme/shop.git", "/"},
		{GitLab, "alias:acme/shop", "/"},
		{GitLab, "/srv/git/shop.git", "/"},
		{GitHub, "https://github.com/acme/*", "/"},
		{GitHub, "https://github.com/acme/..", "/"},
	} {
		if got := ParseRemote(c.system, c.address).String(); got != c.want {
			t.Errorf("%s on %s is %s, want %s", c.address, c.system, got, c.want)
		}
	}
}

func TestNamesAreDistinctAndShortEnough(t *testing.T) {
	long := strings.Repeat("x", 90)
	seen := map[string]bool{}
	for _, path := range []string{"a-b/c", "a/b-c", "a/b.c", "a/b", "a/" + long, "a/" + long + "y"} {
		for _, environment := range []string{"d", "c-d", long, long + "y"} {
			s := exampleSpec(GitHub, environment)
			s.Repository.Path = path
			s.Name = s.DefaultName()
			isTooLong := len(Bucket(s.DefaultStore())) > 63 || len(s.roleName(Deployer)) > 64
			if seen[s.Name] || isTooLong || s.Check() != nil {
				t.Errorf("%s in %s gets the name %s: %v", path, environment, s.Name, s.Check())
			}
			seen[s.Name] = true
		}
	}
}

func TestTextThatWouldNotStayTextIsRefused(t *testing.T) {
	for i, c := range []struct {
		edit func(*Spec)
		want words.Code
	}{
		{func(s *Spec) { s.Branch = "${{x}}" }, words.InitBadCharacter},
		{func(s *Spec) { s.Branch = "v1+" }, words.InitBadCharacter},
		{func(s *Spec) { s.ConfigEnv = "a\nb" }, words.InitBadCharacter},
		{func(s *Spec) { s.Stacks = []string{"$HOME"} }, words.InitBadCharacter},
		{func(s *Spec) { s.Stacks = []string{"a b"} }, words.InitBadCharacter},
		{func(s *Spec) { s.Stacks = []string{""} }, words.InitEmptyStack},
		{func(s *Spec) { s.Context = []string{"a=${{x}}"} }, words.InitBadCharacter},
		{func(s *Spec) { s.Context = []string{"a=b\nc=d"} }, words.InitBadCharacter},
		{func(s *Spec) { s.Folder = "apps/[id]" }, words.InitBadCharacter},
		{func(s *Spec) { s.Folder = "../other" }, words.InitBadFolder},
		{func(s *Spec) { s.Environment = "*" }, words.InitBadEnvironment},
		{func(s *Spec) { s.Repository.ID = "*" }, words.InitBadRepository},
		{func(s *Spec) { s.Regions = []string{"*"} }, words.InitBadScope},
		{func(s *Spec) { s.Name = "CDKToolkit" }, words.InitBadName},
		{func(s *Spec) { s.Store = "s3://team/prod?profile=admin" }, words.InitBadStore},
	} {
		s := exampleSpec(GitHub, Production)
		c.edit(&s)
		if got, _ := errors.AsType[words.Message](s.Check()); got.Code != c.want {
			t.Errorf("case %d: got %q, want %s", i, got, c.want)
		}
	}
}

func TestWhomTheRolesTrust(t *testing.T) {
	const onGitLab = "project_path:acme/shop:ref_type:branch:ref:"
	for _, c := range []struct {
		system      System
		environment string
		role        Role
		want        string
	}{
		{GitHub, Production, Planner, "repo:acme/shop:pull_request, repo:acme/shop:ref:refs/heads/main, " +
			"repo:acme@1/shop@2:pull_request, repo:acme@1/shop@2:ref:refs/heads/main"},
		{GitHub, "test", Deployer, "repo:acme/shop:environment:test, repo:acme@1/shop@2:environment:test (only on refs/heads/main)"},
		{GitHub, Preview, Deployer, "repo:acme/shop:environment:preview, repo:acme@1/shop@2:environment:preview"},
		{GitLab, Production, Planner, onGitLab + "*"},
		{GitLab, Production, Deployer, onGitLab + "main"},
		{GitLab, Preview, Deployer, onGitLab + "*"},
	} {
		setup := generate(t, exampleSpec(c.system, c.environment), nil, Setup{})
		if got := setup.trusted(c.role); got != c.want {
			t.Errorf("the %s role of %s on %s trusts %s", c.role, c.environment, c.system, got)
		}
		if strings.Count(setup.Text, `:aud":"sts.amazonaws.com"`) != len(Roles) {
			t.Errorf("a role accepts any audience:\n%s", setup.Text)
		}
	}
}

func TestOnlyOtherPartitionsAdmitATokenWithoutItsBranch(t *testing.T) {
	for region, want := range map[string]words.Code{"eu-west-1": words.InitMerge, "us-gov-west-1": words.InitRefMayBeIgnored} {
		s := exampleSpec(GitHub, Production)
		s.Regions = []string{region}
		setup := generate(t, s, nil, Setup{})
		isLenient := strings.Contains(setup.Text, "IfExists")
		steps := setup.AccountSteps(App{}, "")
		last := steps[len(steps)-1].Message
		if isLenient != (want == words.InitRefMayBeIgnored) || last.Code != want || len(setup.trustedRefs(Deployer)) != 1 {
			t.Errorf("in %s, the last step is %q, and the template is:\n%s", region, last, setup.Text)
		}
	}
}

func TestOnlyARoleThatCannotReadASecretMustDescribeIt(t *testing.T) {
	allow := func(action string) Policies { return Policies{Planner: {access.Allow("A", []string{action}, "*")}} }
	for granted, want := range map[string]int{"secretsmanager:GetSecretValue": 0, "secretsmanager:ListSecrets": 1} {
		setup := generate(t, exampleSpec(GitHub, Production), allow(granted), Setup{})
		if missing := setup.Compare(allow("secretsmanager:DescribeSecret"), anyAction).Missing; len(missing) != want {
			t.Errorf("a role with %s lacks %v", granted, missing)
		}
	}
}

func TestEveryWorkflowIsYAMLWithValuesOutsideItsScripts(t *testing.T) {
	const odd = `odd"'; #:` + "`"
	apps := []App{
		{Source: FromSAM, Build: SAMBuild, Output: odd, Runtime: "python3.13"},
		{Source: FromTemplates, Build: SAMBuild, Output: odd},
		{Source: FromTemplates, Build: NoBuild},
		{Source: FromCDK, Build: NPMBuild, Output: odd, RunsBuildScript: true},
	}
	for _, build := range []Build{NPMBuild, PNPMBuild, YarnBuild, UVBuild, PipBuild, CustomBuild} {
		apps = append(apps, App{Source: FromCDK, Build: build, Output: odd},
			App{Source: FromTemplates, Build: NoBuild, Installer: build, LockFolder: odd, HasTest: true})
	}
	intact := []string{odd, odd + "\n" + odd, odd + "/planned.enc"}
	var checkValues func(node *yaml.Node)
	checkValues = func(node *yaml.Node) {
		isMangled := strings.Contains(node.Value, "odd") && !slices.Contains(intact, node.Value)
		if isMangled || strings.Contains(node.Value, "__") {
			t.Errorf("line %d has the value %q", node.Line, node.Value)
		}
		for _, child := range node.Content {
			checkValues(child)
		}
	}
	following := func(s Spec) Spec {
		s.After = "dev"
		return s
	}
	for _, s := range []Spec{
		following(exampleSpec(GitHub, Production)), following(exampleSpec(GitLab, Production)),
		exampleSpec(GitHub, Production), exampleSpec(GitHub, Preview), exampleSpec(GitLab, "test"), exampleSpec(GitLab, Preview),
	} {
		s.Branch, s.ConfigEnv, s.Stacks = odd, odd, []string{odd}
		s.StackNames = []string{odd}
		s.Folder, s.Context = odd, []string{odd, odd}
		for _, app := range apps {
			files, err := Setup{Spec: s}.Workflows(app)
			if err != nil {
				t.Fatal(err)
			}
			for _, file := range files {
				var top map[string]yaml.Node
				if err := yaml.Unmarshal([]byte(file.Content), &top); err != nil {
					t.Fatalf("%s of %v: %v", file.Path, app, err)
				}
				for key, node := range top {
					checkValues(&node)
					if s.System == GitLab && !strings.HasSuffix(key, "-"+s.Environment) {
						t.Errorf("the key %s of %s would affect other jobs", key, file.Path)
					}
				}
			}
		}
	}
}

func TestACheckComparesPairsForEachRole(t *testing.T) {
	allow := func(action, resource string) access.Statement { return access.Allow("A", []string{action}, resource) }
	setup := generate(t, exampleSpec(GitHub, Production), Policies{
		Planner:  {allow("s3:GetObject", "code-*"), allow("s3:PutObject", "log/1")},
		Deployer: {allow("kms:*", "*")},
	}, Setup{})
	check := setup.Compare(Policies{
		Planner: {allow("S3:getobject", "code-1/*"), allow("s3:PutObject", "code-1"), allow("s3:PutObject", "log/*"),
			allow("kms:Decrypt", "*")},
		Deployer: {allow("kms:Decrypt", "*")},
	}, anyAction)
	want := []Permission{
		{Planner, "s3:PutObject", "code-1", false}, {Planner, "s3:PutObject", "log/*", false}, {Planner, "kms:Decrypt", "*", true},
	}
	if d := cmp.Diff(want, check.Missing); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}

func TestALargeAppIsToldOfTheLimits(t *testing.T) {
	for count, isLarge := range map[int]bool{20: false, 70: true} {
		needed := Policies{}
		for i := range count {
			action := fmt.Sprintf("service:%01000d", i)
			needed[Deployer] = append(needed[Deployer], access.Allow(fmt.Sprint("S", i), []string{action}, "*"))
		}
		setup := generate(t, exampleSpec(GitHub, Production), needed, Setup{})
		warns := setup.Warnings(Setup{}).Has(words.InitManyPolicies)
		uploads := strings.Contains(setup.deployStep().Lines[0], "--s3-bucket")
		if warns != isLarge || uploads != isLarge || len(setup.Compare(needed, anyAction).Missing) > 0 {
			t.Errorf("%d statements: warns %t, uploads %t, lacks %d", count, warns, uploads, len(setup.Compare(needed, anyAction).Missing))
		}
		lines := slices.DeleteFunc(strings.Split(setup.Text, "\n"), func(line string) bool {
			return !strings.Contains(line, `"service:`) || !strings.Contains(line, `"Resource"`)
		})
		if len(lines) != count {
			t.Errorf("%d statements are on %d lines", count, len(lines))
		}
	}
}

func TestARegeneratedRoleKeepsItsBoundary(t *testing.T) {
	s := exampleSpec(GitHub, Production)
	const boundary = `"PermissionsBoundary": "arn:aws:iam::123456789012:policy/limit",`
	edited := strings.Replace(generate(t, s, nil, Setup{}).Text, `"RoleName"`, boundary+`"RoleName"`, 1)
	former, err := ParseSetup([]byte(edited))
	if err != nil {
		t.Fatal(err)
	}
	if text := generate(t, s, nil, former).Text; strings.Count(text, boundary) != 1 {
		t.Errorf("the template is:\n%s", text)
	}
}

func TestTheRemedyBuildsOnlyASAMApp(t *testing.T) {
	needed := Policies{Deployer: {access.Allow("A", []string{"sqs:CreateQueue"}, "*")}}
	for _, runsSAMBuild := range []bool{false, true} {
		s := exampleSpec(GitHub, Production)
		s.RunsSAMBuild = runsSAMBuild
		commands := generate(t, s, nil, Setup{}).Compare(needed, anyAction).Remedy[0].Lines
		if (commands[0] == "sam build") != runsSAMBuild {
			t.Errorf("with RunsSAMBuild %t, the remedy is %q", runsSAMBuild, commands)
		}
	}
}

func anyAction(string) bool { return true }

func TestStagesAreSuggestedInTheirUsualOrder(t *testing.T) {
	var stages []Stage
	for _, path := range []string{"ProdEU", "PreProd", "Sandbox", "Dev"} {
		stages = append(stages, Stage{Path: path, Scope: "S"})
	}
	want := []string{
		"reclaim init gitlab Sandbox --environment sandbox --scope S",
		"reclaim init gitlab Dev --environment dev --after sandbox --scope S",
		"reclaim init gitlab PreProd --environment preprod --after dev --scope S",
		"reclaim init gitlab ProdEU --environment production --after preprod --scope S",
	}
	if d := cmp.Diff(want, exampleSpec(GitLab, Production).StageStep(stages, nil).Lines); d != "" {
		t.Errorf("-want +got:\n%s", d)
	}
}
