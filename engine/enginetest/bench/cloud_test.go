//go:build long

package bench

import (
	"bytes"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/providers/awssim"
)

const (
	callTime    = 100 * time.Millisecond
	cloudRounds = 3
	cloudScope  = "123456789012/eu-west-1+sim-bench"
)

// kind is a resource with the round trips that the safety rules need for it:
//
//	        role                                                log group
//	create  read (S5), create, put the policy                   read, create
//	read    the role with its tags and lists; the policy        the group with its tags
//	delete  delete the policy, delete                           check identity again (S20), delete
//
// A whole read that nothing waits for follows each create, for its echo (S29). Only that read tells a new log group's ARN,
// so the call for its tags comes afterwards. Planning a create takes one read.
// A delete follows a whole read (S42), and one read that nothing waits for confirms it.
type kind struct {
	template             string
	create, read, delete int
	afterCreate          int // reads that no dependent has to wait for
}

var (
	role = kind{create: 3, afterCreate: 2, read: 2, delete: 2, template: `
    Type: AWS::IAM::Role
    Properties:
      RoleName: bench-%d
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]
      Policies:
        - {PolicyName: logs, PolicyDocument: {Statement: [{Effect: Allow, Action: logs:PutLogEvents, Resource: "*"}]}}
      Tags: [{Key: after, Value: %s}]
`}
	logGroup = kind{create: 2, afterCreate: 2, read: 1, delete: 2, template: `
    Type: AWS::Logs::LogGroup
    Properties:
      LogGroupName: bench-%d
      Tags: [{Key: after, Value: %s}]
`}
)

// shape is a stack of roles and log groups in turn. In a chain each refers to the one before.
type shape struct {
	size    int
	chained bool
}

var shapes = map[string]shape{"30 independent": {size: 30}, "23 chained": {size: 23, chained: true}}

func kindOf(i int) kind { return []kind{role, logGroup}[i%2] }

func (s shape) template() (text []byte, ids string) {
	t, logGroups := bytes.NewBufferString("Resources:\n"), []string{}
	for i := range s.size {
		after := "nothing"
		if s.chained && i > 0 {
			after = fmt.Sprint("!Ref R", i-1)
		}
		if fmt.Fprintf(t, "  R%d:"+kindOf(i).template, i, i, after); kindOf(i) == logGroup {
			logGroups = append(logGroups, fmt.Sprint("R", i))
		}
	}
	return t.Bytes(), strings.Join(logGroups, ",")
}

// floor is the fewest round trips for one pass over the stack: its longest path.
// The default of --parallel lets all calls of these stacks be under way at once.
func (s shape) floor(ordered bool, calls func(kind) (blocking, trailing int)) int {
	var start, longest int
	for i := range s.size {
		blocking, trailing := calls(kindOf(i))
		longest = max(longest, start+blocking+trailing)
		if ordered {
			start += blocking
		}
	}
	return longest
}

// floors returns the fewest round trips of each command. Each begins with GetCallerIdentity.
func (s shape) floors() map[string]int {
	plan := 1 + s.floor(false, func(k kind) (int, int) { return k.read, 0 })
	firstPlan := 1 + s.floor(false, func(kind) (int, int) { return 1, 0 })
	return map[string]int{
		"deploy":  firstPlan + s.floor(s.chained, func(k kind) (int, int) { return k.create, k.afterCreate }),
		"plan":    plan,
		"destroy": plan + s.floor(s.chained, func(k kind) (int, int) { return k.read + k.delete, 1 }),
	}
}

// BenchmarkCloud divides the time of a first deploy, a plan without changes and a destroy right after by that of their necessary calls.
// Target: at most 1.3.
func BenchmarkCloud(b *testing.B) {
	for _, name := range slices.Sorted(maps.Keys(shapes)) {
		b.Run(name, shapes[name].benchmark)
	}
}

func (s shape) benchmark(b *testing.B) {
	text, logGroups := s.template()
	commands := [][]string{
		{"deploy", "bench.yaml", "--yes", "--scope", cloudScope},
		{"plan", "bench.yaml", "--detailed-exitcode"},
		{"destroy", "bench", "--yes", "--scope", cloudScope, "--allow-delete", "*", "--allow-data-loss", logGroups},
	}
	for b.Loop() {
		times := map[string][]time.Duration{}
		for range cloudRounds {
			startCloud(b, awssim.Config{Latency: callTime})
			dir := b.TempDir()
			write(b, filepath.Join(dir, "bench.yaml"), text)
			for _, args := range commands {
				took := run(b, dir, args...).wall
				times[args[0]] = append(times[args[0]], took)
			}
		}
		for verb, trips := range s.floors() {
			took := median(times[verb]).Seconds()
			b.ReportMetric(took, "s/"+verb)
			b.ReportMetric(took/(float64(trips)*callTime.Seconds()), "x/"+verb)
		}
	}
}

// startCloud points the environment at a new simulated cloud.
func startCloud(b *testing.B, config awssim.Config) {
	config.ID = "sim-bench"
	sim, err := awssim.New(config)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { sim.Close() })
	url, err := sim.Listen("127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}
	useCloudAt(b, url)
}

// useCloudAt replaces the user's AWS settings.
func useCloudAt(t testing.TB, url string) {
	for name, value := range map[string]string{
		"AWS_ENDPOINT_URL": url, "AWS_REGION": "eu-west-1", "AWS_ACCESS_KEY_ID": "bench", "AWS_SECRET_ACCESS_KEY": "bench",
		"AWS_EC2_METADATA_DISABLED": "true", "AWS_PROFILE": "", "AWS_CONFIG_FILE": os.DevNull, "AWS_SHARED_CREDENTIALS_FILE": os.DevNull,
		"AWS_CA_BUNDLE": "", // The SDK would parse it for every session.
	} {
		t.Setenv(name, value)
	}
}
