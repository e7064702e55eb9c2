package scenarios

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"reclaim/engine/support/lists"
	"reclaim/providers/awssim"
)

const (
	managedPolicyType = "AWS::IAM::ManagedPolicy"
	plainTableType    = "AWS::DynamoDB::Table"
	globalTableType   = "AWS::DynamoDB::GlobalTable"
)

// A featureApp is the function Api, whose code needs a variable and a grant for each of its tables. It may also need
// layers, memory and the indexes of the table Table.
type featureApp struct {
	policyType   string         // "" for a policy in the role
	code         int            // rises with each edit of the code
	tables       map[string]int // the generation of each feature's table
	layers       []string
	layerVersion int    // of each layer; 0 for the first. A later version also serves earlier code
	hasMachine   bool   // a state machine has the same role, and a step for each table
	memory       int    // 0 for the default
	tableType    string // "" without the table
	indexes      []string
	peers        []string // further functions, with the same role, code and settings

	handler    string // "" for run
	runtime    string // "" for python3.13
	variables  string // further variables, in YAML's flow style
	properties string // further properties of the functions, likewise
	extra      string // further resources
}

// withFeatures returns an app with a separate policy, some code, and a table for each feature.
func withFeatures(code int, features ...string) featureApp {
	app := featureApp{policyType: "AWS::IAM::Policy", code: code, tables: map[string]int{}}
	for _, feature := range features {
		app.tables[feature] = 0
	}
	return app
}

// with returns the app after a change.
func (a featureApp) with(change func(*featureApp)) featureApp {
	change(&a)
	return a
}

func tableOf(feature string, generation int) string { return fmt.Sprintf("%s-%d", feature, generation) }

const layerPrefix = "arn:aws:lambda:eu-west-1:111122223333:layer:"

func layerARN(name string) string { return featureApp{}.layerARN(name) }

func (a featureApp) layerARN(name string) string {
	return fmt.Sprint(layerPrefix, name, ":", max(a.layerVersion, 1))
}

func flow(items ...string) string { return strings.Join(lists.Without(items, ""), ", ") }

func (a featureApp) template() string {
	statements := []string{`{Sid: Logs, Effect: Allow, Action: "logs:PutLogEvents", Resource: "*"}`}
	for _, feature := range lists.SortedKeys(a.tables) {
		statements = append(statements, fmt.Sprintf(
			`{Sid: %s, Effect: Allow, Action: "dynamodb:PutItem", Resource: "arn:aws:dynamodb:eu-west-1:123456789012:table/%s"}`,
			feature, tableOf(feature, a.tables[feature])))
	}
	document := `PolicyDocument: {Version: "2012-10-17", Statement: [` + flow(statements...) + "]}"
	inRole, separate, dependsOn := "Policies: [{PolicyName: app, "+document+"}]", "", "Role"
	if a.policyType != "" {
		holder := map[string]string{
			"AWS::IAM::Policy":     "Roles: [!Ref Role], PolicyName: app",
			"AWS::IAM::RolePolicy": "RoleName: !Ref Role, PolicyName: app",
			managedPolicyType:      "Roles: [!Ref Role]",
		}[a.policyType]
		inRole, separate, dependsOn = "", "Policy: {Type: "+a.policyType+", Properties: {"+holder+", "+document+"}}", "Policy"
	}
	if a.tableType != "" {
		dependsOn = "[" + dependsOn + ", Table]"
	}
	functions := lists.Map(append([]string{"Api"}, a.peers...), func(id string) string { return a.function(id, dependsOn) })
	return fmt.Sprintf(`Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}
      %s
  %s
%s%s%s%s`, inRole, separate, a.table(), strings.Join(functions, ""), a.machine(), a.extra)
}

// machine names neither the policy nor the table Table.
func (a featureApp) machine() string {
	if !a.hasMachine {
		return ""
	}
	tables := lists.Map(lists.SortedKeys(a.tables), func(feature string) string { return "table/" + tableOf(feature, a.tables[feature]) })
	return fmt.Sprintf(`  Flow:
    Type: AWS::StepFunctions::StateMachine
    Properties: {RoleArn: !GetAtt Role.Arn, Definition: {StartAt: Step, States: {Step: {Type: Pass, Result: [%s], End: true}}}}
`, flow(tables...))
}

func (a featureApp) function(id, dependsOn string) string {
	variables := lists.Map(lists.SortedKeys(a.tables), func(feature string) string { return feature + ": " + tableOf(feature, a.tables[feature]) })
	properties := []string{
		"Role: !GetAtt Role.Arn, Runtime: " + cmp.Or(a.runtime, "python3.13") + ", Handler: index." + cmp.Or(a.handler, "run"),
		fmt.Sprintf(`Code: {ZipFile: "release = %d"}`, a.code),
		"Environment: {Variables: {" + flow(append(variables, a.variables)...) + "}}",
		a.properties,
	}
	if len(a.layers) > 0 {
		properties = append(properties, `Layers: ["`+strings.Join(lists.Map(a.layers, a.layerARN), `", "`)+`"]`)
	}
	if a.memory > 0 {
		properties = append(properties, fmt.Sprint("MemorySize: ", a.memory))
	}
	return fmt.Sprintf("  %s:\n    Type: AWS::Lambda::Function\n    DependsOn: %s\n    Properties:\n      {%s}\n", id, dependsOn, flow(properties...))
}

