package diff

import (
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/words"
)

var policyField = &resource.Field{Type: resource.TJSON, Equal: resource.IAMPolicy}

func TestPolicyEquivalence(t *testing.T) {
	const role, id = `"arn:aws:iam::111122223333:role/b"`, `"AROADBQP57FF2AEXAMPLE"`
	for name, c := range map[string]struct {
		a, b string
		want answer
	}{
		"a list of one equals its item": {`{"Statement":[{"Action":["kms:*"],"Resource":["*"],"Principal":{"Service":["x"]}}]}`,
			`{"Statement":{"Action":"kms:*","Resource":"*","Principal":{"Service":"x"}}}`, yes},
		"a negated list of one equals its item": {`{"Statement":[{"NotAction":["iam:*"],"NotResource":["x"],"NotPrincipal":{"AWS":["1"]}}]}`,
			`{"Statement":{"NotAction":"iam:*","NotResource":"x","NotPrincipal":{"AWS":"1"}}}`, yes},
		"actions, resources and principals are sets": {
			`{"Statement":[{"Action":["a","b"],"NotResource":["x","y","x"],"Principal":{"AWS":["1","2"]}}]}`,
			`{"Statement":[{"Action":["b","a"],"NotResource":["y","x"],"Principal":{"AWS":["2","1"]}}]}`, yes},
		"a missing action differs": {`{"Statement":[{"Action":["a","b"]}]}`, `{"Statement":[{"Action":["a"]}]}`, no},
		"an account is its root ARN": {`{"Statement":{"Principal":{"AWS":"123456789012"}}}`,
			`{"Statement":{"Principal":{"AWS":"arn:aws:iam::123456789012:root"}}}`, yes},
		"a root ARN in China": {`{"Statement":{"Principal":{"AWS":"123456789012"}}}`,
			`{"Statement":{"Principal":{"AWS":"arn:aws-cn:iam::123456789012:root"}}}`, yes},
		"a root ARN in GovCloud": {`{"Statement":{"Principal":{"AWS":"123456789012"}}}`,
			`{"Statement":{"Principal":{"AWS":"arn:aws-us-gov:iam::123456789012:root"}}}`, yes},
		"another account differs": {`{"Statement":{"Principal":{"AWS":"123456789012"}}}`,
			`{"Statement":{"Principal":{"AWS":"arn:aws:iam::210987654321:root"}}}`, no},
		"a role differs from its account": {`{"Statement":{"Principal":{"AWS":"123456789012"}}}`,
			`{"Statement":{"Principal":{"AWS":"arn:aws:iam::123456789012:role/root"}}}`, no},
		"an account in a resource is text": {`{"Statement":{"Resource":"123456789012"}}`,
			`{"Statement":{"Resource":"arn:aws:iam::123456789012:root"}}`, no},
		"an empty Sid is ignored":            {`{"Statement":[{"Effect":"Allow"}]}`, `{"Statement":[{"Sid":"","Effect":"Allow"}]}`, yes},
		"a numeric Sid may be the service's": {`{"Statement":[{"Effect":"Allow"}]}`, `{"Statement":[{"Sid":"1428","Effect":"Allow"}]}`, yes},
		"two numeric Sids differ":            {`{"Statement":[{"Sid":"1"}]}`, `{"Statement":[{"Sid":"2"}]}`, no},
		"another Sid is a difference":        {`{"Statement":[{"Effect":"Allow"}]}`, `{"Statement":[{"Sid":"A","Effect":"Allow"}]}`, no},
		"condition values ignore quotes and lists of one": {
			`{"Statement":{"Condition":{"Bool":{"aws:SecureTransport":false},"NumericLessThan":{"s3:max-keys":10}}}}`,
			`{"Statement":{"Condition":{"Bool":{"aws:SecureTransport":"false"},"NumericLessThan":{"s3:max-keys":["10"]}}}}`, yes},
		"a condition that is gone is a difference": {`{"Statement":{"Condition":{"Bool":{"a":true}}}}`, `{"Statement":{}}`, no},
		"a missing statement with a shared Sid differs": {`{"Statement":[{"Sid":"X","Action":"a"},{"Sid":"X","Action":"b"}]}`,
			`{"Statement":[{"Sid":"X","Action":"b"}]}`, no},
		"a changed statement with a shared Sid differs": {`{"Statement":[{"Sid":"X","Action":"a"},{"Sid":"X","Action":"b"}]}`,
			`{"Statement":[{"Sid":"X","Action":"b"},{"Sid":"X","Action":"b"}]}`, no},
		"statement order is ignored": {`{"Statement":[{"Action":"a"},{"Action":"b"}]}`,
			`{"Statement":[{"Action":"b"},{"Action":"a"}]}`, yes},
		"a literal %2F is not decoded": {`{"Statement":{"Resource":"arn:aws:s3:::b/a%2Fb"}}`,
			`{"Statement":{"Resource":"arn:aws:s3:::b/a/b"}}`, no},
		"a plus stays a plus, %ZZ does no harm": {`{"Statement":{"Resource":"a+b%ZZ"}}`, `{"Statement":{"Resource":["a+b%ZZ"]}}`, yes},
		"a log group's :* counts in a resource": {`{"Statement":{"Resource":"arn:g"}}`, `{"Statement":{"Resource":"arn:g:*"}}`, no},
		"a principal shown as an ID is inconclusive": {`{"Statement":{"Principal":{"AWS":["1",` + role + `]}}}`,
			`{"Statement":{"Principal":{"AWS":[` + id + `,"1"]}}}`, unsure},
		"other differences count beside an ID": {`{"Statement":{"Effect":"Allow","Principal":{"AWS":` + role + `}}}`,
			`{"Statement":{"Effect":"Deny","Principal":{"AWS":` + id + `}}}`, no},
		"a role's ID differs from a user": {`{"Statement":{"Principal":{"AWS":"arn:aws:iam::111122223333:user/u"}}}`,
			`{"Statement":{"Principal":{"AWS":` + id + `}}}`, no},
		"equal IDs match": {`{"Statement":{"Principal":{"AWS":` + id + `}}}`,
			`{"Statement":{"Principal":{"AWS":[` + id + `]}}}`, yes},
		"a document equals its JSON text": {`"{\"Version\": \"2012-10-17\"}"`, `{"Version":"2012-10-17"}`, yes},
		"another version is a difference": {`{"Version":"2008-10-17"}`, `{"Version":"2012-10-17"}`, no},
	} {
		t.Run(name, func(t *testing.T) {
			a, b := mustJSON(t, c.a), mustJSON(t, c.b)
			cmp := comparer{sealer: sealer(t)}
			if got, _ := cmp.same(policyField, a, b); got != c.want {
				t.Errorf("got %d, want %d", got, c.want)
			}
			if got, _ := cmp.same(policyField, b, a); got != c.want {
				t.Errorf("the other way round: got %d, want %d", got, c.want)
			}
			if Equal(policyField, a, b, sealer(t)) != (c.want == yes) {
				t.Error("Equal disagrees")
			}
		})
	}
}

