//go:build long

package operator

import (
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"

	"reclaim/engine/support/lists"
)

// A project is how the app's source is kept. It stays the same through a story.
type project struct {
	cdk      bool // the stacks are a CDK assembly, and not a list in reclaim.yaml
	named    bool // the assembly gives each stack a name that differs from its path
	standing bool // reclaim.yaml approves all that a pattern can
	shared   bool // a second app has a stack in the store
	team     bool // the store is a team's
	guarded  bool // the first commit forbids to replace or delete a table, and all later ones lift that

	hasService bool // see service
	keepsData  bool // the operator lets go of removed data where it can
}

// namePrefix stands before the path in the name of a stack of a named project.
const namePrefix = "store-"

// nameOf returns what the account calls one of the app's stacks. The operator thinks in paths; see pathOf.
func (p project) nameOf(stack string) string {
	if p.cdk && p.named {
		return namePrefix + stack
	}
	return stack
}

func pathOf(name string) string { return strings.TrimPrefix(name, namePrefix) }

// tree is a JSON object. JSON is YAML too.
type tree = map[string]any

// password is the value of the secret.
const password = "correct-horse-battery"

// files returns a commit's files by their paths. The templates of the broken stacks have a typo.
func (p project) files(c commit, broken ...string) map[string]tree {
	settings := tree{"allow": tree{"revisions": true}}
	if p.standing {
		settings["allow"] = tree{"revisions": true, "delete": "*", "replace": "*"}
	}
	if len(c.moved) > 0 {
		settings["moved"] = lists.Map(c.moved, entry)
	}
	files := map[string]tree{"reclaim.yaml": settings}
	listed, artifacts := tree{}, tree{}
	for _, stack := range stacks {
		template := c.template(p, stack)
		if slices.Contains(broken, stack) {
			template["Outputs"].(tree)["Typo"] = tree{"Value": tree{"Ref": "Nothing"}}
		}
		if c.hasQueue && stack == queueStack {
			addQueue(template, queueForm{})
		}
		if p.hasService {
			c.addService(template, stack)
			files[path.Join(path.Dir(p.templateFile(stack)), codeFolder, "index.json")] = tree{"code": c.code}
		}
		files[p.templateFile(stack)] = template
		if p.cdk {
			artifacts[stack] = c.artifact(p, stack)
		} else {
			listed[stack] = tree{"template": stack + ".json"}
		}
	}
	if p.cdk {
		files["cdk.out/manifest.json"] = tree{"version": "36.0.0", "artifacts": artifacts}
	} else {
		settings["stacks"] = listed
	}
	return p.withNever(files)
}

func (p project) templateFile(stack string) string {
	if p.cdk {
		return "cdk.out/" + stack + ".json"
	}
	return stack + ".json"
}

// withNever sets the patterns under never in every stack of a guarded project. Without any, it lifts them.
func (p project) withNever(files map[string]tree, patterns ...string) map[string]tree {
	if !p.guarded {
		return files
	}
	entries := tree{}
	for _, stack := range stacks {
		entry := tree{"never": tree{"replace": append([]string{}, patterns...), "delete": append([]string{}, patterns...)}}
		if !p.cdk {
			entry["template"] = stack + ".json"
		}
		entries[p.nameOf(stack)] = entry
	}
	files["reclaim.yaml"]["stacks"] = entries
	return files
}

// entry is a move as reclaim.yaml has it.
func entry(m move) string {
	if m.crossesStacks() {
		return m.String()
	}
	return m.from.id + "=" + m.to.id
}

// artifact is a stack's entry in the manifest of an assembly.
func (c commit) artifact(p project, stack string) tree {
	needed := []string{}
	if p.hasService && stack == readerStack {
		needed = append(needed, writerStack)
	}
	for _, user := range c.in(stack) {
		used := c.find(user.uses)
		if used != nil && used.stack != stack && !slices.Contains(needed, used.stack) {
			needed = append(needed, used.stack)
		}
	}
	return tree{
		"type":         "aws:cloudformation:stack",
		"environment":  "aws://unknown-account/unknown-region",
		"properties":   tree{"templateFile": stack + ".json", "stackName": p.nameOf(stack)},
		"dependencies": needed,
	}
}

