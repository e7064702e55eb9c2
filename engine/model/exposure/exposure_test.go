package exposure

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/model/value"
	"reclaim/engine/support/lists"
)

// params parses JSON, in which {"$sensitive": HASH} is a sealed secret. "" is a resource that does not exist.
func params(t *testing.T, text string) value.Map {
	t.Helper()
	if text == "" {
		return nil
	}
	var v value.Value
	if err := v.UnmarshalJSON([]byte(text)); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return v.Fields()
}

// brief writes a change as its effect, ! if it is broad, - if it is a removal, and its texts.
func brief(c Change) string {
	parts := []string{string(c.Effect)}
	if c.Broad {
		parts = append(parts, "!")
	}
	if c.Removed {
		parts = append(parts, "-")
	}
	parts = slices.Concat(parts, c.Principals, c.Actions, c.Resources, []string{c.Condition, c.Ports, c.Peer, c.Old, c.New})
	return strings.Join(strings.Fields(strings.Join(parts, " ")), " ")
}

type edit struct {
	old, new string
	want     []string
}

func check(t *testing.T, rule Rule, edits map[string]edit) {
	t.Helper()
	for why, e := range edits {
		r := Resource{ID: "R", Old: params(t, e.old), New: params(t, e.new), Aliases: Aliases{"arn:x:table/t-1": "T", "t-1": "T", "t-2": "T"}}
		if got := lists.Map(Compare([]Rule{rule}, r), brief); !slices.Equal(got, e.want) {
			t.Errorf("%s:\n got %q\nwant %q", why, got, e.want)
		}
	}
}

func TestPolicies(t *testing.T) {
	const (
		get     = `{"Effect":"Allow","Action":"s3:GetObject","Resource":"b/x"}`
		getPut  = `{"Effect":"Allow","Action":["s3:PutObject","S3:getobject"],"Resource":["b/x"]}`
		put     = `{"Sid":"1","Effect":"Allow","Action":"s3:PutObject","Resource":"b/x"}`
		anyGet  = `{"Effect":"Allow","Action":"S3:get*","Resource":"b/*"}`
		all     = `{"Effect":"Allow","Action":"s3:*","Resource":"*"}`
		guarded = `{"Effect":"Allow","Action":"s3:GetObject","Resource":"b/x","Condition":{"Bool":{"k":true}}}`
		deny    = `{"Effect":"Deny","Action":"s3:*","Resource":"*"}`
		notTwo  = `{"Effect":"Allow","NotAction":["iam:*","sts:*"],"Resource":"*"}`
		notOne  = `{"Effect":"Allow","NotAction":"iam:*","Resource":"*"}`
	)
	doc := func(statements ...string) string {
		return `{"P":{"Statement":[` + strings.Join(statements, ",") + `]}}`
	}
	trusts := func(who string) string {
		return doc(`{"Effect":"Allow","Action":"a:b","Principal":{"AWS":` + who + `}}`)
	}
	on := func(resources string) string {
		return doc(`{"Effect":"Allow","Action":"a:b","Resource":` + resources + `}`)
	}
	check(t, Policy{Path: "P"}, map[string]edit{
		"reordered":              {doc(get, deny), doc(deny, get), nil},
		"regrouped":              {doc(get, put), doc(getPut), nil},
		"as a text":              {doc(get), fmt.Sprintf(`{"P":%q}`, `{"Statement":`+get+`}`), nil},
		"one more action":        {doc(get), doc(getPut), []string{"wider s3:PutObject b/x"}},
		"two statements":         {"", doc(put, get), []string{"wider s3:GetObject s3:PutObject b/x"}},
		"a new resource":         {"", doc(all), []string{"wider ! s3:* *"}},
		"a deleted resource":     {doc(get), "", []string{"narrower - s3:GetObject b/x"}},
		"wildcards come":         {doc(get), doc(anyGet), []string{"wider S3:get* b/*", "same - s3:GetObject b/x"}},
		"wildcards go":           {doc(anyGet), doc(get), []string{"same s3:GetObject b/x", "narrower - S3:get* b/*"}},
		"a condition goes":       {doc(guarded), doc(get), []string{"wider s3:GetObject b/x", "same - s3:GetObject b/x Bool k = true"}},
		"a condition comes":      {doc(get), doc(guarded), []string{"same s3:GetObject b/x Bool k = true", "narrower - s3:GetObject b/x"}},
		"a deny comes":           {doc(get), doc(get, deny), []string{"narrower s3:* *"}},
		"a deny goes":            {doc(get, deny), doc(get), []string{"wider - s3:* *"}},
		"an exception goes":      {doc(notTwo), doc(notOne), []string{"wider ! all but iam:* *", "narrower - all but iam:*, sts:* *"}},
		"anyone":                 {trusts(`"me"`), trusts(`"*"`), []string{"wider ! * a:b", "same - me a:b"}},
		"two more principals":    {trusts(`"a"`), trusts(`["a","b","c"]`), []string{"wider b c a:b"}},
		"an account, respelled":  {trusts(`"123456789012"`), trusts(`"arn:aws:iam::123456789012:root"`), nil},
		"a resource of ours":     {"", on(`["arn:x:table/t-1","arn:x:table/t-1/index/*","t-10"]`), []string{"wider a:b ${T} ${T}/index/* t-10"}},
		"a replaced resource":    {on(`"arn:y:t-1/*"`), on(`"arn:y:t-2/*"`), nil},
		"the same secret":        {on(`{"$sensitive":"h1"}`), on(`{"$sensitive":"h1"}`), nil},
		"another secret":         {on(`{"$sensitive":"h1"}`), on(`{"$sensitive":"h2"}`), []string{"wider a:b (secret)", "narrower - a:b (secret)"}},
		"a secret document":      {`{"P":{"$sensitive":"h1"}}`, `{"P":{"$sensitive":"h2"}}`, []string{"unclear secret or not known yet"}},
		"an unknown document":    {"", `{"P":"${Maker}.Policy"}`, []string{"unclear secret or not known yet"}},
		"a text that is no JSON": {"", `{"P":"{\"Effect\": ${Maker}}"}`, []string{"unclear secret or not known yet"}},
	})
}

