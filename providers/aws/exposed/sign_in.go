package exposed

import (
	"cmp"
	"slices"
	"strings"

	"reclaim/engine/model/exposure"
	"reclaim/engine/model/value"
)

// signIns has the rules for how callers prove who they are, and for whose word is taken for that.
var signIns = map[string][]exposure.Rule{
	"AWS::ApiGateway::Method": method,
	"AWS::ApiGateway::Authorizer": slices.Concat(restAuthorizer, []exposure.Rule{
		trusts("issuer", "JwtConfiguration.Issuers.Issuer"),
		trusts("audience", "JwtConfiguration.Issuers.Audiences"),
	}),
	"AWS::ApiGateway::RestApi":      {exposure.Operations{Path: "Body", Key: "HttpMethod", Route: slices.Concat(method, restAuthorizer)}},
	"AWS::ApiGatewayV2::Route":      route,
	"AWS::ApiGatewayV2::Authorizer": httpAuthorizer,
	// Only a forecast sees this Body. A plan has its routes as resources.
	"AWS::ApiGatewayV2::Api": {exposure.Operations{Path: "Body", Key: "RouteKey", Route: slices.Concat(route, httpAuthorizer)}},

	"AWS::Lambda::Url":                {signIn(exposure.URLSignIn, "AuthType")},
	"AWS::VpcLattice::Service":        {signIn("authorisation", "AuthType")},
	"AWS::VpcLattice::ServiceNetwork": {signIn("authorisation", "AuthType")},

	"AWS::AppSync::GraphQLApi": slices.Concat([]exposure.Rule{
		exposure.Switch{
			Area:     exposure.Public,
			Name:     "authorisation",
			Path:     "AuthenticationType",
			Open:     []string{"API_KEY"},
			OnCreate: exposure.Listed,
		},
		exposure.Attached{Noun: "sign-in by", Path: "AdditionalAuthenticationProviders.AuthenticationType"},
		exposure.Switch{Area: exposure.Public, Name: "default action", Path: "UserPoolConfig.DefaultAction", Open: []string{"ALLOW"},
			Unless: func(params value.Map) bool { return params["UserPoolConfig"].IsNil() }},
	}, appSyncProvider("", "UserPoolConfig"), appSyncProvider("AdditionalAuthenticationProviders.", "UserPoolConfig")),
	"AWS::AppSync::Api": slices.Concat([]exposure.Rule{
		exposure.Attached{Noun: "connects by", Path: "EventConfig.ConnectionAuthModes.AuthType"},
		exposure.Attached{Noun: "publishes by", Path: "EventConfig.DefaultPublishAuthModes.AuthType"},
		exposure.Attached{Noun: "subscribes by", Path: "EventConfig.DefaultSubscribeAuthModes.AuthType"},
	}, appSyncProvider("EventConfig.AuthProviders.", "CognitoConfig")),

	"AWS::ElasticLoadBalancingV2::Listener":     listenerActions("DefaultActions."),
	"AWS::ElasticLoadBalancingV2::ListenerRule": listenerActions("Actions."),

	"AWS::Cognito::IdentityPool": {
		publicIf("guest access", "AllowUnauthenticatedIdentities", exposure.Flagged),
		trusts("user pool", "CognitoIdentityProviders.ProviderName"),
		exposure.Attached{Noun: "sign-in by", Path: "OpenIdConnectProviderARNs"},
		exposure.Attached{Noun: "sign-in by", Path: "SamlProviderARNs"},
	},
	"AWS::Cognito::UserPoolClient":           {trusts("identity provider", "SupportedIdentityProviders")},
	"AWS::Cognito::UserPoolIdentityProvider": {trusts("issuer", "ProviderDetails.oidc_issuer")},
	"AWS::IAM::OIDCProvider":                 {trusts("issuer", "Url"), trusts("audience", "ClientIdList")},
	"AWS::BedrockAgentCore::Gateway":         agentAuthorizer,
	"AWS::BedrockAgentCore::Runtime":         agentAuthorizer,
}

