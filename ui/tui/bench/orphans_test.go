//go:build long

package bench

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"reclaim/engine/app/prepare"
	"reclaim/engine/enginetest/rig"
	"reclaim/providers/awssim"
	"reclaim/ui/tui"
)

// retainLogGroups deploys a stack of retained log groups, and destroys it.
func retainLogGroups(b *testing.B, dir string, cloud *awssim.Server, n int) {
	text := []byte("Resources:\n")
	for i := range n {
		text = fmt.Appendf(text, "  Logs%04d: {Type: AWS::Logs::LogGroup, DeletionPolicy: Retain}\n", i)
	}
	file := filepath.Join(dir, "old.yaml")
	must(b, os.WriteFile(file, text, 0o600))
	a := rig.NewApp(dir, cloud)
	apply := func(c *prepare.Change, err error) *prepare.Change {
		must(b, err)
		_, err = rig.Apply(b.Context(), a, c, rig.Approved(c), prepare.Control{})
		must(b, err)
		return c
	}
	deployed := apply(rig.Plan(b.Context(), a, rig.Request{Target: file}))
	apply(rig.PlanDestroy(b.Context(), a, deployed.Plan.Stack))
	must(b, a.Close())
}

// BenchmarkListOfOrphans times the first screen of 1,000 orphans, and the screen with their counts.
func BenchmarkListOfOrphans(b *testing.B) {
	const orphans = 1000
	for b.Loop() {
		dir := b.TempDir()
		cloud, err := awssim.New(awssim.Config{})
		must(b, err)
		retainLogGroups(b, dir, cloud, orphans)
		a := rig.NewApp(dir, cloud)
		m, err := tui.New(b.Context(), a, tui.Options{Theme: "dark"})
		must(b, err)
		p := tea.NewProgram(m, answerFrameRequests, tea.WithInput(nil), tea.WithoutRenderer(), tea.WithWindowSize(columns, lines))
		ended := make(chan error)
		go func() {
			_, err := p.Run()
			ended <- err
		}()
		await := func(text string) {
			for {
				request := make(frameRequest, 1)
				p.Send(request)
				if strings.Contains(<-request, text) {
					return
				}
				time.Sleep(5 * time.Millisecond)
			}
		}
		await("old")
		callsBefore := len(cloud.Log())
		began := time.Now()
		p.Send(tea.KeyPressMsg{Text: "o"})
		await("Logs0000")
		b.ReportMetric(time.Since(began).Seconds()*1000, "ms/first-screen")
		await(fmt.Sprintf("%d of %[1]d empty", orphans))
		b.ReportMetric(time.Since(began).Seconds(), "s/counts")
		b.ReportMetric(float64(len(cloud.Log())-callsBefore), "calls")
		began = time.Now()
		p.Send(tea.KeyPressMsg{Text: "A"})
		await("Ticked")
		b.ReportMetric(time.Since(began).Seconds()*1000, "ms/tick-all")
		p.Quit()
		must(b, errors.Join(<-ended, a.Close(), cloud.Close()))
	}
}