func TestEveryPrincipalIsBroadUnlessAConditionLimitsTheCallers(t *testing.T) {
	for condition, isBroad := range map[string]bool{
		`{"StringEquals":{"aws:PrincipalOrgID":"o-1"}}`:                                  false,
		`{"StringEquals":{"AWS:SourceVpce":["vpce-1","vpce-2"]}}`:                        false,
		`{"StringEquals":{"aws:SourceAccount":{"$sensitive":"h1"}}}`:                     false,
		`{"ArnLike":{"aws:SourceArn":"arn:aws:sns:*:123456789012:*"}}`:                   false,
		`{"ArnLike":{"aws:SourceArn":"arn:aws:s3:::logs"}}`:                              false,
		`{"ArnLike":{"aws:SourceArn":"arn:x:table/t-1/*"}}`:                              false,
		`{"StringLike":{"aws:userid":"AROA1:*"}}`:                                        false,
		`{"ForAnyValue:StringLike":{"aws:PrincipalOrgPaths":"o-1/*"}}`:                   false,
		`{"IpAddress":{"aws:SourceIp":["203.0.113.0/24","2001:db8::/32"]}}`:              false,
		`{"Bool":{"elasticfilesystem:AccessedViaMountTarget":true}}`:                     false,
		`{"Bool":{"aws:SecureTransport":true},"StringEquals":{"aws:SourceVpc":"vpc-1"}}`: false,

		`{"Bool":{"aws:SecureTransport":true}}`:                         true,
		`{"StringLike":{"aws:Referer":"https://example.com/*"}}`:        true,
		`{"StringNotEquals":{"aws:SourceAccount":"123456789012"}}`:      true,
		`{"StringEqualsIfExists":{"aws:SourceVpce":"vpce-1"}}`:          true,
		`{"ForAllValues:StringLike":{"aws:PrincipalOrgPaths":"o-1/*"}}`: true,
		`{"Null":{"aws:SourceArn":false}}`:                              true,
		`{"StringLike":{"aws:SourceVpc":["vpc-1","vpc-*"]}}`:            true,
		`{"ArnLike":{"aws:SourceArn":"arn:aws:s3:::logs-*"}}`:           true,
		`{"ArnLike":{"aws:SourceArn":"arn:aws:sns:*"}}`:                 true,
		`{"ArnLike":{"aws:PrincipalArn":"arn:aws:iam::*:role/Admin"}}`:  true,
		`{"IpAddress":{"aws:SourceIp":["203.0.113.0/24","0.0.0.0/1"]}}`: true,
		`{"IpAddress":{"aws:SourceIp":"::/0"}}`:                         true,
	} {
		document := `{"P":{"Statement":{"Effect":"Allow","Action":"a:b","Principal":"*","Condition":` + condition + `}}}`
		r := Resource{ID: "R", New: params(t, document), Aliases: Aliases{"arn:x:table/t-1": "T"}}
		if got := Compare([]Rule{Policy{Path: "P"}}, r); len(got) != 1 || got[0].Broad != isBroad {
			t.Errorf("if %s: got %+v, want broad to be %t", condition, got, isBroad)
		}
	}
}

