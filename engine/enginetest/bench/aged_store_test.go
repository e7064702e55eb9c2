//go:build long

package bench

import (
	"fmt"
	"hash/crc32"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/support/invariant"
	"reclaim/engine/support/lists"
)

// An agedProject is an app of three stacks whose store has a long history. Deploying so many releases would take too
// long, so the older ones are copies of a real release, which an export carries into the store.
type agedProject struct {
	testing.TB
	dir string
	// succeed runs a command in dir, and returns its output.
	succeed func(args ...string) string
}

const (
	realReleases = 3
	// copiedUser is the owner of the runs that are copies.
	copiedUser = "pipeline"
)

var unattended = []string{"--yes", "--scope", cloudScope}

var heldRelease = regexp.MustCompile(`held +release (e-\w+)`)

// agedCommands are in the order in which they can be repeated: the rollback undoes the deploy.
var agedCommands = []string{"status", "history", "orphans", "plan", "deploy", "rollback"}

// age gives the project's store a number of releases and destroyed previews.
func (p agedProject) age(releases, previews int) {
	p.write("reclaim.yaml", "stacks: {data: {template: data.yaml}, api: {template: api.yaml}, worker: {template: worker.yaml}}")
	for n := 1; n < realReleases; n++ {
		p.release(n)
	}
	p.write("preview.yaml", "Resources: {News: {Type: AWS::SNS::Topic}, Logs: {Type: AWS::Logs::LogGroup}}")
	p.succeed(append([]string{"deploy", "preview.yaml", "--stack", "pr-1", "--throwaway", "pr-*"}, unattended...)...)
	p.succeed("destroy", "--throwaway", "pr-1@"+cloudScope)

	p.succeed("state", "export", "--out", "export.json")
	export := invariant.Must(record.DecodeExport(invariant.Must(os.ReadFile(filepath.Join(p.dir, "export.json")))))
	addReleases(export, releases-realReleases)
	addPreviews(export, previews-1)
	p.write("export.json", string(invariant.Must(export.Encode())))
	if err := os.RemoveAll(filepath.Join(p.dir, ".reclaim")); err != nil {
		p.Fatal(err)
	}
	p.succeed("state", "import", "export.json")
	p.release(realReleases) // An export has no plans.
}

func (p agedProject) write(name, text string) {
	if err := os.WriteFile(filepath.Join(p.dir, name), []byte(text), 0o600); err != nil {
		p.Fatal(err)
	}
}

// release changes the function of each stack. Like a SAM app, it retains the previous version of one function.
func (p agedProject) release(n int) {
	p.write("data.yaml", functionStack(n, "!Ref Orders")+`
  Orders: {Type: AWS::SQS::Queue}
Outputs:
  Orders: {Value: !Ref Orders, Export: {Name: orders}}`)
	p.write("api.yaml", functionStack(n, "!ImportValue orders")+fmt.Sprintf(`
  Version%d: {Type: AWS::Lambda::Version, DeletionPolicy: Retain, Properties: {FunctionName: !Ref Handler}}`, n))
	p.writeWorker(n, 30)
	p.succeed(append([]string{"deploy", "reclaim.yaml"}, unattended...)...)
}

func (p agedProject) writeWorker(release, timeout int) {
	p.write("worker.yaml", functionStack(release, "!ImportValue orders")+fmt.Sprintf(`
  Jobs: {Type: AWS::SQS::Queue, Properties: {VisibilityTimeout: %d}}`, timeout))
}

func functionStack(release int, queue string) string {
	return fmt.Sprintf(`Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Action: "sts:AssumeRole", Principal: {Service: lambda.amazonaws.com}}]
  Handler:
    Type: AWS::Lambda::Function
    Properties:
      Role: !GetAtt Role.Arn
      Runtime: nodejs22.x
      Handler: index.handler
      Code: {ZipFile: exports.handler = async () => %d}
      Environment: {Variables: {QUEUE: %s}}`, release, queue)
}

