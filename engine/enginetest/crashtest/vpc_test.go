//go:build crash

package crashtest

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"

	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/providertest"
)

func TestACDKNetworkOnMoto(t *testing.T) { liveNetwork(t, providertest.Moto(t), "Web") }

// ministack differs from AWS in two ways that matter here. It accepts a rule that the group has already, so it cannot show that EC2 refuses
// a retry's duplicate. And it lacks the operations that change a rule's description, so the second release changes none. For the same
// reason the group that is killed is not Web, whose default rule would then only get its description.
func TestACDKNetworkOnMinistack(t *testing.T) { liveNetwork(t, providertest.Ministack(t), "Worker1") }

// liveNetwork deploys, updates and destroys the app of testdata/vpc, and kills each of these between a call and the record of its answer.
func liveNetwork(t *testing.T, b *providertest.Backend, killedGroup string) {
	scope, err := b.Session.Verify(t.Context())
	must(t, err)
	w := newNetworkWorld(t, b, scope.String(), openEmulator(t, b))

	// With --only, no run gets past the resource of a later kill. The outbound rule is killed between its two calls.
	for _, id := range []string{"Profile", "Vpc8", "VpcPublicSubnet1EIP", killedGroup, "Workerto", "Databasefrom"} {
		id = w.logicalID("first", id)
		w.killAndRecover(id, append(w.deploy("first"), "--only", id))
	}
	w.exits(0, append(w.deploy("first"), "--only", w.logicalID("first", "Web"))...) // so that no later kill meets it by chance
	// Each of these needs the one before it. The rest of the stack is under way meanwhile.
	for _, id := range []string{"VpcPublicSubnet1Subnet", "VpcPublicSubnet1NATGateway", "VpcPrivateSubnet1DefaultRoute"} {
		w.killAndRecover(w.logicalID("first", id), w.deploy("first"))
	}
	w.finish("first", networkOf(4, 80, 5432))
	vpc := w.emulator.vpcs(t)

	w.killAndRecover(w.logicalID("second", "Web"), w.deploy("second"))
	w.finish("second", networkOf(6, 443, 3306))
	if now := w.emulator.vpcs(t); !slices.Equal(now, vpc) {
		t.Errorf("the update changed the VPCs from %v to %v", vpc, now)
	}

	w.killAndRecover(w.logicalID("second", "VpcPublicSubnet1NATGateway"), w.destroy())
	w.exits(0, w.destroy()...)
	w.wantCloud(map[string]int{})
	if left := w.records(); len(left) > 0 {
		t.Errorf("%d records are left, such as %s", len(left), left[0].ID)
	}
}

// networkOf is what a release adds to a cloud, as emulator.census counts it.
func networkOf(subnets, webPort, databasePort int) map[string]int {
	return map[string]int{
		"VPC": 1, "internet gateway": 1, "attachment": 1, "address": 1, "NAT gateway": 1,
		"subnet": subnets, "route table": subnets, "association": subnets,
		"route to igw": 2, "route to nat": 2,
		"role": 1, "instance profile": 1, "role in a profile": 1,

		"group web": 1, "group worker": 1, "group database": 1,
		fmt.Sprint("web in tcp ", webPort, " 0.0.0.0/0"):         1,
		"web out -1 -1 0.0.0.0/0":                                1,
		fmt.Sprint("worker out tcp ", databasePort, " database"): 1,
		fmt.Sprint("database in tcp ", databasePort, " worker"):  1,
		"database out icmp 252 255.255.255.255/32":               1,
	}
}

type networkWorld struct {
	*world
	emulator *emulator
}

// newNetworkWorld has both releases of the app, and sends its calls to b.
func newNetworkWorld(t *testing.T, b *providertest.Backend, scope string, e *emulator) *networkWorld {
	w := &networkWorld{world: newWorld(t, fmt.Sprint(livesScale), "8"), emulator: e}
	w.cloud = emulated{Backend: b, at: scope}
	must(t, os.CopyFS(w.path("stack/out"), os.DirFS("../../../testdata/vpc/out")))
	return w
}

// logicalID completes the beginning of an ID, since the CDK ends each in a hash.
func (w *networkWorld) logicalID(release, beginning string) string {
	w.t.Helper()
	text, err := os.ReadFile(w.path("stack/out/" + release + "/" + stack + ".template.json"))
	must(w.t, err)
	template, err := value.ParseJSON(text)
	must(w.t, err)
	ids := slices.DeleteFunc(template.Get("Resources").Fields().Keys(), func(id string) bool { return !strings.HasPrefix(id, beginning) })
	if len(ids) != 1 {
		w.t.Fatalf("%v begin with %s, want one", ids, beginning)
	}
	return ids[0]
}

func (w *networkWorld) deploy(release string) []string {
	return append([]string{"deploy", "out/" + release, "--stack", "orders", "--allow-delete", "*"}, w.consent()...)
}

func (w *networkWorld) destroy() []string {
	return append([]string{"destroy", stack, "--allow-delete", "*"}, w.consent()...)
}

// killAndRecover kills a command once the cloud has carried out a resource's first change. The recovery must need no decision.
func (w *networkWorld) killAndRecover(id string, command []string) {
	w.t.Helper()
	w.killAt("after-executed@"+id+"#1", command)
	w.exits(0, w.recoverArgs(w.lock())...)
}