var (
	method = callers("HttpMethod", isPreflight)
	route  = callers("RouteKey", isPreflightOrMessage)

	restAuthorizer = []exposure.Rule{trusts("user pool", "ProviderARNs"), trusts("authoriser", "AuthorizerUri")}
	httpAuthorizer = []exposure.Rule{
		trusts("issuer", "JwtConfiguration.Issuer"),
		trusts("audience", "JwtConfiguration.Audience"),
		trusts("authoriser", "AuthorizerUri"),
	}
	agentAuthorizer = []exposure.Rule{trusts("issuer", "AuthorizerConfiguration.CustomJWTAuthorizer.DiscoveryUrl")}
)

// trusts reads whose tokens or decisions let a caller in.
func trusts(name, path string) exposure.Switch {
	return exposure.Switch{Area: exposure.Public, Name: name, Path: path, Admits: true}
}

// appSyncProvider reads the sign-ins below a prefix. Without a pattern for clients, all those of the pool may call.
func appSyncProvider(prefix, pool string) []exposure.Rule {
	clients := trusts("clients", prefix+pool+".AppIdClientRegex")
	clients.Open = unset
	clients.Unless = func(params value.Map) bool { return len(value.OfMap(params).AllAt(value.Path(prefix+pool))) == 0 }
	return []exposure.Rule{
		clients,
		trusts("user pool", prefix+pool+".UserPoolId"),
		trusts("issuer", prefix+"OpenIDConnectConfig.Issuer"),
		trusts("audience", prefix+"OpenIDConnectConfig.ClientId"),
		trusts("authoriser", prefix+"LambdaAuthorizerConfig.AuthorizerUri"),
	}
}

// listenerActions reads the sign-ins in a list of a load balancer's actions.
func listenerActions(prefix string) []exposure.Rule {
	return []exposure.Rule{
		trusts("user pool", prefix+"AuthenticateCognitoConfig.UserPoolArn"),
		trusts("issuer", prefix+"AuthenticateOidcConfig.Issuer"),
		trusts("issuer", prefix+"JwtValidationConfig.Issuer"),
	}
}

// signIn reads how callers prove who they are.
func signIn(name, path string) exposure.Switch {
	return exposure.Switch{
		Area:     exposure.Public,
		Name:     name,
		Path:     path,
		Default:  "NONE",
		Open:     none,
		OnCreate: exposure.Flagged,
	}
}

// callers reads who may call a method or route, which the property key names.
func callers(key string, cannotHaveOne func(key string) bool) []exposure.Rule {
	rule := signIn("authorisation", "AuthorizationType")
	rule.Note = key
	rule.Unless = func(params value.Map) bool { return cannotHaveOne(params.Text(key)) }
	isPublic := func(params value.Map) bool { return cmp.Or(params.Text(rule.Path), "NONE") == "NONE" }
	return []exposure.Rule{
		rule,
		exposure.Switch{Area: exposure.Public, Name: "scopes", Path: "AuthorizationScopes", Open: unset, Admits: true, Note: key, Unless: isPublic},
		exposure.Switch{Area: exposure.Public, Name: "authoriser", Path: "AuthorizerId", Admits: true, Note: key, Unless: isPublic},
		exposure.Switch{Area: exposure.Public, Name: "API key", Path: "ApiKeyRequired", Default: "false", Open: off, Note: key, Unless: rule.Unless},
	}
}

// isPreflight reports whether a method or route takes the request that a browser sends without credentials.
func isPreflight(key string) bool { return key == "OPTIONS" || strings.HasPrefix(key, "OPTIONS ") }

// isPreflightOrMessage also finds the routes of a WebSocket API, which authorises only $connect. Those of an HTTP API have a path.
func isPreflightOrMessage(key string) bool {
	isMessage := !slices.Contains([]string{"", "$connect", "$default"}, key) && !strings.Contains(key, " /")
	return isPreflight(key) || isMessage
}
