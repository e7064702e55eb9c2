//go:build crash

package main

import (
	"errors"
	"io"
	"log"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
)

func TestMain(m *testing.M) { testtool.Run(m) }

func TestOurTemplatesSurviveAKill(t *testing.T) {
	program, err := testtool.Build("-tags", "crash")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		cloud string
		kill  bool
		paths []string
	}{
		{"sim", true, []string{
			stacks + "native", stacks + "typical", stacks + "unproven", stacks + questionsDir, stacks + "cdk", stacks + "sam",
		}},
		{"ministack", true, []string{stacks + "native/uploads.yaml", stacks + "native/clicks.yaml"}},
		// ministack ignores Cloud Control's tokens, so nothing can recover those creates there.
		// It also gives a JWT authorizer settings that nobody sent, so recovery cannot prove it ours. crashtest kills orders.yaml on moto.
		{"ministack", false, []string{stacks + "orders.yaml", stacks + "typical/invoice-run.yaml", stacks + "typical/static-site.json"}},
	} {
		t.Run(c.cloud, func(t *testing.T) {
			files, err := templates(c.paths)
			if err != nil {
				t.Fatal(err)
			}
			o := options{program: program, cloud: c.cloud, kill: c.kill, seed: 1, parallel: 3, out: log.New(io.Discard, "", 0)}
			results, err := o.live(t.Context(), t.TempDir(), files)
			if errors.Is(err, errNoMinistack) {
				testtool.Missing(t, "ministack")
			}
			if err != nil {
				t.Fatal(err)
			}
			var text strings.Builder
			if report(&text, results) > 0 {
				t.Error(text.String())
			}
		})
	}
}
