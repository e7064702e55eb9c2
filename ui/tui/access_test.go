package tui

import (
	"testing"

	"reclaim/engine/enginetest/library"
)

func TestTheSheetOfAccessLeadsToEachResource(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deployLibrary()
		w.release(library.Mixed)
		u := w.open("").on(library.Stack).press("P").press("a").picture("access", [2]int{200, 50})
		u.size(120, 35).sees("in tcp 5432 from EVERYONE", "guards", "on EVERYTHING", "on Reservations", "on Waitlist")
		u.press("y").sees("Copied the sheet")
		u.on("ChargeFine/ServiceRole").press("enter").sees(">[x] ~ ChargeFine's policy").sent()
	})
}

func TestAnEmptySheetClaimsNothing(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", logs("PayLogs", 14))
		w.open("shop.yaml").press("a").sees("do not cover every way").refused("enter")
	})
}

func TestRoutesThatLoseTheirSignInAreCountedInTheRowAndListedOnTheSheet(t *testing.T) {
	rest := func(scheme string) []string {
		return []string{`Api: {Type: AWS::ApiGateway::RestApi, Properties: {Name: shop, Body: {swagger: "2.0", security: [{` + scheme + `: []}],
    securityDefinitions: {Iam: {x-amazon-apigateway-authtype: awsSigv4}}, paths: {/a: {get: {}, put: {}, post: {}, delete: {}}}}}}`}
	}
	inWorld(t, func(w *world) {
		u := w.edited(rest("Iam"), rest("NONE")).size(160, 35)
		u.sees("OPENS ACCESS", "authorisation for 4 routes: AWS_IAM → none")
		u.press("a").sees("DELETE /a, GET /a, POST /a, PUT /a")
	})
}
