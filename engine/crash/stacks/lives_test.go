//go:build crash

package main

import (
	"errors"
	"strings"
	"testing"
)

func TestOurTemplatesSurviveAKill(t *testing.T) {
	const stacks = "../../../testdata/stacks/"
	program, err := build(t.Context(), t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for cloud, paths := range map[string][]string{
		"sim": {stacks + "native", stacks + "typical"},
		// Its Cloud Control keeps what it is sent and computes no attributes, which is enough for the last two.
		"ministack": {stacks + "native", stacks + "orders.yaml", stacks + "typical/invoice-run.yaml", stacks + "typical/static-site.json"},
	} {
		t.Run(cloud, func(t *testing.T) {
			files, err := templates(paths)
			if err != nil {
				t.Fatal(err)
			}
			results, err := options{program: program, cloud: cloud, seed: 1, parallel: 3}.live(t.Context(), t.TempDir(), files)
			if errors.Is(err, errNoMinistack) {
				t.Skip("skipped: needs ministack")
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
