package apigatewayv2

import (
	"testing"

	"reclaim/engine/model/value"
)

func TestRoutesThatDifferInAVariablesNameExcludeEachOther(t *testing.T) {
	route := func(key string) value.Map { return value.Map{"ApiId": value.Of("a1"), "RouteKey": value.Of(key)} }
	for key, want := range map[string]string{"GET /pets/{petId}": "RouteKey", "GET /pets/id": "", "GET /vets/{id}": "", "PUT /pets/{id}": ""} {
		if got := routeSchema().Contested(route("GET /pets/{id}"), route(key)); got != want {
			t.Errorf("%s contests %q, want %q", key, got, want)
		}
	}
}