// finish deploys a release to its end, and checks the cloud and the next plan.
func (w *networkWorld) finish(release string, want map[string]int) {
	w.t.Helper()
	w.exits(0, w.deploy(release)...)
	w.wantCloud(want)
	w.exits(0, "plan", "out/"+release, "--detailed-exitcode")
	w.exits(0, "drift", stack, "--detailed-exitcode")
}

func (w *networkWorld) wantCloud(want map[string]int) {
	w.t.Helper()
	added := w.emulator.census(w.t)
	for what, n := range w.emulator.atStart {
		added[what] -= n
	}
	maps.DeleteFunc(added, func(_ string, n int) bool { return n == 0 })
	if d := gocmp.Diff(want, added); d != "" {
		w.t.Fatalf("the cloud (-want +has):\n%s", d)
	}
}

// emulator reads a cloud with plain calls that list everything, and without the code of any type.
type emulator struct {
	ec2, iam *api.Client
	atStart  map[string]int // such as the default VPC
}

func openEmulator(t *testing.T, b *providertest.Backend) *emulator {
	e := &emulator{
		ec2: api.Open(b.Session, api.Service{ID: "EC2", Host: "ec2", Speaks: api.EC2Query("2016-11-15")}),
		iam: api.Open(b.Session, api.Service{ID: "IAM", Host: "iam", Speaks: api.Query("2010-05-08")}),
	}
	e.atStart = e.census(t)
	return e
}

func listAll(t *testing.T, c *api.Client, operation, member string) []value.Value {
	t.Helper()
	answer, _, err := c.Call(t.Context(), api.Request{Operation: operation})
	must(t, err)
	return api.Items(answer[member])
}

func (e *emulator) vpcs(t *testing.T) (ids []string) {
	for _, vpc := range listAll(t, e.ec2, "DescribeVpcs", "vpcSet") {
		ids = append(ids, vpc.Get("vpcId").Reveal())
	}
	slices.Sort(ids)
	return ids
}

// census counts the objects by kind, and the rules by what they allow. It leaves out what a VPC comes with.
func (e *emulator) census(t *testing.T) map[string]int {
	t.Helper()
	count := map[string]int{
		"VPC":     len(e.vpcs(t)),
		"subnet":  len(listAll(t, e.ec2, "DescribeSubnets", "subnetSet")),
		"address": len(listAll(t, e.ec2, "DescribeAddresses", "addressesSet")),
		"role":    len(listAll(t, e.iam, "ListRoles", "Roles")),
	}
	for _, profile := range listAll(t, e.iam, "ListInstanceProfiles", "InstanceProfiles") {
		count["instance profile"]++
		count["role in a profile"] += len(api.Items(profile.Get("Roles")))
	}
	for _, gateway := range listAll(t, e.ec2, "DescribeInternetGateways", "internetGatewaySet") {
		count["internet gateway"]++
		count["attachment"] += len(api.Items(gateway.Get("attachmentSet")))
	}
	for _, gateway := range listAll(t, e.ec2, "DescribeNatGateways", "natGatewaySet") {
		if gateway.Get("state").Reveal() != "deleted" {
			count["NAT gateway"]++
		}
	}
	e.countRouteTables(t, count)
	e.countGroups(t, count)
	return count
}

func (e *emulator) countRouteTables(t *testing.T, count map[string]int) {
	for _, table := range listAll(t, e.ec2, "DescribeRouteTables", "routeTableSet") {
		associations := api.Items(table.Get("associationSet"))
		if slices.ContainsFunc(associations, func(a value.Value) bool { return a.Get("main").IsTrue() }) {
			continue
		}
		count["route table"]++
		count["association"] += len(associations)
		for _, route := range api.Items(table.Get("routeSet")) {
			target := cmp.Or(route.Get("natGatewayId").Reveal(), route.Get("gatewayId").Reveal())
			if kind, _, isID := strings.Cut(target, "-"); isID {
				count["route to "+kind]++
			}
		}
	}
}

// countGroups knows a group by its description.
func (e *emulator) countGroups(t *testing.T, count map[string]int) {
	names := map[string]string{}
	for _, group := range listAll(t, e.ec2, "DescribeSecurityGroups", "securityGroupInfo") {
		if group.Get("groupName").Reveal() != "default" {
			name := group.Get("groupDescription").Reveal()
			names[group.Get("groupId").Reveal()] = name
			count["group "+name]++
		}
	}
	for _, rule := range listAll(t, e.ec2, "DescribeSecurityGroupRules", "securityGroupRuleSet") {
		group, ours := names[rule.Get("groupId").Reveal()]
		if !ours {
			continue
		}
		direction := "in"
		if rule.Get("isEgress").IsTrue() {
			direction = "out"
		}
		peer := cmp.Or(rule.Get("cidrIpv4").Reveal(), names[rule.Get("referencedGroupInfo").Get("groupId").Reveal()])
		count[strings.Join([]string{group, direction, rule.Get("ipProtocol").Reveal(), rule.Get("fromPort").Reveal(), peer}, " ")]++
	}
}
