package assembly

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"reclaim/engine/words"
)

func TestAMissingLookupRefusesOnlyTheStacksThatItMayAffect(t *testing.T) { // S52
	const ofProd = `'account': 'prod'`
	const zonesOfProd = ofProd + `, 'dummyValue': ['dummy1a', 'dummy1b']`
	const parameterOfProd = ofProd + `, 'dummyValue': 'dummy-value-for-/org/Id'`
	for name, c := range map[string]struct {
		provider, props, template, nested, tags string
		refused                                 bool
	}{
		"another account":            {props: zonesOfProd},
		"an empty string is no sign": {props: `'account': 'prod', 'dummyValue': {'id': 'DUMMY', 'name': ''}`},
		"its own account":            {props: `'account': 'dev', 'dummyValue': 'dummy'`, refused: true},
		"a dummy in the template":    {props: zonesOfProd, template: `'A': 'zone dummy1b'`, refused: true},
		"a dummy in a key":           {props: zonesOfProd, template: `'Subnetdummy1b': {}`, refused: true},
		"a dummy in a nested stack":  {props: zonesOfProd, nested: `'A': 'dummy1a'`, refused: true},
		"a dummy in a stack tag":     {props: zonesOfProd, tags: `'zone': 'dummy1a'`, refused: true},
		"an escaped dummy":           {props: `'account': 'prod', 'dummyValue': {'a': ['x\\y']}`, template: `'A': 'x\\y'`, refused: true},
		"an unreadable template":     {props: zonesOfProd, template: `,`, refused: true},
		"no account":                 {props: `'dummyValue': 'dummy'`, refused: true},
		"no dummy value":             {props: `'account': 'prod'`, refused: true},
		"a dummy without strings":    {props: `'account': 'prod', 'dummyValue': 3`, refused: true},

		"a real VPC":          {provider: VPCProvider, props: ofProd, template: `'A': 'vpc-12345678 logs-123456789012'`},
		"a dummy subnet":      {provider: VPCProvider, props: ofProd, template: `'A': 'p-67890'`, refused: true},
		"a dummy route table": {provider: VPCProvider, props: ofProd, template: `'A': 'rtb-57890p'`, refused: true},
		"a dummy CIDR block":  {provider: VPCProvider, props: ofProd, template: `'A': '1.2.3.4/5'`, refused: true},
		"a real image":        {provider: ImageProvider, props: ofProd, template: `'A': 'ami-12345678'`},
		"brackets in JSON":    {props: ofProd + `, 'dummyValue': '[]'`, template: `'A': [], 'B': 'x = []'`},
		"braces in JSON":      {props: ofProd + `, 'dummyValue': '{}'`, template: `'A': {}`, nested: `'A': 'f() {}'`},
		"brackets as a value": {props: ofProd + `, 'dummyValue': '[]'`, template: `'A': '[]'`, refused: true},

		"a real parameter": {provider: ParameterProvider, props: parameterOfProd, template: `'A': '/org/Id'`},
		"a dummy that the app made a name of": {provider: ParameterProvider, props: parameterOfProd,
			template: `'A': 'jobs-dummy-value-for--org-id'`, refused: true},
		"a dummy that the app made a variable of": {provider: ParameterProvider, props: parameterOfProd,
			template: `'A': 'DUMMY_VALUE_FOR__ORG_ID'`, refused: true},
		"a parameter's own default": {provider: ParameterProvider, props: ofProd + `, 'dummyValue': 'basic'`,
			template: `'A': 'basic'`, refused: true},
	} {
		t.Run(name, func(t *testing.T) {
			a, err := Read(folder(t, map[string]string{
				manifestName: `{'missing': [{'key': 'k', 'provider': '` + c.provider + `', 'props': {` + c.props + `}}], 'artifacts': {
					'a': {'type': 'cdk:asset-manifest', 'properties': {'file': 'a.json'}},
					'Dev': {STACK, 'environment': 'aws://dev/r', 'dependencies': ['a'],
						'properties': {'templateFile': 'dev.json', 'tags': {` + c.tags + `}}}}}`,
				"a.json":                 `{'files': {'n': {'source': {'path': 'n.nested.template.json'}, 'destinations': {'d': {}}}}}`,
				"dev.json":               `{` + c.template + `}`,
				"n.nested.template.json": `{` + c.nested + `}`,
			}))
			if err != nil {
				t.Fatal(err)
			}
			err = a.Check(a.Stacks...)
			if c.refused {
				wantCode(t, err, words.AssemblyMissing)
			} else if err != nil {
				t.Error(err)
			}
		})
	}
}

