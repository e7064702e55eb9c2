// Package rig connects the real application, store and providers to a simulated cloud in the same process. Under testing/synctest,
// waits cost nothing.
package rig

import (
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"reclaim/engine/app"
	"reclaim/engine/app/workspace"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/ui/program"
)

// Main runs a package's tests without the user's AWS settings.
func Main(m *testing.M) {
	settings := map[string]string{
		"AWS_ENDPOINT_URL":            "http://127.0.0.1:9",
		"AWS_REGION":                  "eu-west-1",
		"AWS_PROFILE":                 "",
		"AWS_ACCESS_KEY_ID":           "simulated",
		"AWS_SECRET_ACCESS_KEY":       "simulated",
		"AWS_CONFIG_FILE":             os.DevNull,
		"AWS_SHARED_CREDENTIALS_FILE": os.DevNull,
		"AWS_EC2_METADATA_DISABLED":   "true",
	}
	for name, value := range settings {
		os.Setenv(name, value)
	}
	testtool.Run(m)
}

// NewApp returns the application as one run of the program in dir has it. Its store is dir/store, and its calls go to cloud.
// It takes every other process for dead. The caller closes it.
func NewApp(dir string, cloud http.RoundTripper) *app.App {
	env := program.Env(cloud)
	env.Getenv = func(string) string { return "" }
	env.Getwd = func() (string, error) { return dir, nil }
	env.MachineID = func() string { return "51ab70c2d9e84f16" }
	env.Owner = func() record.Owner { return record.Owner{User: "ann", Host: "laptop", PID: 4821} }
	env.Alive = func(record.Owner) resource.Tri { return resource.No }
	return app.New(&workspace.Workspace{Options: workspace.Options{StorePath: filepath.Join(dir, "store")}, Env: env})
}
