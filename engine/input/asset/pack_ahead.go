package asset

import (
	"context"
	"fmt"

	"golang.org/x/sync/errgroup"
)

// PackAhead packs the missing local code now, and gives each archive to those of all that have its key. Their upload then
// no longer needs their folder, which the next build will rewrite. An archive is a file without a name. It disappears
// once the last copy of its Asset is garbage, or the process ends.
func PackAhead(ctx context.Context, all, missing []Asset) error {
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(parallel)
	for _, a := range missing {
		group.Go(func() error {
			archive, err := a.pack(ctx)
			if err != nil {
				return fmt.Errorf("pack %s: %w", a.Name, err)
			}
			for i := range all {
				if all[i].Key == a.Key {
					all[i].packed = archive
				}
			}
			return nil
		})
	}
	return group.Wait()
}
