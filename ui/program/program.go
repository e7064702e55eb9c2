// Package program connects the engine to the stores and the providers. Package main and the tests share this wiring, so
// that a test runs what users run.
//
// The package imports neither the commands nor the screens, because their own tests use it.
package program

import (
	"context"
	"fmt"
	"net/http"
	"os"

	"reclaim/engine/app/workspace"
	"reclaim/engine/deploy"
	"reclaim/engine/support/signin"
	"reclaim/engine/support/trace"
	"reclaim/providers"
	"reclaim/store"
	"reclaim/store/locate"
)

// Env returns the real clock, stores and providers. The providers send their requests through transport, or over the
// network if transport is nil. A store in S3 always uses the network.
func Env(transport http.RoundTripper) workspace.Env {
	return workspace.Env{
		Getenv:        os.Getenv,
		Getwd:         os.Getwd,
		Clock:         deploy.WallClock(),
		OpenStore:     openStore,
		NewStoreAdmin: func(o workspace.StoreOptions) workspace.StoreAdmin { return storeAdmin(o) },
		Discover:      store.Discover,
		Types: workspace.Types{
			Lookup:      providers.Lookup,
			Names:       providers.Names,
			Native:      providers.Native,
			Slow:        providers.Slow,
			Wait:        providers.Wait,
			Refused:     providers.Refused,
			Actions:     providers.Actions,
			Permissions: providers.Permissions,
			PlannerMay:  providers.PlannerMay,
			PrivateName: providers.PrivateName,
		},
		OpenCloud: func(ctx context.Context, c workspace.CloudConfig, types []string) (workspace.Cloud, error) {
			return providers.Open(ctx, providerConfig(c, transport), types)
		},
		MachineID: store.MachineID,
		Owner:     workspace.StartedByPerson(store.Owner),
		Alive:     store.Alive,
	}
}

func openStore(location string, o workspace.StoreOptions) (workspace.Store, error) {
	admin := storeAdmin(o)
	ctx := signin.With(trace.With(context.Background(), o.Tracer), o.SignIns)
	place, err := admin.Place(ctx, location)
	if err != nil {
		return nil, err
	}
	if place.Team != nil {
		place.Team.Offline = o.Offline
		place.Team.Background = o.Background
		place.Team.NoFallback = o.NoFallback
	}
	s, err := store.Open(place.Dir, store.Options{
		Team:     place.Team,
		Log:      admin.Log,
		Create:   o.Create,
		Import:   o.Import,
		ReadOnly: o.ReadOnly,
		AsItIs:   o.AsItIs,
	})
	if err != nil {
		return nil, err
	}
	return s, nil
}

func storeAdmin(o workspace.StoreOptions) locate.Admin {
	return locate.Admin{
		Defaults: locate.Defaults{Region: o.Region, Profile: o.Profile, BucketTags: o.BucketTags},
		Log:      func(format string, a ...any) { o.Note(fmt.Sprintf(format, a...)) },
	}
}

func providerConfig(c workspace.CloudConfig, transport http.RoundTripper) providers.Config {
	return providers.Config{
		Region:     c.Region,
		Profile:    c.Profile,
		Role:       c.Role,
		Machine:    c.Machine,
		MinWindow:  c.MinWindow,
		MaxCall:    c.MaxCall,
		MaxWindow:  c.MaxWindow,
		Timeouts:   c.Timeouts,
		Pace:       c.Pace,
		BucketTags: c.BucketTags,
		Transport:  transport,
	}
}