var runID = regexp.MustCompile(`\be-[0-9a-f]{8}\b`)

// prepare returns the arguments of one of agedCommands, after it has done what the command needs.
func (p agedProject) prepare(command string) []string {
	switch command {
	case "plan":
		p.writeWorker(realReleases, 60)
		return []string{command, "reclaim.yaml"}
	case "deploy": // From the second round on, it repeats the edit that was rolled back.
		if held := heldRelease.FindStringSubmatch(p.succeed("status", "worker")); held != nil {
			return append([]string{command, "reclaim.yaml", "--end-hold", held[1]}, unattended...)
		}
		return append([]string{command, "reclaim.yaml"}, unattended...)
	case "rollback":
		newest := runID.FindString(p.succeed("history", "worker"))
		return append([]string{command, newest, "--release"}, unattended...)
	}
	return strings.Fields(command)
}

// addReleases spreads copies of the last release over the year before the first one.
func addReleases(export *record.Export, count int) {
	app := lists.Where(export.Stacks, func(s *record.StackExport) bool { return !isPreview(s) })
	histories := lists.Map(app, func(s *record.StackExport) *copiedHistory { return &copiedHistory{real: s} })
	const year = 365 * 24 * time.Hour
	var seq uint64
	for n := 1; n <= count; n++ {
		age := time.Hour + year/time.Duration(count)*time.Duration(count-n)
		for _, h := range histories {
			h.addRelease(n, age, &seq)
		}
	}
	for _, h := range histories {
		h.putFirst(seq)
	}
	export.JournalSeq += seq
}

func isPreview(s *record.StackExport) bool { return strings.HasPrefix(s.Stack.Name, "pr-") }

// A copiedHistory has the rows that will precede the real ones of a stack.
type copiedHistory struct {
	real       *record.StackExport
	runs       []record.Run
	steps      []record.Step
	tombstones []record.Tombstone
}

// addRelease adds the stack's part of a release. Of every 40 releases, two fail, one is killed before it reaches the
// last stack, and one is a rollback, whose hold the next one ends. seq is the last number in the journal.
func (h *copiedHistory) addRelease(n int, age time.Duration, seq *uint64) {
	model := &h.real.Runs[len(h.real.Runs)-1]
	run := model.Clone()
	run.ID = fmt.Sprintf("e-%08x", crc32.ChecksumIEEE(fmt.Append(nil, model.ID, n))) // Real IDs are in no order either.
	run.Epoch = uint64(len(h.runs) + 1)
	run.Began = model.Began.Add(-age)
	run.Ended = model.Ended.Add(-age)
	run.Owner = record.Owner{User: copiedUser, Host: fmt.Sprint("runner-", n), PID: n, Job: fmt.Sprint("https://ci.example/", n)}
	run.Plan = fmt.Sprintf("%08x%s", n, model.Plan[8:])
	run.Basis.Source = fmt.Sprintf("%08x%s", n, model.Basis.Source[8:])
	run.Basis.Git = record.Git{Commit: fmt.Sprintf("%040x", n)}
	run.Release = &record.Command{ID: fmt.Sprintf("r-%08x", n), Began: model.Release.Began.Add(-age), Stacks: model.Release.Stacks}

	const failure, secondFailure, kill, rollback = 7, 17, 27, 30
	switch turn, stack := n%40, run.Stack.Name; {
	case (turn == failure || turn == secondFailure) && stack == "api":
		run.Exit = 1
		run.Counts = map[string]int{"done": 1, "failed": 1}
		run.ChangesLeft = true
		run.Outputs = nil
	case turn == kill && stack == "api":
		run.Ended = time.Time{}
		run.Counts = nil
		run.Outputs = nil
	case turn == kill && stack == "worker":
		return
	case turn == rollback:
		run.Verb = record.VerbRollback
		run.Of = h.runs[len(h.runs)-1].ID
		run.Basis.AsOf = h.runs[len(h.runs)-2].ID
		run.Release.Undoes = run.Of
	case turn == rollback+1:
		run.Basis.EndsHolds = []string{h.runs[len(h.runs)-1].Of}
	}
	h.runs = append(h.runs, run)
	h.addSteps(model, &run, n, seq)
}

