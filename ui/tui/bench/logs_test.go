//go:build long

package bench

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/enginetest/rig"
	"reclaim/providers/awssim"
	"reclaim/ui/cli"
	"reclaim/ui/tui"
)

func TestMain(m *testing.M) { rig.Main(m) }

const (
	logEvents    = 200_000
	eventsInPage = 5000
	logSecret    = "plum-7Kq2-river"
)

// busyGroup is a cloud whose log group has a new page for each search. It makes the events up as they are asked for, so
// that the process's memory is the UI's.
type busyGroup struct {
	cloud  *awssim.Server
	limit  atomic.Int64 // how many events exist
	served atomic.Int64
}

func (g *busyGroup) RoundTrip(r *http.Request) (*http.Response, error) {
	if !strings.HasSuffix(r.Header.Get("X-Amz-Target"), ".FilterLogEvents") {
		return g.cloud.RoundTrip(r)
	}
	var events []map[string]any
	now := time.Now().UnixMilli()
	for i := 0; i < eventsInPage && g.served.Load() < g.limit.Load(); i++ {
		n := g.served.Add(1)
		message := fmt.Sprintf("2026-03-02T19:08:00.000Z\t6f1c2a9e-41d7-4b0a-9c55-%012d\tINFO\torder %[1]d saved for customer c-%d\n", n, n%977)
		events = append(events, map[string]any{"eventId": fmt.Sprint(n), "timestamp": now + int64(i/20), "message": message})
	}
	body, err := json.Marshal(map[string]any{"events": events})
	return &http.Response{StatusCode: http.StatusOK, Header: http.Header{}, Body: io.NopCloser(bytes.NewReader(body))}, err
}

// deployFunction deploys a stack with one function, whose environment has some NoEcho parameters. Each has another length,
// because the search for secrets takes longer with each length.
func deployFunction(b *testing.B, dir string, cloud *awssim.Server, secrets int) {
	var parameters, variables string
	for i := range secrets {
		parameters += fmt.Sprintf("Key%d: {Type: String, NoEcho: true, Default: %s%s}, ", i, logSecret, strings.Repeat("x", i))
		variables += fmt.Sprintf("KEY%d: !Ref Key%[1]d, ", i)
	}
	file := filepath.Join(dir, "shop.yaml")
	must(b, os.WriteFile(file, fmt.Appendf(nil, `
Parameters: {%s}
Resources:
  Role: {Type: AWS::IAM::Role, Properties: {AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: "sts:AssumeRole",
    Principal: {Service: lambda.amazonaws.com}}]}}}
  Orders: {Type: AWS::Lambda::Function, Properties: {Runtime: python3.12, Handler: index.run, Role: !GetAtt Role.Arn,
    Code: {ZipFile: pass}, Environment: {Variables: {%sSHOP: web}}}}`, parameters, variables), 0o600))
	var output strings.Builder
	a := rig.NewApp(dir, cloud)
	program := cli.App{Env: a.Env, Stdin: strings.NewReader(""), Stdout: io.Discard, Stderr: &output,
		Signals: func() (<-chan os.Signal, func()) { return nil, func() {} }}
	args := []string{"deploy", file, "--store", a.StorePath, "--yes", "--scope", "123456789012/eu-west-1"}
	if program.Run(b.Context(), args) != 0 {
		b.Fatal(output.String())
	}
}

func liveMegabytes() float64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return float64(stats.HeapAlloc) / 1e6
}

func cpuTime(b *testing.B) time.Duration {
	var usage syscall.Rusage
	must(b, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// BenchmarkKeysDuringBusyLogs times a key while the logs screen follows 200,000 events, and compares it with the same
// key once the function is quiet. It also reports the live heap after a tenth of the events and after all, and the CPU
// time of the whole process.
func BenchmarkKeysDuringBusyLogs(b *testing.B) {
	for _, secrets := range []int{0, 1, 20} {
		b.Run(fmt.Sprintf("secrets=%d", secrets), func(b *testing.B) { followBusyGroup(b, secrets) })
	}
}

func followBusyGroup(b *testing.B, secrets int) {
	for b.Loop() {
		dir := b.TempDir()
		cloud, err := awssim.New(awssim.Config{})
		must(b, err)
		deployFunction(b, dir, cloud, secrets)
		group := &busyGroup{cloud: cloud}
		a := rig.NewApp(dir, group)
		m, err := tui.New(b.Context(), a, tui.Options{Theme: "dark"})
		must(b, err)
		p := tea.NewProgram(m, answerFrameRequests, tea.WithInput(nil), tea.WithoutRenderer(), tea.WithWindowSize(columns, lines))
		ended := make(chan error)
		go func() {
			_, err := p.Run()
			ended <- err
		}()
		press := func(key string) (frame string, took time.Duration) {
			time.Sleep(50 * time.Millisecond)
			began := time.Now()
			request := make(frameRequest, 1)
			p.Send(tea.KeyPressMsg{Text: key})
			p.Send(request)
			frame = <-request
			return frame, time.Since(began)
		}
		pressUntil := func(key, text string) (times []time.Duration) {
			for {
				frame, took := press(key)
				times = append(times, took)
				if strings.Contains(frame, text) {
					return times
				}
			}
		}
		followUpTo := func(events int64) []time.Duration {
			group.limit.Store(events)
			return pressUntil("down", fmt.Sprintf("order %d saved", events))
		}
		pressUntil("G", "shop")
		pressUntil("L", "Logs of shop")
		cpuBefore := cpuTime(b)
		busy := followUpTo(logEvents / 10)
		b.ReportMetric(liveMegabytes(), "MB/tenth")
		busy = append(busy, followUpTo(logEvents)...)
		b.ReportMetric(float64((cpuTime(b)-cpuBefore).Microseconds())/logEvents, "cpu-µs/event")
		b.ReportMetric(liveMegabytes(), "MB/all")
		var quiet []time.Duration
		for range 100 {
			_, took := press("down")
			quiet = append(quiet, took)
		}
		reportMedian(b, quiet, "quiet-key")
		reportMedian(b, busy, "key")
		slices.Sort(busy)
		b.ReportMetric(busy[len(busy)*99/100].Seconds()*1000, "ms/p99-key")
		p.Quit()
		must(b, errors.Join(<-ended, a.Close(), cloud.Close()))
	}
}
