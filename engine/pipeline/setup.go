package pipeline

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"reclaim/engine/model/access"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// A Setup is a setup template: a CloudFormation template with both roles of a pipeline, and usually its bucket.
// The zero value stands for a template that does not exist, and grants nothing.
type Setup struct {
	Spec
	Text string

	resources value.Value
}

// SetupPattern matches the paths of all setup templates. They are not in the repository's root, where a plan would
// mistake them for the app's templates.
const SetupPattern = ".{github,gitlab}/reclaim-setup-*.json"

// SetupPath returns the path of the pipeline's setup template, from the repository's root.
func (s Spec) SetupPath() string {
	return fmt.Sprintf(".%s/reclaim-setup-%s.json", s.System, s.Environment)
}

// setupPathFromApp returns SetupPath for a command that runs in the app's folder.
func (s Spec) setupPathFromApp() string { return s.rootFromApp() + s.SetupPath() }

// rootFromApp returns the prefix that leads from the app's folder to the repository's root.
func (s Spec) rootFromApp() string {
	if s.Folder == "" {
		return ""
	}
	return strings.Repeat("../", strings.Count(s.Folder, "/")+1)
}

// audience is the audience of the jobs' OIDC tokens.
const audience = "sts.amazonaws.com"

type object = map[string]any

// lintSettings turn off cfn-lint's warning about unknown IAM actions. The actions come from AWS's resource schemas,
// which can be newer than the list in a user's cfn-lint.
var lintSettings = object{"config": object{"ignore_checks": []string{"W3037"}}}

// NewSetup generates the template that replaces former. It takes the bucket from storeTemplate, which is the output of
// "store init --print".
func NewSetup(s Spec, needed Policies, storeTemplate []byte, former Setup) (Setup, error) {
	if err := former.checkRolePaths(); err != nil {
		return Setup{}, err
	}
	resources := object{}
	if s.OwnsBucket {
		var store struct{ Resources object }
		err := json.Unmarshal(storeTemplate, &store)
		if err != nil {
			return Setup{}, fmt.Errorf("read the store's template: %w", err)
		}
		resources["Bucket"] = store.Resources["Bucket"]
		resources["BucketPolicy"] = store.Resources["BucketPolicy"]
	}
	home := s.Home()
	ownStack := fmt.Sprintf("arn:%s:cloudformation:%s:%s:stack/%s/*", home.Partition, home.Region, home.Account, s.Name)
	forCheck := Policies{Planner: {access.Allow("SetupStack", []string{"cloudformation:GetTemplate"}, ownStack)}}
	for _, role := range Roles {
		policy := access.NewPolicy(slices.Concat(needed[role], forCheck[role]))
		maps.Copy(resources, s.roleResources(role, policy, former))
	}
	text, err := formatTemplate(object{
		"AWSTemplateFormatVersion": "2010-09-09",
		"Description":              "The roles of a Reclaim pipeline. reclaim init regenerates this template from its Metadata.",
		"Metadata":                 object{"Reclaim": s, "cfn-lint": lintSettings},
		"Resources":                resources,
	})
	if err != nil {
		return Setup{}, err
	}
	return ParseSetup([]byte(text))
}

// roleResources returns a role and its managed policies, by logical ID.
func (s Spec) roleResources(role Role, policy access.Policy, former Setup) object {
	resources := object{}
	var attached []object
	for i, part := range policy.Split() {
		id := fmt.Sprint(logicalIDs[role], i+1)
		resources[id] = object{"Type": "AWS::IAM::ManagedPolicy", "Properties": object{"PolicyDocument": part}}
		attached = append(attached, object{"Ref": id})
	}
	properties := object{
		"RoleName":                 s.roleName(role),
		"AssumeRolePolicyDocument": s.trustPolicy(role),
		"ManagedPolicyArns":        attached,
	}
	for _, name := range keptProperties {
		if kept := former.role(role).Get(name); kept.IsSet() {
			properties[name] = kept.Plain()
		}
	}
	resources[logicalIDs[role]] = object{"Type": "AWS::IAM::Role", "Properties": properties}
	return resources
}

func (s Spec) trustPolicy(role Role) object {
	provider := "arn:${AWS::Partition}:iam::${AWS::AccountId}:oidc-provider/" + s.issuer()
	equals := object{s.issuer() + ":aud": audience}
	condition := object{"StringEquals": equals, "StringLike": object{s.issuer() + ":sub": s.subjects(role)}}
	switch ref := s.requiredRef(role); {
	case ref != "" && s.mayLackRefKey(): // StringEquals would lock every job out there.
		condition["StringEqualsIfExists"] = object{refKey: ref}
	case ref != "":
		equals[refKey] = ref
	}
	return object{"Version": "2012-10-17", "Statement": []object{{
		"Effect":    "Allow",
		"Action":    "sts:AssumeRoleWithWebIdentity",
		"Principal": object{"Federated": object{"Fn::Sub": provider}},
		"Condition": condition,
	}}}
}

