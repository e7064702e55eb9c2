package assembly

import (
	"slices"
	"testing"
)

func TestTheStacksOfAPipelineAreFound(t *testing.T) {
	pipeline := func(action string) string {
		return `'P': {'Type': 'AWS::CodePipeline::Pipeline', 'Properties': {'Stages': [{'Actions': [` + action + `]}]}}`
	}
	action := func(settings, more string) string {
		return pipeline(`{'ActionTypeId': {'Provider': 'CloudFormation'}, 'Configuration': {` + settings + `}` + more + `}`)
	}
	project := func(spec string) string {
		return `'B': {'Type': 'AWS::CodeBuild::Project', 'Properties': {'Source': {'BuildSpec': ` + spec + `}}}`
	}
	build := func(command string) string {
		return pipeline("") + "," + project(`'{\n \'commands\': [\n \'`+command+`\'\n ]\n}'`)
	}
	const (
		prepare   = `'ActionMode': 'CHANGE_SET_REPLACE', 'StackName': 'app'`
		farRegion = `, 'Region': 'us-east-1'`
		farRole   = `, 'RoleArn': {'Fn::Join': ['', ['arn:', {'Ref': 'AWS::Partition'}, ':iam::222222222222:role/deploy']]}`
		joined    = `{'Fn::Join': ['', ['region: ', {'Ref': 'AWS::Region'}, '\n- cdk -a . deploy Pipe --verbose']]}`
	)
	for name, c := range map[string]struct {
		resources, nested string
		want              []string
	}{
		"by its template":            {resources: action(prepare+`, 'TemplatePath': 'Out::assembly-Far/App.json'`, ""), want: []string{"Far/App"}},
		"from a folder":              {resources: action(prepare+`, 'TemplatePath': 'Out::cdk.out/App.json'`, ""), want: []string{"App"}},
		"under another name":         {resources: action(`'ActionMode': 'CREATE_UPDATE', 'StackName': 'x', 'TemplatePath': 'Out::App.json'`, ""), want: []string{"App"}},
		"by its name":                {resources: action(prepare, ""), want: []string{"App"}},
		"in another account":         {resources: action(prepare, farRegion+farRole), want: []string{"Far/App"}},
		"not in another region":      {resources: action(prepare, farRegion)},
		"not by a delete":            {resources: action(`'ActionMode': 'DELETE_ONLY', 'StackName': 'app'`, "")},
		"from a nested stack":        {nested: action(prepare, ""), want: []string{"App"}},
		"itself and what it needs":   {resources: build("cdk -a . deploy Pipe --require-approval=never"), want: []string{"Support", "Pipe"}},
		"itself, beside a reference": {resources: pipeline("") + "," + project(joined), want: []string{"Support", "Pipe"}},
		"itself, by the action":      {resources: pipeline(`{'Name': 'SelfMutate', 'ActionTypeId': {'Provider': 'CodeBuild'}}`), want: []string{"Support", "Pipe"}},
		"exclusively":                {resources: build("npx cdk deploy --exclusively Pipe"), want: []string{"Pipe"}},
		"as the last word":           {resources: build("npx cdk deploy Far/App"), want: []string{"Far/App"}},
		"not by a synthesis":         {resources: build("npx cdk synth Pipe && echo deploy Pipe")},
		"not without a pipeline":     {resources: project(`'cdk deploy Pipe'`)},
	} {
		t.Run(name, func(t *testing.T) {
			const here = `STACK, 'environment': 'aws://111111111111/eu-west-1'`
			all, err := Read(folder(t, map[string]string{
				manifestName: `{'artifacts': {
					'App': {` + here + `, 'properties': {'templateFile': 'App.json', 'stackName': 'app'}},
					'Pipe': {` + here + `, 'properties': {'templateFile': 'Pipe.json'}, 'dependencies': ['Support', 'assets']},
					'Support': {STACK, 'properties': {'templateFile': 'Support.json'}},
					'assets': {'type': 'cdk:asset-manifest', 'properties': {'file': 'assets.json'}},
					'far': {'type': 'cdk:cloud-assembly', 'properties': {'directoryName': 'assembly-Far'}}}}`,
				"assembly-Far/" + manifestName: `{'artifacts': {'App': {STACK, 'displayName': 'Far/App', 'environment': 'aws://222222222222/us-east-1',
					'properties': {'templateFile': 'App.json', 'stackName': 'app'}}}}`,
				"assets.json":                `{'files': {'a': {'source': {'path': 'Inner.nested.template.json'}, 'destinations': {'d': {}}}}}`,
				"Pipe.json":                  `{'Resources': {` + c.resources + `}}`,
				"Inner.nested.template.json": `{'Resources': {` + c.nested + `}}`,
			}))
			if err != nil {
				t.Fatal(err)
			}
			got := Paths(slices.DeleteFunc(slices.Clone(all.Stacks), func(s *Stack) bool { return s.Pipeline() == nil }))
			if !slices.Equal(got, c.want) {
				t.Errorf("the pipeline deploys %q, want %q", got, c.want)
			}
		})
	}
}
