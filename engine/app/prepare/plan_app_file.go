package prepare

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"

	"reclaim/engine/app/stackinfo"
	"reclaim/engine/plan"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/optional"
	"reclaim/engine/words"
)

// appPlanSuffix is the extension of the file that holds an app's last plan. The file is needed because the store has
// each stack's plan, but not which plans were made together. It is named after the plan's ID, so that a suggested
// command can never refer to a different plan.

const appPlanSuffix = ".plan"

// KeepAppPlan saves a bundle as this machine's last app plan, replacing the previous one.
func (pl *Planner) KeepAppPlan(b plan.Bundle) error {
	folder, err := pl.appPlanFolder()
	if err != nil {
		return err
	}
	text, err := plan.EncodeBundle(b)
	if err != nil {
		return err
	}
	if err := errors.Join(os.RemoveAll(folder), os.MkdirAll(folder, 0o700)); err != nil {
		return err
	}
	return fileutil.Replace(filepath.Join(folder, words.Short(b.Fingerprint())+appPlanSuffix), text)
}

// KeptAppPlan returns the path of the saved app plan if its ID begins with id, or "". If id is empty, it returns the
// path only if no stack has been planned since.
func (pl *Planner) KeptAppPlan(ctx context.Context, id string) string {
	folder, err := pl.appPlanFolder()
	if err != nil || (id != "" && !stackinfo.FingerprintPrefix().MatchString(id)) {
		return ""
	}
	entries := optional.Value(os.ReadDir(folder)) // No app may have been planned here.
	for _, entry := range entries {
		file := filepath.Join(folder, entry.Name())
		text, readErr := fileutil.ReadAtMost(file, plan.MaxFileSize)
		b, decodeErr := plan.DecodeBundle(text)
		if readErr != nil || decodeErr != nil || !strings.HasPrefix(b.Fingerprint(), id) {
			continue
		}
		if id != "" || pl.isNewest(ctx, b) {
			return file
		}
	}
	return ""
}

// isNewest reports whether no stack has been planned since the plans in b were made.
func (pl *Planner) isNewest(ctx context.Context, b plan.Bundle) bool {
	stacks, err := pl.StackIDs(ctx)
	if err != nil {
		return false
	}
	newest, err := pl.stackInfo.LastPlan(ctx, stacks...)
	if err != nil || newest == nil {
		return false
	}
	hasNewest := false
	for _, e := range b {
		last, err := pl.stackInfo.LastPlan(ctx, e.Plan.Stack)
		if err != nil || last == nil || last.Fingerprint != e.Plan.Fingerprint {
			return false
		}
		hasNewest = hasNewest || last.Fingerprint == newest.Fingerprint
	}
	return hasNewest
}

func (pl *Planner) appPlanFolder() (string, error) {
	st, err := pl.Store()
	if err != nil {
		return "", err
	}
	return filepath.Join(st.Dir(), "app-plan"), nil
}