func TestAPolicyIsAboutEachOfItsHolders(t *testing.T) {
	const document = `"P":{"Statement":{"Effect":"Allow","Action":"a:b","Resource":"*"}}`
	r := Resource{ID: "R", Old: params(t, `{"Roles":["a"],`+document+`}`), New: params(t, `{"Roles":["a","b"],`+document+`}`)}
	got := Compare([]Rule{Policy{Path: "P", Holders: []string{"Roles"}}}, r)
	if len(got) != 1 || got[0].Subject != "b" || got[0].Effect != Wider {
		t.Errorf("got %+v, want only that b is allowed more", got)
	}
}

func TestGrants(t *testing.T) {
	check(t, Grant{Holder: "F", Action: "A", Principal: "P", Conditions: []string{"SourceArn", "AuthType"}}, map[string]edit{
		"for a source":   {"", `{"F":"f","A":"run","P":"*","SourceArn":"t-1"}`, []string{"wider * run SourceArn = ${T}"}},
		"for any caller": {"", `{"F":"f","A":"run","P":"*","AuthType":"NONE"}`, []string{"wider ! * run AuthType = NONE"}},
		"the source goes": {`{"F":"f","A":"run","P":"*","SourceArn":"s"}`, `{"F":"f","A":"run","P":"*"}`,
			[]string{"wider ! * run", "same - * run SourceArn = s"}},
	})
}

func TestFirewalls(t *testing.T) {
	rule := func(protocol string, from, to int, peer string) string {
		return fmt.Sprintf(`{"L":[{"P":%q,"F":%d,"T":%d,"C":%q}]}`, protocol, from, to, peer)
	}
	ssh := rule("tcp", 22, 22, "10.0.0.0/16")
	check(t, Firewall{List: "L", Action: "A", Protocol: "P", From: "F", To: "T", Peers: []string{"C"}}, map[string]edit{
		"respelled":      {ssh, rule("6", 22, 22, "10.0.0.0/16"), nil},
		"to everyone":    {ssh, rule("tcp", 22, 22, "0.0.0.0/0"), []string{"wider ! tcp 22 0.0.0.0/0", "same - tcp 22 10.0.0.0/16"}},
		"another family": {ssh, rule("tcp", 22, 22, "::/0"), []string{"wider ! tcp 22 ::/0", "narrower - tcp 22 10.0.0.0/16"}},
		"fewer ports":    {rule("tcp", 1, 99, "10.0.0.0/8"), ssh, []string{"same tcp 22 10.0.0.0/16", "narrower - tcp 1-99 10.0.0.0/8"}},
		"all traffic":    {"", rule("-1", 0, 0, "t-1"), []string{"wider all traffic ${T}"}},
		"a deny goes":    {`{"L":[{"A":"deny","P":-1,"C":"1.2.3.4/32"}]}`, `{}`, []string{"wider - all traffic 1.2.3.4/32"}},
	})
}

