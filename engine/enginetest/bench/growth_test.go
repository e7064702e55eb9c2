//go:build long

package bench

import (
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"reclaim/providers/awssim"
)

const (
	fewStacks      = 3
	manyStacks     = 10 * fewStacks
	groupsPerStack = 8
	growthRounds   = 3
)

// An appForm writes the file that lists some stacks, each with the template NAME.yaml, and returns the argument that names the app.
type appForm func(b *testing.B, dir string, stacks []string) (target string)

// BenchmarkGrowth divides the program's CPU time for an app of 30 stacks by that for one of 3. Target: at most 15.
func BenchmarkGrowth(b *testing.B) {
	b.Run("reclaim.yaml", appForm(listedApp).benchmark)
	b.Run("CDK", appForm(assembledApp).benchmark)
}

func (form appForm) benchmark(b *testing.B) {
	for b.Loop() {
		few, many := map[string][]time.Duration{}, map[string][]time.Duration{}
		for range growthRounds {
			form.live(b, fewStacks, few)
			form.live(b, manyStacks, many)
			form.rollBack(b, fewStacks, few)
			form.rollBack(b, manyStacks, many)
		}
		for row := range few {
			b.ReportMetric(median(many[row]).Seconds(), "s/"+row)
			b.ReportMetric(medianRatio(many[row], few[row]), "x/"+row)
		}
	}
}

// live deploys an app, edits it, gives it to CloudFormation and takes it back on trial. It adds the CPU time of each row to costs.
func (form appForm) live(b *testing.B, size int, costs map[string][]time.Duration) {
	startCloud(b, awssim.Config{Scale: 0.01}) // Waiting is not measured here, and an export waits for each stack in turn.
	dir := b.TempDir()
	stacks := writeStacks(b, dir, size, 1)
	target := form(b, dir, stacks)
	measure := func(row string, args ...string) { costs[row] = append(costs[row], run(b, dir, args...).cpu) }

	run(b, dir, "deploy", target, "--yes", "--scope", cloudScope)
	measure("plan", "plan", target, "--detailed-exitcode")
	write(b, filepath.Join(dir, stacks[0]+".yaml"), logGroupsOf(2))
	measure("edit", "deploy", target, "--yes", "--scope", cloudScope)
	measure("export-dry-run", "export", target, "--to-cloudformation", "--dry-run")
	run(b, dir, "export", target, "--to-cloudformation", "--yes", "--scope", cloudScope)
	measure("import", "import", "--from-cloudformation", target, "--keep-stack", "--yes", "--scope", cloudScope)
	measure("plan-on-trial", "plan", target)
}

// rollBack releases an edit of every stack and rolls it back. It adds the CPU time of each row to costs.
func (form appForm) rollBack(b *testing.B, size int, costs map[string][]time.Duration) {
	startCloud(b, awssim.Config{Scale: 0.01})
	dir := b.TempDir()
	stacks := writeStacks(b, dir, size, 1)
	target := form(b, dir, stacks)
	measure := func(row string, args ...string) { costs[row] = append(costs[row], run(b, dir, args...).cpu) }

	run(b, dir, "deploy", target, "--yes", "--scope", cloudScope)
	writeStacks(b, dir, size, 2)
	run(b, dir, "deploy", target, "--yes", "--scope", cloudScope)
	measure("rollback", "rollback", stacks[0], "--release", "--yes", "--scope", cloudScope)
	measure("status", "status")
	measure("history", "history")
}

// writeStacks writes the templates of some stacks, and returns their names.
func writeStacks(b *testing.B, dir string, size, release int) (stacks []string) {
	for i := range size {
		stacks = append(stacks, fmt.Sprint("s", i))
		write(b, filepath.Join(dir, stacks[i]+".yaml"), logGroupsOf(release))
	}
	return stacks
}

// logGroupsOf is a template of log groups, of which the first has a release's number as a tag.
func logGroupsOf(release int) []byte {
	text := fmt.Appendf(nil, "Resources:\n  G0: {Type: AWS::Logs::LogGroup, Properties: {Tags: [{Key: release, Value: r%d}]}}\n", release)
	for i := 1; i < groupsPerStack; i++ {
		text = fmt.Appendf(text, "  G%d: {Type: AWS::Logs::LogGroup}\n", i)
	}
	return text
}

func listedApp(b *testing.B, dir string, stacks []string) string {
	var text strings.Builder
	text.WriteString("stacks:\n")
	for _, name := range stacks {
		fmt.Fprintf(&text, "  %s: {template: %s.yaml}\n", name, name)
	}
	write(b, filepath.Join(dir, "reclaim.yaml"), []byte(text.String()))
	return "reclaim.yaml"
}

func assembledApp(b *testing.B, dir string, stacks []string) string {
	type object = map[string]any
	artifacts := object{}
	for _, name := range stacks {
		artifacts[name] = object{"type": "aws:cloudformation:stack", "properties": object{"templateFile": name + ".yaml"}}
	}
	manifest, err := json.Marshal(object{"artifacts": artifacts})
	if err != nil {
		b.Fatal(err)
	}
	write(b, filepath.Join(dir, "manifest.json"), manifest)
	return "."
}