func (c commit) template(p project, stack string) tree {
	parameters, resources, outputs := tree{}, tree{}, tree{}
	for _, r := range c.in(stack) {
		resources[r.id()] = c.declaration(p, r)
		if r.kind == secret {
			parameters["Password"] = tree{"Type": "String", "NoEcho": true}
		}
		for _, user := range c.usersOf(r.number) {
			switch {
			case user.stack == stack:
			case user.weak:
				outputs[outputFor(user)] = tree{"Value": tree{"Ref": r.id()}}
			default:
				outputs[outputFor(user)] = tree{"Value": tree{"Ref": r.id()}, "Export": tree{"Name": exportFor(user, r)}}
			}
		}
	}
	return tree{"Parameters": parameters, "Resources": resources, "Outputs": outputs}
}

func outputFor(user resource) string { return fmt.Sprint("For", user.number) }

func exportFor(user, used resource) string {
	switch used.export {
	case byUser:
		return fmt.Sprintf("%s-for-%d", used.stack, user.number)
	case byID:
		return fmt.Sprintf("%s-%s-for-%d", used.stack, used.id(), user.number)
	}
	return fmt.Sprintf("%s-%d-%d-for-%d", used.stack, used.number, used.key, user.number)
}

func (c commit) declaration(p project, r resource) tree {
	var declared tree
	switch r.kind {
	case table:
		declared = tree{"Type": "AWS::DynamoDB::Table", "Properties": tableProperties(r)}
	case topic:
		declared = tree{"Type": "AWS::SNS::Topic", "Properties": tree{"DisplayName": c.displayName(p, r)}}
	case layer:
		content := tree{"S3Bucket": "code", "S3Key": fmt.Sprintf("%d.zip", r.setting)}
		declared = tree{"Type": "AWS::Lambda::LayerVersion", "Properties": tree{"LayerName": fmt.Sprint(layer, r.number), "Content": content}}
	case secret:
		properties := tree{"SecretString": tree{"Ref": "Password"}, "Description": fmt.Sprint("setting ", r.setting)}
		declared = tree{"Type": "AWS::SecretsManager::Secret", "Properties": properties}
	}
	if r.retained {
		declared["DeletionPolicy"] = "Retain"
		declared["UpdateReplacePolicy"] = "Retain"
	}
	return declared
}

func tableProperties(r resource) tree {
	properties := tree{
		"BillingMode":                      "PAY_PER_REQUEST",
		"AttributeDefinitions":             []tree{{"AttributeName": keyName(r.key), "AttributeType": "S"}},
		"KeySchema":                        []tree{{"AttributeName": keyName(r.key), "KeyType": "HASH"}},
		"PointInTimeRecoverySpecification": tree{"PointInTimeRecoveryEnabled": r.backups},
		"Tags":                             []tree{{"Key": "setting", "Value": fmt.Sprint(r.setting)}},
	}
	if r.named {
		properties["TableName"] = fixedName(r)
	}
	return properties
}

func keyName(key int) string { return fmt.Sprint("key", key) }

func fixedName(r resource) string {
	return fmt.Sprintf("shop-%s%d-%s", table, r.number, keyName(r.key))
}

// displayName makes a topic tell, in the cloud, which resource it is meant to use and which object it has got. userOf reads that.
func (c commit) displayName(p project, user resource) any {
	used := c.find(user.uses)
	if used == nil {
		return fmt.Sprintf("topic %d setting %d", user.number, user.setting)
	}
	var reference tree
	switch {
	case used.stack == user.stack:
		reference = tree{"Ref": used.id()}
	case user.weak:
		reference = tree{"Fn::GetStackOutput": tree{"StackName": p.nameOf(used.stack), "OutputName": outputFor(user)}}
	default:
		reference = tree{"Fn::ImportValue": exportFor(user, *used)}
	}
	text := fmt.Sprintf(userFormat, user.number, user.setting, user.weak, used.number, keyName(used.key), "")
	return tree{"Fn::Join": []any{"", []any{text, reference}}}
}

const userFormat = "%d %d %t wants %d %s at %s"

func encode(v any) string { return string(must(json.Marshal(v))) }
