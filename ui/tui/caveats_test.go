package tui

import "testing"

func TestTheResultCountsAndListsItsCaveats(t *testing.T) {
	api := func(route string) []string {
		return []string{
			"Api: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: books, ProtocolType: HTTP}}",
			"List: {Type: AWS::ApiGatewayV2::Route, Properties: {ApiId: !Ref Api, RouteKey: GET " + route + "}}",
			"Released: {Type: AWS::ApiGatewayV2::Deployment, DependsOn: List, Properties: {ApiId: !Ref Api}}",
			"Live: {Type: AWS::ApiGatewayV2::Stage, Properties: {ApiId: !Ref Api, StageName: live, DeploymentId: !Ref Released}}",
			// A second stage pins the deployment.
			"Test: {Type: AWS::ApiGatewayV2::Stage, Properties: {ApiId: !Ref Api, StageName: test, DeploymentId: !Ref Released}}",
		}
	}
	inWorld(t, func(w *world) {
		u := w.edited(api("/books"), api("/loans")).sees("NOT LIVE", "not live")
		u.press("D Y").finish().sees("deployed: 1 of 1 edit; 1 caveat", "CAVEATS", "NOT LIVE")
		u.press("P").sees("Nothing to change: 5 resources; 1 caveat", "NOT LIVE")
	})
}
