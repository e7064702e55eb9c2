//go:build long

package main

import (
	"fmt"
	"testing"
	"testing/synctest"
)

func TestOnlyAFirstCallThatSucceedsConfirmsAGrant(t *testing.T) {
	const denial = `{"errorMessage": "AccessDeniedException"}`
	for _, c := range []struct {
		first string // is the response to so many calls, after which the function succeeds
		calls int
		want  string
	}{
		{grantedResponse, 1, "<nil>"},
		{denial, 7, "no: the function failed for 7s"},
		{denial, 1000, "no: the function still fails after 2m0s"},
		{earlierResponse, 1, "no: the function still had its earlier code"},
		{`{"errorMessage": "No module named 'boto3'"}`, 1000, "this cloud cannot tell"},
	} {
		synctest.Test(t, func(t *testing.T) {
			calls := 0
			invoke := func() (string, error) {
				calls++
				if calls <= c.calls {
					return c.first, nil
				}
				return grantedResponse, nil
			}
			var asked inquiry
			wantAll(t, fmt.Sprint(asked.awaitGrant(invoke)), c.want)
			wantAll(t, fmt.Sprint(asked.evidence), c.first)
		})
	}
}