func TestAPrincipalIDIsResolvedThroughLiveRoles(t *testing.T) {
	const id, arn = "AROADBQP57FF2AEXAMPLE", "arn:aws:iam::111122223333:role/b"
	desired := obj(t, `{"AssumeRolePolicyDocument":{"Statement":{"Principal":{"AWS":"`+arn+`"}}}}`)
	live := func(account, id, arn string) *resource.Principals {
		return &resource.Principals{Account: account, Live: map[string]string{id: arn}}
	}
	for why, c := range map[string]struct {
		principals *resource.Principals
		verdict    Verdict
		reason     words.Code
	}{
		"not looked up":                  {nil, Unverified, words.FieldPrincipalID},
		"the role named has that ID":     {live("111122223333", id, arn), Match, ""},
		"another role has it":            {live("111122223333", id, arn+"2"), Differs, ""},
		"no role has it":                 {live("111122223333", id, ""), Differs, words.FieldPrincipalGone},
		"the role is of another account": {live("999999999999", id, ""), Unverified, words.FieldPrincipalID},
		"only another ID was looked up":  {live("111122223333", id+"X", arn), Unverified, words.FieldPrincipalID},
	} {
		t.Run(why, func(t *testing.T) {
			in := Input{Schema: role, Desired: desired, Recorded: desired, Sealer: sealer(t),
				Observed: &resource.Observation{Principals: c.principals,
					Params: obj(t, `{"AssumeRolePolicyDocument":{"Statement":[{"Principal":{"AWS":"`+id+`"}}]}}`)}}
			if f := Compare(in).Fields[0]; f.Verdict != c.verdict || f.Code != c.reason {
				t.Errorf("got %s (%s), want %s (%s)", f.Verdict, f.Reason, c.verdict, c.reason)
			}
		})
	}
}

func TestSealedPartOfAPolicy(t *testing.T) {
	s := sealer(t)
	doc := func(text string) value.Value { return s.Seal(reveal(mustJSON(t, text))) }
	sealed := doc(`{"Statement":[{"Action":"a","Resource":"secret:arn:x"},{"Action":"b"}]}`)
	if !Equal(policyField, sealed, mustJSON(t, `{"Statement":[{"Action":"b"},{"Action":["a"],"Resource":["arn:x"]}]}`), s) {
		t.Error("the same document is not equal once it is sealed")
	}
	if Equal(policyField, sealed, mustJSON(t, `{"Statement":[{"Action":"b"},{"Action":["a"],"Resource":["arn:y"]}]}`), s) {
		t.Error("another resource is equal once it is sealed")
	}
}

func mustJSON(t testing.TB, text string) value.Value {
	t.Helper()
	v, err := value.ParseJSON([]byte(text))
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return v
}

func TestRepeatedStatementsAndTheCaseOfActionsAreIgnored(t *testing.T) {
	const read = `{"Action":"s3:GetObject","Resource":"a"}`
	policy := func(statements string) value.Value {
		v, err := value.ParseJSON([]byte(`{"Statement":[` + statements + `]}`))
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	for statements, want := range map[string]bool{
		read + "," + read:                                  true,
		`{"Action":"S3:getobject","Resource":"a"}`:         true,
		`{"Action":"s3:GetObject","Resource":"A"}`:         false,
		read + `,{"Action":"s3:PutObject","Resource":"a"}`: false,
	} {
		if got := Equal(policyField, policy(read), policy(statements), value.Sealer{}); got != want {
			t.Errorf("%s: equal is %v", statements, got)
		}
	}
}

func TestOnlyAPrincipalsSpellingCountsAsRespelled(t *testing.T) {
	const role, id = `"arn:aws:iam::111122223333:role/b"`, `"AROADBQP57FF2AEXAMPLE"`
	policy := func(action, principals string) value.Value {
		return mustJSON(t, `{"Statement":[{"Action":"`+action+`","Principal":{"AWS":[`+principals+`]}}]}`)
	}
	for name, c := range map[string]struct {
		after value.Value
		want  bool
	}{
		"an ID in its place": {policy("a", id), true},
		"an ID beside it":    {policy("a", role+","+id), false},
		"another action too": {policy("b", id), false},
		"another role":       {policy("a", `"arn:aws:iam::111122223333:role/c"`), false},
		"a secret":           {policy("a", id).AsSensitive(), false},
	} {
		if got := PrincipalRespelled(policy("a", role), c.after); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