func TestSwitches(t *testing.T) {
	check(t, Switch{Path: "S", Default: "1", Open: []string{"0"}, OnCreate: Listed}, map[string]edit{
		"new and closed":  {"", `{}`, nil},
		"new and open":    {"", `{"S":0}`, []string{"wider 0"}},
		"deleted":         {`{"S":7}`, "", nil},
		"switched off":    {`{}`, `{"S":0}`, []string{"wider 1 0"}},
		"lowered":         {`{"S":7}`, `{}`, []string{"wider 7 1"}},
		"raised":          {`{"S":7}`, `{"S":30}`, []string{"narrower 7 30"}},
		"not known yet":   {`{"S":7}`, `{"S":"${C}.Days"}`, []string{"unclear 7 ${C}.Days"}},
		"open, or secret": {`{"S":0}`, `{"S":{"$sensitive":"h"}}`, []string{"unclear 0 (secret)"}},
	})
	check(t, Switch{Path: "S", Open: []string{"true"}, OnCreate: Flagged}, map[string]edit{
		"opened":              {`{}`, `{"S":true}`, []string{"wider ! the default on"}},
		"left to the service": {`{"S":false}`, `{}`, []string{"unclear off the default"}},
	})
	check(t, Switch{Path: "S", Open: []string{""}, Standalone: true}, map[string]edit{
		"new":      {"", `{}`, nil},
		"replaced": {`{"S":"a"}`, `{"S":"b"}`, []string{"unclear a b"}},
		"deleted":  {`{"S":"a"}`, "", []string{"wider a none"}},
	})
	check(t, Safeguards{Area: Public, Path: "B", Members: []string{"X", "Y"}}, map[string]edit{
		"by default":   {`{"B":{"X":true,"Y":"true"}}`, `{}`, nil},
		"one left out": {`{}`, `{"B":{"X":true}}`, []string{"wider ! all on Y off"}},
		"one more on":  {`{"B":{}}`, `{"B":{"X":true}}`, []string{"narrower all off Y off"}},
	})
}

func TestARuleThatMovesToAnotherResourceChangesNothing(t *testing.T) {
	rule := Change{Kind: Traffic, Subject: "${G}", Ports: "tcp 22", Peer: "0.0.0.0/0"}
	goes, comes, other := rule, rule, rule
	goes.Removed, goes.Effect, goes.Path = true, Narrower, "Ingress"
	comes.Effect, comes.Broad = Wider, true
	other.Effect, other.Subject = Wider, "${H}"
	SettleMoves([]*Change{&goes, &comes, &other})
	if goes.Effect != Same || comes.Opens() || !other.Opens() {
		t.Errorf("got %+v, %+v and %+v", goes, comes, other)
	}
}

func TestNamedLeavesPolicyVariablesAlone(t *testing.T) {
	if got := Named("${B}/home/${aws:username}/${*}", strings.ToLower); got != "‹b›/home/${aws:username}/${*}" {
		t.Errorf("got %s", got)
	}
}

func TestNamedMarksOnlyANameInsideAWord(t *testing.T) {
	got := Named("on ${A}, ${B} if arn:x:${A}/${B}/GET", strings.ToLower)
	if want := "on a, b if arn:x:‹a›/‹b›/GET"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAServiceThatCallsOnlyForOurOwnResourceOpensNothing(t *testing.T) {
	const api = "SourceArn = arn:aws:execute-api:eu-west-1:123456789012:"
	for _, c := range []struct {
		principal, condition string
		opens                bool
	}{
		{"apigateway.amazonaws.com", api + "${Api}/${Stage}/GET/refunds", false},
		{"events.amazonaws.com", "SourceAccount = 123456789012 and SourceArn = ${Rule}", false},
		{"sns.amazonaws.com", "ArnEquals aws:SourceArn = ${Topic}", false},
		{"apigateway.amazonaws.com", "", true},
		{"apigateway.amazonaws.com", api + "theirs/${Stage}/GET/refunds", true},
		{"apigateway.amazonaws.com", api + "${Api}*", true},
		{"sns.amazonaws.com", "ArnNotEquals aws:SourceArn = ${Topic}", true},
		{"sns.amazonaws.com", "ArnEquals aws:SourceArn = ${Topic} or arn:aws:sns:eu-west-1:999999999999:theirs", true},
		{"999999999999", "SourceArn = ${Rule}", true},
	} {
		change := Change{Kind: Statement, Effect: Wider, Subject: "${Fn}", Principals: []string{c.principal}, Condition: c.condition}
		if change.Opens() != c.opens {
			t.Errorf("for %s if %q: opens is %t", c.principal, c.condition, change.Opens())
		}
	}
}