// ParseSetup reads a setup template. The caller must check the Spec before generating anything from it, because anyone
// who can open a pull request can edit the template.
func ParseSetup(text []byte) (Setup, error) {
	var template struct {
		Metadata  struct{ Reclaim Spec }
		Resources value.Value
	}
	err := json.Unmarshal(text, &template)
	if err != nil {
		return Setup{}, words.SetupNotJSON.With(err)
	}
	spec := template.Metadata.Reclaim
	if spec.Name == "" || len(spec.Regions) == 0 {
		return Setup{}, words.SetupWithoutMetadata.With()
	}
	return Setup{Spec: spec, Text: string(text), resources: template.Resources}, nil
}

// Exists reports whether there is a template.
func (s Setup) Exists() bool { return s.Text != "" }

func (s Setup) role(role Role) value.Value {
	return s.resources.Get(logicalIDs[role]).Get("Properties")
}

// statements returns the statements of the policies that the template attaches to a role.
func (s Setup) statements(role Role) (statements []value.Value) {
	for _, attached := range s.role(role).Get("ManagedPolicyArns").Items() {
		policy := s.resources.Get(attached.Get("Ref").Reveal()).Get("Properties").Get("PolicyDocument")
		statements = append(statements, policy.Get("Statement").AsList()...)
	}
	return statements
}

// Granted returns what the template's policies allow or deny each role without a condition.
func (s Setup) Granted() Policies {
	granted := Policies{}
	for _, role := range Roles {
		for _, statement := range s.statements(role) {
			if !statement.Get("Condition").IsSet() {
				read := access.Allow("", texts(statement.Get("Action")), texts(statement.Get("Resource"))...)
				read.Effect = statement.Get("Effect").Reveal()
				granted[role] = append(granted[role], read)
			}
		}
	}
	return granted
}

// PlannerExcess returns the actions that the plan role has on every resource, but that no pull request should get, as
// in the templates of version 0.8 and earlier. plannerMay tells the harmless actions.
func (s Setup) PlannerExcess(plannerMay func(action string) bool) (actions []string) {
	mayDecryptDirectly := !slices.ContainsFunc(s.statements(Planner), deniesDirectDecryption)
	for _, p := range permissionsOf(Planner, s.Granted()[Planner]) {
		isExcess := !plannerMay(p.Action) || (p.Action == access.Decrypt && mayDecryptDirectly)
		if p.Resource == "*" && isExcess {
			actions = append(actions, p.Action)
		}
	}
	return lists.Unique(actions)
}

func deniesDirectDecryption(statement value.Value) bool {
	isAboutDirectCalls := statement.Get("Condition").Get("Null").Get(access.ViaService).Reveal() == "true"
	return statement.Get("Effect").Reveal() == "Deny" && isAboutDirectCalls &&
		slices.Contains(texts(statement.Get("Action")), access.Decrypt)
}

func texts(v value.Value) []string { return lists.Map(v.AsList(), value.Value.Reveal) }

// trustConditions returns the conditions of a role's trust policy that have one of the operators.
func (s Setup) trustConditions(role Role, operators ...string) (conditions []value.Value) {
	for _, statement := range s.role(role).Get("AssumeRolePolicyDocument").Get("Statement").AsList() {
		for _, operator := range operators {
			conditions = append(conditions, statement.Get("Condition").Get(operator))
		}
	}
	return conditions
}

// trustedRefs returns the branches to which a role's trust policy restricts its subjects.
func (s Setup) trustedRefs(role Role) (refs []string) {
	for _, condition := range s.trustConditions(role, "StringEquals", "StringEqualsIfExists") {
		refs = append(refs, texts(condition.Get(refKey))...)
	}
	return refs
}

// trusted describes the tokens that a role's trust policy admits.
func (s Setup) trusted(role Role) string {
	var subjects []string
	for _, condition := range s.trustConditions(role, "StringLike") {
		for _, key := range condition.Fields().Keys() {
			subjects = append(subjects, texts(condition.Get(key))...)
		}
	}
	described := strings.Join(subjects, ", ")
	if refs := s.trustedRefs(role); len(refs) > 0 {
		described += " (only on " + strings.Join(refs, ", ") + ")"
	}
	return described
}
