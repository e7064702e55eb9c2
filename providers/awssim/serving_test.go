package awssim

import (
	"testing"

	"reclaim/providers/awssim/models"
)

// serves returns the value at a path of what an alias or stage serves.
func (k control) serves(id, path string) string {
	k.Helper()
	state := k.cloud.State()
	served := state.ServedBy(find(state.Resources, func(r *Resource) bool { return r.ID == id }))
	if served == nil {
		k.Fatalf("%s serves nothing", id)
	}
	return models.Text(served.Frozen, path)
}

func TestAStageServesTheMethodsThatItsDeploymentFroze(t *testing.T) {
	k := newControl(t, Config{})
	api := k.made(restAPIType, `{"Name":"shop"}`)
	root := k.property(restAPIType, api, "RootResourceId")
	const methodModel = `{"RestApiId":%q,"ResourceId":%q,"HttpMethod":%q,"AuthorizationType":"NONE"}`
	get := k.made(restMethodType, methodModel, api, root, "GET")
	put := k.made(restMethodType, methodModel, api, root, "PUT")
	deploy := func() string {
		return k.property(restDeploymentType, k.made(restDeploymentType, `{"RestApiId":%q}`, api), "DeploymentId")
	}
	stage := k.made(restStageType, `{"RestApiId":%q,"StageName":"live","DeploymentId":%q}`, api, deploy())
	methods := func() string {
		state := k.cloud.State()
		frozen := state.ServedBy(find(state.Resources, func(r *Resource) bool { return r.ID == stage })).Frozen
		var text string
		for _, route := range sortedKeys(frozen) {
			text += route + " " + models.Text(asObject(frozen[route]), "AuthorizationType") + ";"
		}
		return text
	}

	k.setCode(restMethodType, get, `{"AuthorizationType":"AWS_IAM"}`)
	k.deleteCode(restMethodType, put)
	k.want("before a new deployment", methods(), "GET / NONE;PUT / NONE;")
	k.setCode(restStageType, stage, `{"DeploymentId":"`+deploy()+`"}`)
	k.want("after it", methods(), "GET / AWS_IAM;")
}

func TestAnAPIWithoutMethodsCannotBeDeployed(t *testing.T) {
	k := newControl(t, Config{LikeAWS: true})
	for api, want := range map[string]string{
		`{"Name":"bare"}`:                                   "InvalidRequest",
		`{"Name":"empty","Body":{"paths":{}}}`:              "InvalidRequest",
		`{"Name":"shop","Body":{"paths":{"/":{"get":{}}}}}`: "",
	} {
		k.want(api, k.createCode(restDeploymentType, `{"RestApiId":%q}`, k.made(restAPIType, "%s", api)), want)
	}
}

func TestAStateMachineAliasServesTheDefinitionThatItsVersionFroze(t *testing.T) {
	k := newControl(t, Config{})
	machine := k.made(machineType, `{"RoleArn":"arn:aws:iam::999999999999:role/run","DefinitionString":"one"}`)
	const versionModel = `{"StateMachineArn":%q}`
	first := k.made(machineVersionType, versionModel, machine)
	k.want("a version of the same revision", k.createCode(machineVersionType, versionModel, machine), "AlreadyExists")
	alias := k.made(machineAliasType, `{"Name":"live","RoutingConfiguration":[{"StateMachineVersionArn":%q,"Weight":100}]}`, first)
	k.want("the alias's ARN", alias, machine+":live")

	k.setCode(machineType, machine, `{"DefinitionString":"two"}`)
	second := k.made(machineVersionType, versionModel, machine)
	k.want("before the alias moves", k.serves(alias, "DefinitionString"), "one")
	k.want("the delete of a version in use", k.deleteCode(machineVersionType, first), "InvalidRequest")
	preference := `"DeploymentPreference":{"Type":"ALL_AT_ONCE","StateMachineVersionArn":"` + second + `"}`
	k.want("a move beside the routes that were read", k.setCode(machineAliasType, alias, `{`+preference+`}`), "InvalidRequest")
	k.want("a move without them", k.setCode(machineAliasType, alias, `{"RoutingConfiguration":null,`+preference+`}`), "")
	k.want("after it", k.serves(alias, "DefinitionString"), "two")
}
