package providertest

import (
	"bytes"
	_ "embed"
	"encoding/json"
	"os/exec"
	"path/filepath"
	"testing"

	"reclaim/engine/testtool"
	"reclaim/providers/awssim"
)

//go:embed check_requests.py
var checkScript string

// CheckRequests validates member names and types against AWS's API models, since no generated client does.
func CheckRequests(t *testing.T, log []awssim.Request) {
	t.Run("every request fits the API", func(t *testing.T) { checkRequests(t, log) })
}

func checkRequests(t *testing.T, log []awssim.Request) {
	ministack, _ := filepath.EvalSymlinks(testtool.Need(t, "ministack")) // it brings a botocore that is as new as our facts
	python := testtool.Need(t, filepath.Dir(ministack)+"/python3")
	text, err := json.Marshal(log)
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(python, "-c", checkScript)
	cmd.Stdin = bytes.NewReader(text)
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
}