// addSteps copies the steps of a run, with the tombstones that those steps have left.
func (h *copiedHistory) addSteps(model, run *record.Run, n int, seq *uint64) {
	age := model.Began.Sub(run.Began)
	for _, step := range lists.Filter(h.real.Journal, func(s record.Step) bool { return s.RunID == model.ID }) {
		left := lists.Filter(h.real.Tombstones, func(t record.Tombstone) bool { return t.Seq == step.Seq })
		*seq++
		step.Seq = *seq
		step.At = step.At.Add(-age)
		step.RunID = run.ID
		step.Epoch = run.Epoch
		h.steps = append(h.steps, step)
		for _, tombstone := range left {
			h.tombstones = append(h.tombstones, olderVersion(tombstone, n, step))
		}
	}
}

// olderVersion returns the tombstone of another version of the same function, as the given step has dropped it.
func olderVersion(t record.Tombstone, n int, dropped record.Step) record.Tombstone {
	t = t.Clone()
	t.ID = fmt.Sprint("Older", n)
	t.At = dropped.At
	t.Seq = dropped.Seq
	t.Key = maps.Clone(t.Key)
	for part, arn := range t.Key {
		t.Key[part] = fmt.Sprintf("%s%03d", arn, n)
	}
	t.DroppedFrom = []record.Departure{{From: t.Address(), Gen: t.Gen, RunID: dropped.RunID}}
	return t
}

// putFirst renumbers the stack's real rows, and puts the copies before them. lastSeq is the last copied step of any stack.
func (h *copiedHistory) putFirst(lastSeq uint64) {
	s := h.real
	lastEpoch := uint64(len(h.runs))
	s.Epoch += lastEpoch
	for i := range s.Runs {
		s.Runs[i].Epoch += lastEpoch
	}
	for i := range s.Journal {
		s.Journal[i].Epoch += lastEpoch
		s.Journal[i].Seq += lastSeq
	}
	for i := range s.Tombstones {
		s.Tombstones[i].Seq += lastSeq
	}
	for i := range s.Records {
		s.Records[i].Seq += lastSeq
	}
	s.Runs = slices.Concat(h.runs, s.Runs)
	s.Journal = slices.Concat(h.steps, s.Journal)
	s.Tombstones = slices.Concat(h.tombstones, s.Tombstones)
}

// addPreviews adds copies of the destroyed preview under other names.
func addPreviews(export *record.Export, count int) {
	model := *lists.Where(export.Stacks, isPreview)[0]
	for n := range count {
		preview := record.StackExport{Stack: model.Stack, Epoch: model.Epoch}
		preview.Stack.Name = fmt.Sprint("pr-", n+2)
		ownID := func(id string) string { return fmt.Sprintf("%s%04x", id[:len(id)-4], n) }
		for _, run := range model.Runs {
			run.Stack = preview.Stack
			run.ID = ownID(run.ID)
			run.Release = &record.Command{ID: ownID(run.Release.ID), Began: run.Release.Began,
				Stacks: []record.Member{{Path: preview.Stack.Name, Stack: preview.Stack}}}
			preview.Runs = append(preview.Runs, run)
		}
		for _, step := range model.Journal {
			export.JournalSeq++
			step.Seq = export.JournalSeq
			step.Stack = preview.Stack
			step.RunID = ownID(step.RunID)
			preview.Journal = append(preview.Journal, step)
		}
		for _, tombstone := range model.Tombstones {
			tombstone.Stack = preview.Stack
			preview.Tombstones = append(preview.Tombstones, tombstone)
		}
		export.Stacks = append(export.Stacks, preview)
	}
}
