//go:build long

package main

import (
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
)

func TestOnlyAFirstCallThatSucceedsConfirmsAGrant(t *testing.T) {
	const denial = `{"errorMessage": "AccessDeniedException"}`
	for denials, want := range map[int]string{
		0:    "<nil>",
		7:    "no: the function failed for 7s",
		1000: "no: the function still fails after 2m0s",
	} {
		synctest.Test(t, func(t *testing.T) {
			calls := 0
			invoke := func() (string, error) {
				calls++
				if calls <= denials {
					return denial, nil
				}
				return grantedResponse, nil
			}
			var asked inquiry
			err := asked.awaitGrant(invoke)
			if fmt.Sprint(err) != want || errors.Is(err, errNo) != (denials > 0) {
				t.Errorf("after %d denials: %v, want %s", denials, err, want)
			}
			if denials > 0 {
				wantAll(t, fmt.Sprint(asked.evidence), denial)
			}
		})
	}
}
