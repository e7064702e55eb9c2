package lookup_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"testing"

	"reclaim/engine/input/assembly"
	"reclaim/engine/words"
)

func TestTheLookupsOfACDKApp(t *testing.T) {
	r := serve(t, "/a", `{"Parameters":[{"Name":"/a","Value":"one"}]}`,
		"DescribeAvailabilityZones", `<R><availabilityZoneInfo><item><zoneName>a</zoneName><zoneState>available</zoneState></item>
			<item><zoneName>b</zoneName><zoneState>impaired</zoneState></item></availabilityZoneInfo></R>`,
		"Filter.1.Name=name&Filter.1.Value.1=web&Owner.1=self", `<R><imagesSet>
			<item><imageId>old</imageId><creationDate>2025</creationDate></item>
			<item><imageId>new</imageId><creationDate>2026</creationDate></item></imagesSet></R>`)
	for provider, want := range map[string]string{"ssm": "one", "availability-zones": "[a]", "ami": "new", "plugin": "<nil>"} {
		l := assembly.Lookup{Provider: provider}
		l.Props.ParameterName, l.Props.Owners, l.Props.Filters = "/a", []string{"self"}, map[string][]string{"name": {"web"}}
		if got, err := r.ContextValue(t.Context(), l); fmt.Sprint(got) != want || (err != nil) != (got == nil) {
			t.Errorf("%s: %v, %v", provider, got, err)
		}
	}
}

const (
	oneVPC      = `<R><vpcSet><item><vpcId>v</vpcId><cidrBlock>10.0.0.0/16</cidrBlock></item></vpcSet></R>`
	routeTables = `<R><routeTableSet>
		<item><routeTableId>main</routeTableId><associationSet><item><main>true</main></item></associationSet><routeSet>
			<item><destinationCidrBlock>0.0.0.0/0</destinationCidrBlock><natGatewayId>nat-1</natGatewayId></item></routeSet></item>
		<item><routeTableId>own</routeTableId><associationSet><item><subnetId>open</subnetId></item></associationSet>
			<routeSet><item><gatewayId>igw-1</gatewayId></item></routeSet></item></routeTableSet></R>`
)

func vpcLookup(moreProps string) assembly.Lookup {
	props := `{"returnAsymmetricSubnets": true, "returnVpnGateways": false` + moreProps + `}`
	return assembly.Lookup{Provider: assembly.VPCProvider, Query: []byte(props)}
}

func TestSubnetsOfAllPagesAreGroupedInOrderAndSortedByZone(t *testing.T) {
	subnet := func(id, zone string) string {
		return "<item><subnetId>" + id + "</subnetId><availabilityZone>" + zone + "</availabilityZone></item>"
	}
	r := serve(t, "DescribeVpcs", oneVPC, "DescribeRouteTables", routeTables,
		"NextToken=2", "<R><subnetSet>"+subnet("z", "a")+subnet("y", "a")+"</subnetSet></R>",
		"DescribeSubnets", "<R><nextToken>2</nextToken><subnetSet>"+subnet("open", "c")+subnet("x", "b")+"</subnetSet></R>")
	vpc, err := r.ContextValue(t.Context(), vpcLookup(""))
	if err != nil {
		t.Fatal(err)
	}
	const want = `{"vpcId":"v","vpcCidrBlock":"10.0.0.0/16","availabilityZones":[],"subnetGroups":[` +
		`{"name":"Public","type":"Public","subnets":[{"subnetId":"open","availabilityZone":"c","routeTableId":"own"}]},` +
		`{"name":"Private","type":"Private","subnets":[{"subnetId":"z","availabilityZone":"a","routeTableId":"main"},` +
		`{"subnetId":"y","availabilityZone":"a","routeTableId":"main"},{"subnetId":"x","availabilityZone":"b","routeTableId":"main"}]}]}`
	got, err := json.Marshal(vpc)
	if string(got) != want {
		t.Errorf("got %s, %v", got, err)
	}
}

func TestAVPCLookupNeverGuesses(t *testing.T) {
	const (
		twoVPCs = `<R><vpcSet><item><vpcId>v</vpcId></item><item><vpcId>w</vpcId></item></vpcSet></R>`
		badType = `<item><key>aws-cdk:subnet-type</key><value>public</value></item>`
	)
	for want, c := range map[words.Code]struct{ vpcs, tables, tags, props string }{
		words.LookupNoMatch:        {vpcs: "<R/>"},
		words.LookupSeveralMatches: {vpcs: twoVPCs},
		words.LookupSubnetUnrouted: {vpcs: oneVPC, tables: "<R/>"},
		words.LookupSubnetType:     {vpcs: oneVPC, tables: routeTables, tags: badType},
		words.LookupSubnetUnnamed:  {vpcs: oneVPC, tables: routeTables, props: `, "subnetGroupNameTag": "tier"`},
	} {
		r := serve(t, "DescribeVpcs", c.vpcs, "DescribeRouteTables", c.tables,
			"DescribeSubnets", "<R><subnetSet><item><subnetId>s</subnetId><tagSet>"+c.tags+"</tagSet></item></subnetSet></R>")
		_, err := r.ContextValue(t.Context(), vpcLookup(c.props))
		wantCode(t, err, want)
	}
}

func TestAKeyIsFoundOnALaterPage(t *testing.T) {
	r := serve(t, "Marker", `{"Aliases": [{"AliasName": "alias/shop", "TargetKeyId": "k"}]}`,
		"", `{"Aliases": [{"AliasName": "alias/shop-old", "TargetKeyId": "old"}], "NextMarker": "2"}`)
	key, err := r.ContextValue(t.Context(), assembly.Lookup{Provider: assembly.KeyProvider, Query: []byte(`{"aliasName": "alias/shop"}`)})
	if fmt.Sprint(key) != "map[keyId:k]" {
		t.Errorf("got %v, %v", key, err)
	}
}

func wantCode(t *testing.T, err error, want words.Code) {
	t.Helper()
	if got, _ := errors.AsType[words.Message](err); got.Code != want {
		t.Errorf("want %s, got %v", want, err)
	}
}