func TestAStackWithoutAnAccountIsCheckedWhereItIsDeployed(t *testing.T) {
	a, err := Read(folder(t, map[string]string{"t.json": `{}`, manifestName: `{
		'missing': [{'key': 'k', 'props': {'account': 'prod', 'dummyValue': 'dummy'}}],
		'artifacts': {'Any': {STACK, 'environment': 'aws://unknown-account/r', 'properties': {'templateFile': 't.json'}}}}`}))
	if err != nil {
		t.Fatal(err)
	}
	if early, late := a.Check(a.Stacks...), a.Stacks[0].CheckLookups("dev"); early != nil || late != nil {
		t.Errorf("refused for another account: %v, %v", early, late)
	}
	wantCode(t, a.Stacks[0].CheckLookups("prod"), words.AssemblyMissing)
}

func TestAStackWithItsOwnDummyDoesNotBlameAnotherAccount(t *testing.T) {
	a, err := Read(folder(t, map[string]string{"t.json": `{'A': 'vpc-12345'}`, manifestName: `{
		'missing': [{'key': 'prod-vpc', 'provider': 'vpc-provider', 'props': {'account': 'prod'}},
			{'key': 'dev-vpc', 'provider': 'vpc-provider', 'props': {'account': 'dev'}}],
		'artifacts': {'Dev': {STACK, 'environment': 'aws://dev/r', 'properties': {'templateFile': 't.json'}}}}`}))
	if err != nil {
		t.Fatal(err)
	}
	err = a.Check(a.Stacks...)
	if err == nil || !strings.Contains(err.Error(), "dev-vpc") || strings.Contains(err.Error(), "prod-vpc") {
		t.Errorf("got %v", err)
	}
}

func TestALookupOfADummyValueIsNotBlamed(t *testing.T) {
	const vpc = `{'key': 'by-id', 'provider': 'vpc-provider', 'props': {'account': 'dev', 'filter': {'vpc-id': 'vpc-12345'}}}`
	for missing, blamed := range map[string]string{
		vpc: "by-id",
		vpc + `, {'key': 'balancer', 'provider': 'load-balancer', 'props': {'account': 'dev', 'dummyValue': {'vpcId': 'vpc-12345'}}}`: "balancer",
		`{'key': 'by-id', 'provider': 'security-group', 'props': {'account': 'dev', 'vpcId': 'vpc-12345'}},
			{'key': 'by-name', 'provider': 'vpc-provider', 'props': {'account': 'prod'}}`: "by-name",
	} {
		a, err := Read(folder(t, map[string]string{"t.json": `{'A': 'vpc-12345'}`, manifestName: `{'missing': [` + missing + `],
			'artifacts': {'Dev': {STACK, 'environment': 'aws://dev/r', 'properties': {'templateFile': 't.json'}}}}`}))
		if err != nil {
			t.Fatal(err)
		}
		err = a.Check(a.Stacks...)
		if err == nil || !strings.Contains(err.Error(), blamed) || strings.Count(err.Error(), "dummy value") != 1 {
			t.Errorf("got %v, want only %s", err, blamed)
		}
	}
}

func TestAHugeManifestIsRefused(t *testing.T) {
	dir := folder(t, map[string]string{manifestName: `{}`})
	if err := os.Truncate(filepath.Join(dir, manifestName), maxFileSize+1); err != nil {
		t.Fatal(err)
	}
	if _, err := Read(dir); err == nil || !strings.Contains(err.Error(), "256 MiB") {
		t.Errorf("got %v", err)
	}
}
