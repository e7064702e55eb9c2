// Package rig connects the real application, store and providers to a simulated cloud in the same process. Under testing/synctest,
// waits cost nothing.
package rig

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"reclaim/engine/app"
	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/providers"
	"reclaim/store"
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
	return app.New(&workspace.Workspace{
		Options: workspace.Options{StorePath: filepath.Join(dir, "store")},
		Env: workspace.Env{
			Getenv: func(string) string { return "" },
			Getwd:  func() (string, error) { return dir, nil },
			Clock:  deploy.WallClock(),
			OpenStore: func(location string, o workspace.StoreOptions) (workspace.Store, error) {
				return store.Open(location, store.Options{Create: o.Create})
			},
			Discover: store.Discover,
			Types: workspace.Types{
				Lookup:  providers.Lookup,
				Names:   providers.Names,
				Native:  providers.Native,
				Slow:    providers.Slow,
				Wait:    providers.Wait,
				Refused: providers.Refused,
				Actions: providers.Actions,
			},
			OpenCloud: func(ctx context.Context, c workspace.CloudConfig, types []string) (workspace.Cloud, error) {
				return providers.Open(ctx, providers.Config{
					Region:    c.Region,
					Machine:   c.Machine,
					Pace:      c.Pace,
					Timeouts:  c.Timeouts,
					Transport: cloud,
				}, types)
			},
			MachineID: func() string { return "51ab70c2d9e84f16" },
			Owner:     func() record.Owner { return record.Owner{User: "ann", Host: "laptop", PID: 4821} },
			Alive:     func(record.Owner) resource.Tri { return resource.No },
		},
	})
}