// table has an index for each name, whose key is the attribute with that name.
func (a featureApp) table() string {
	if a.tableType == "" {
		return ""
	}
	each := func(names []string, format string) string {
		return flow(lists.Map(names, func(name string) string { return fmt.Sprintf(format, name) })...)
	}
	properties := []string{
		"BillingMode: PAY_PER_REQUEST, KeySchema: [{AttributeName: id, KeyType: HASH}]",
		"AttributeDefinitions: [" + each(append([]string{"id"}, a.indexes...), "{AttributeName: %s, AttributeType: S}") + "]",
	}
	ofReplica := ""
	if len(a.indexes) > 0 {
		const index = "{IndexName: %[1]s, KeySchema: [{AttributeName: %[1]s, KeyType: HASH}], Projection: {ProjectionType: ALL}}"
		properties = append(properties, "GlobalSecondaryIndexes: ["+each(a.indexes, index)+"]")
		ofReplica = "GlobalSecondaryIndexes: [" + each(a.indexes, "{IndexName: %s}") + "]"
	}
	if a.tableType == globalTableType {
		properties = append(properties, "Replicas: [{"+flow("Region: eu-west-1", ofReplica)+"}]")
	}
	return fmt.Sprintf("  Table: {Type: %s, Properties: {%s}}\n", a.tableType, flow(properties...))
}

// A liveApp is what the cloud has of a featureApp.
type liveApp struct {
	functions []*awssim.Function
	policies  string // the text of all documents
	indexes   []string
	filling   []string // those that cannot be queried yet
	steps     []string // the tables that the state machine uses
}

var grantedTable = regexp.MustCompile(`table/\w+-\d+`)

func (w world) liveApp() liveApp {
	state := w.Cloud.State()
	live := liveApp{functions: state.Functions}
	for _, role := range state.Roles {
		live.policies += fmt.Sprint(role.Inline)
	}
	for _, table := range state.Tables {
		for _, index := range lists.Filter(table.Globals, func(index *awssim.GlobalIndex) bool { return index.DeletedTill.IsZero() }) {
			live.indexes = append(live.indexes, index.IndexName)
			if time.Now().Before(index.CreatedTill) {
				live.filling = append(live.filling, index.IndexName)
			}
		}
	}
	for _, r := range state.Resources {
		if r.Type == managedPolicyType {
			live.policies += fmt.Sprint(r.Model["PolicyDocument"])
		}
		if r.Type == "AWS::StepFunctions::StateMachine" {
			live.steps = grantedTable.FindAllString(fmt.Sprint(r.Model), -1)
		}
		live.filling = append(live.filling, r.FillingIndex(time.Now()))
		indexes, _ := r.Model["GlobalSecondaryIndexes"].([]any)
		for _, index := range indexes {
			live.indexes = append(live.indexes, fmt.Sprint(index.(members)["IndexName"]))
		}
	}
	slices.Sort(live.indexes)
	return live
}

// function returns the function with a logical ID, or nil.
func (l liveApp) function(id string) *awssim.Function {
	return cmp.Or(lists.Filter(l.functions, func(f *awssim.Function) bool { return strings.Contains(f.Name, "-"+id+"-") })...)
}

func variablesOf(f *awssim.Function) map[string]string {
	return cmp.Or(f.Environment, &awssim.Environment{}).Variables
}

// grantsAndVariables returns the text of the role's policies, and the first function's variables.
func (w world) grantsAndVariables() (policies string, variables map[string]string) {
	live := w.liveApp()
	return live.policies, variablesOf(live.functions[0])
}

// lacks lists what the code of an app needs, and a function does not have.
func (l liveApp) lacks(f *awssim.Function, app featureApp) (missing []string) {
	for feature := range app.tables {
		if table := variablesOf(f)[feature]; table == "" || !strings.Contains(l.policies, "table/"+table) {
			missing = append(missing, feature)
		}
	}
	if f.MemorySize < app.memory {
		missing = append(missing, "memory")
	}
	lacksLayer := func(name string) bool { // Each version has one digit.
		return !slices.ContainsFunc(f.Layers, func(arn string) bool {
			return strings.HasPrefix(arn, layerPrefix+name+":") && arn >= app.layerARN(name)
		})
	}
	lacksIndex := func(name string) bool { return !slices.Contains(l.indexes, name) || slices.Contains(l.filling, name) }
	return slices.Concat(missing, lists.Filter(app.layers, lacksLayer), lists.Filter(app.indexes, lacksIndex))
}

// isExactly reports whether the cloud has an app, and no more.
func (l liveApp) isExactly(app featureApp) bool {
	differs := func(f *awssim.Function) bool {
		hasOtherTable := slices.ContainsFunc(lists.SortedKeys(app.tables), func(feature string) bool {
			return variablesOf(f)[feature] != tableOf(feature, app.tables[feature])
		})
		return hasOtherTable || len(l.lacks(f, app)) > 0 || len(variablesOf(f)) != len(app.tables) || !slices.Equal(f.Layers, lists.Map(app.layers, app.layerARN))
	}
	hasNoMore := len(l.functions) == 1+len(app.peers) && strings.Count(l.policies, "table/") == len(app.tables) && len(l.indexes) == len(app.indexes)
	return hasNoMore && !slices.ContainsFunc(l.functions, differs)
}
