package cloudcontrol

import (
	"errors"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
)

func TestAnOpenAPIDocumentDefinesOnlyItsOwnMethods(t *testing.T) {
	const items = `"Body": {"paths": {"/items": {"get": {}}, "/shared": {"$ref": "other.yaml"}}}`
	for _, c := range []struct {
		params, method string
		isDefined      bool
	}{
		{`{}`, "GET /items", false},
		{`{` + items + `}`, "GET /items", true},
		{`{` + items + `}`, "PUT /items", false},
		{`{` + items + `}`, "PUT /shared", true},
		{`{` + items + `}`, "GET /v1/items", false},
		{`{` + items + `, "Parameters": {"basePath": "ignore"}}`, "GET /v1/items", false},
		{`{` + items + `, "Parameters": {"basePath": "split"}}`, "GET /v1/items", true},
		{`{` + items + `, "Parameters": {"basePath": "split"}}`, "GET /v1/orders", false},
		{`{"Body": "paths: {/items: {x-amazon-apigateway-any-method: {}}}"}`, "ANY /items", true},
	} {
		params, err := value.ParseJSON([]byte(c.params))
		if err != nil {
			t.Fatal(err)
		}
		paths, err := new(provider).definedPaths(t.Context(), params.Fields())
		if got := definedIn(paths, hasBasePath(params.Fields()))(resource.Route{Name: c.method}); err != nil || got != c.isDefined {
			t.Errorf("%s in %s: got %t, %v", c.method, c.params, got, err)
		}
	}
}

func TestMethodsThatNoParamShowsAreNotTakenForAdded(t *testing.T) {
	hash := value.Sealer{}.Seal(value.Of("secret").AsSensitive())
	for name, params := range map[string]value.Map{
		"a clone":             {"CloneFrom": value.Of("a1b2c3")},
		"no document":         {"Body": value.Of("hello")},
		"a secret document":   {"Body": hash},
		"secret paths":        {"Body": value.OfMap(value.Map{"paths": hash})},
		"a secret bucket":     {"BodyS3Location": value.OfMap(value.Map{"Bucket": hash, "Key": value.Of("api.yaml")})},
		"a secret file's key": {"BodyS3Location": value.OfMap(value.Map{"Bucket": value.Of("code"), "Key": hash})},
	} {
		if _, err := new(provider).definedPaths(t.Context(), params); !errors.Is(err, errUnknownMethods) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
