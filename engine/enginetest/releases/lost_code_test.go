//go:build long

package releases

import (
	"crypto/sha256"
	"encoding/base64"
	"maps"
	"os"
	"strings"
	"testing"

	"reclaim/engine/deploy"
)

// eachWithLostCode runs a test on stores whose records name code that never reached Lambda.
func eachWithLostCode(t *testing.T, test func(p *pinned)) {
	eachArchive(t, "lost-code", "functions.plan", upgraded(test))
}

func TestAStoreWithLostCodeOpensWhole(t *testing.T) {
	eachWithLostCode(t, func(p *pinned) {
		p.wantWhole(1)
		if last := p.status("functions").Last; last.Exit != deploy.ExitDone {
			p.Errorf("the deploy of v3 has not passed for done: %+v", last)
		}
		p.wantCode(map[string]string{
			"Healthy":        "v3",
			"AfterHotfix":    "hotfix",
			"AfterFailure":   "v2",
			"AfterKill":      "v2",
			"AcceptedHotfix": "hotfix",
			"FromImage":      "hotfix",
			"BehindAlias":    "hotfix",
		})
	})
}

// wantCode checks which code each function has: the name of its archive, or the tag of its image.
func (p *pinned) wantCode(want map[string]string) {
	p.Helper()
	archives := map[string]string{}
	for _, name := range []string{"v1", "v2", "v3", "v4", "hotfix"} {
		content, err := os.ReadFile(p.path(name + ".zip"))
		must(p.T, err)
		sum := sha256.Sum256(content)
		archives[base64.StdEncoding.EncodeToString(sum[:])] = name
	}
	got := map[string]string{}
	for _, function := range p.cloud.State().Functions {
		got[function.Name] = archives[function.CodeSha256]
		if _, tag, isImage := strings.Cut(function.ImageURI, ":"); isImage {
			got[function.Name] = tag
		}
	}
	if !maps.Equal(got, want) {
		p.Errorf("the functions have the code\n%v, want\n%v", got, want)
	}
}
