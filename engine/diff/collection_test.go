package diff

import (
	"testing"

	"reclaim/engine/words"
)

func TestCollections(t *testing.T) {
	const doc = `{"Statement":[{"Effect":"Allow","Action":"s3:*","Resource":"*"}]}`
	check(t, map[string]compareCase{
		"S26: others' members are unverified": {schema: role,
			desired: `{"ManagedPolicyArns":["arn:a","arn:b"]}`, recorded: `{"ManagedPolicyArns":["arn:a","arn:old"]}`,
			observed: `{"ManagedPolicyArns":["arn:old","arn:c","arn:a"]}`,
			want: []string{`ManagedPolicyArns["arn:a"] match`, `ManagedPolicyArns["arn:b"] differs (missing)`,
				`ManagedPolicyArns["arn:old"] removed (removed)`, `ManagedPolicyArns["arn:c"] unverified by cloud (not-ours)`}},
		"S26: others' tags are unverified": {schema: role,
			desired:  `{"Tags":[{"Key":"env","Value":"dev"},{"Key":"team","Value":"x"}]}`,
			observed: `{"Tags":[{"Key":"cost","Value":"7"},{"Key":"team","Value":"y"},{"Key":"env","Value":"dev"}]}`,
			want:     []string{"Tags[Key=env].Value match", "Tags[Key=team].Value differs", "Tags[Key=cost] unverified by cloud (not-ours)"}},
		"S26: others' tags stay when the template has none": {schema: api, desired: `{}`, recorded: `{"Tags":{"mine":"1"}}`,
			observed: `{"Tags":{"mine":"1","theirs":"2"}}`,
			want:     []string{"Tags.mine removed (removed)", "Tags.theirs unverified by cloud (not-ours)"}},
		"a missing inline policy is one field": {schema: role,
			desired:  `{"Policies":[{"PolicyName":"t","PolicyDocument":` + doc + `},{"PolicyName":"u","PolicyDocument":` + doc + `}]}`,
			observed: `{"Policies":[{"PolicyName":"u","PolicyDocument":` + doc + `}]}`,
			want:     []string{"Policies[PolicyName=t] differs (missing)", "Policies[PolicyName=u].PolicyDocument match"}},
		"a missing item differs even if partly unknown": {schema: role,
			desired:  `{"Policies":[{"PolicyName":"t","PolicyDocument":{"Statement":[{"Resource":{"$unknown":["T.Arn"]}}]}}]}`,
			observed: `{"Policies":[]}`, want: []string{"Policies[PolicyName=t] differs (missing)"}},
		"an unknown set member does not affect the others": {schema: role,
			desired: `{"ManagedPolicyArns":["arn:a",{"$unknown":["P"]}]}`, observed: `{"ManagedPolicyArns":["arn:a"]}`,
			want: []string{`ManagedPolicyArns["arn:a"] match`, because("ManagedPolicyArns[1] unknown", words.FieldWaits.With("P"))}},
		"an empty shared list asks for nothing": {schema: role, desired: `{"ManagedPolicyArns":[]}`, observed: `{}`,
			want: []string{"ManagedPolicyArns match"}},
		"an empty shared list leaves others' members": {schema: role, desired: `{"ManagedPolicyArns":[]}`,
			observed: `{"ManagedPolicyArns":["arn:x"]}`,
			want:     []string{"ManagedPolicyArns match", `ManagedPolicyArns["arn:x"] unverified by cloud (not-ours)`}},
		"keyed lists match by key, and sets in any order": {schema: thing,
			desired:  `{"Indexes":[{"IndexName":"a","NonKeyAttributes":["z","b"]},{"IndexName":"b"}]}`,
			observed: `{"Indexes":[{"IndexName":"b","Read":5},{"IndexName":"a","NonKeyAttributes":["b","z"],"Read":6}]}`,
			want: []string{"Indexes[IndexName=a].NonKeyAttributes match", "Indexes[IndexName=b] match",
				because("Indexes[IndexName=a].Read unverified by cloud", words.FieldNotDefault.With(5)),
				"Indexes[IndexName=b].Read unverified by cloud folded (filled)"}},
		"an extra item in an unshared list differs": {schema: thing, desired: `{"Indexes":[{"IndexName":"a"}]}`,
			observed: `{"Indexes":[{"IndexName":"a"},{"IndexName":"x"}]}`,
			want:     []string{"Indexes[IndexName=a] match", "Indexes[IndexName=x] differs (extra)"}},
		"ordered lists match by index": {schema: thing,
			desired:  `{"KeySchema":[{"AttributeName":"p","KeyType":"HASH"},{"AttributeName":"s","KeyType":"RANGE"}],"Order":[1,2]}`,
			observed: `{"KeySchema":[{"AttributeName":"p","KeyType":"HASH"},{"AttributeName":"t","KeyType":"RANGE"}],"Order":[2,1]}`,
			want: []string{"KeySchema[0].AttributeName match", "KeySchema[0].KeyType match", "KeySchema[1].AttributeName differs",
				"KeySchema[1].KeyType match", "Order differs"}},
		"a set of objects ignores what the cloud added to each": {schema: thing, desired: `{"Rules":[{"Port":1},{"Port":2}]}`,
			observed: `{"Rules":[{"Port":"2","Cidr":"x"},{"Port":1,"Cidr":"y"}]}`, want: []string{"Rules match"}},
		"a variable that the template does not set is listed": {schema: thing, desired: `{"Environment":{"Variables":{"A":"1"}}}`,
			observed: `{"Environment":{"Variables":{"A":"1","B":"2"}}}`,
			want:     []string{"Environment.Variables.A match", "Environment.Variables.B unverified by cloud (not-set)"}},
	})
}
