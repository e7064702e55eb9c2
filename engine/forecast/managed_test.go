package forecast_test

import (
	"fmt"
	"testing"

	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

func TestOnlyItsControllerGivesAServiceANewTaskDefinition(t *testing.T) {
	app := func(controller, image string, count int) string {
		return resources(
			declare("Task", "AWS::ECS::TaskDefinition", fmt.Sprintf(`"ContainerDefinitions": [{"Name": "web", "Image": %q}]`, image)),
			declare("Web", "AWS::ECS::Service", fmt.Sprintf(`"TaskDefinition": %s, "DesiredCount": %d,
				"DeploymentController": {"Type": %q}`, ref("Task"), count, controller)))
	}
	inWorld(t, func(w *world) {
		w.build(app("CODE_DEPLOY", "shop:1", 1))
		w.rows(w.forecast(app("CODE_DEPLOY", "shop:1", 2)), "Web update")
		w.says(w.forecast(app("CODE_DEPLOY", "shop:2", 1)), "Web", words.FailsManaged)
		if service := w.forecast(app("ECS", "shop:2", 1)).Item("Web", 0); service.Outlook.Fails.Has(words.FailsManaged) {
			w.Errorf("the service leaves CodeDeploy, but fails: %v", service.Outlook.Fails)
		}
	})
}

func TestAClusterManagesTheEngineVersionOfItsInstances(t *testing.T) {
	instance := func(more string) string {
		return resources(declare("Writer", "AWS::RDS::DBInstance",
			more+`"DBClusterIdentifier": "shop", "Engine": "aurora-postgresql", "DBInstanceClass": "db.r6g.large"`))
	}
	inWorld(t, func(w *world) {
		w.build(instance(`"EngineVersion": "16.4",`))
		w.says(w.forecast(instance(`"EngineVersion": "16.6",`)), "Writer", words.ForecastManaged)
		w.rows(w.forecast(instance("")), "Writer update")
	})
}

func TestANewRouteNeedsAnUnusedKey(t *testing.T) {
	api := declare("Api", "AWS::ApiGatewayV2::Api", `"Name": "shop", "ProtocolType": "HTTP"`)
	route := func(key string) string {
		return declare("Route", "AWS::ApiGatewayV2::Route", fmt.Sprintf(`"ApiId": %s, "RouteKey": %q`, ref("Api"), key))
	}
	inWorld(t, func(w *world) {
		w.build(resources(api))
		id := w.forecast(resources(api)).Item("Api", 0).Physical
		w.must(w.cloud.Do(awssim.Action{Service: "apigateway", Op: "CreateRoute", Params: map[string]any{"apiId": id, "routeKey": "GET /orders"}}))
		w.says(w.forecast(resources(api, route("GET /orders"))), "Route", words.FailsKeyTaken)
		if added := w.forecast(resources(api, route("GET /carts"))).Item("Route", 0); added.Outlook.WouldFail() {
			w.Errorf("a route with an unused key fails: %v", added.Outlook.Fails)
		}
	})
}
