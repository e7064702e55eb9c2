package ci

import (
	"cmp"
	"context"
	"errors"

	"reclaim/engine/app/workspace"
	"reclaim/engine/input/project"
	"reclaim/engine/model/record"
	"reclaim/engine/pipeline"
	"reclaim/engine/support/fileutil"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// chooseStore decides which team store the jobs use, and whether the setup stack creates its bucket. A folder in
// --store is not that store, but the local store to move.
func (in *initializer) chooseStore() error {
	var named, listed string
	if project.IsURL(in.ci.NamedStore()) {
		named = pipeline.WithOwner(in.ci.NamedStore(), in.spec.Account)
	}
	isProduction := in.spec.Environment == pipeline.Production
	if isProduction {
		listed = in.project.Store
	}
	store := cmp.Or(named, listed, in.former.Store, in.storeOfAccount(), in.spec.DefaultStore())
	listsOtherAccount := cmp.Or(pipeline.Owner(in.project.Store), in.spec.Account) != in.spec.Account
	mayUseListed := isProduction || (in.spec.Environment != pipeline.Preview && !listsOtherAccount)
	if named == "" && pipeline.SameStore(store, in.former.Store) {
		store = in.former.Store // The jobs keep their own options, such as no profile.
	}
	in.spec.Store = store
	if !in.former.Exists() {
		in.spec.OwnsBucket = pipeline.Bucket(store) == pipeline.Bucket(in.spec.DefaultStore())
	}
	switch {
	case listed != "" && !pipeline.SameStore(store, listed):
		return words.InitTwoStores.With(workspace.StoreName(listed), workspace.StoreName(store))
	case !mayUseListed && pipeline.SameStore(store, in.project.Store):
		return words.InitSharedStore.With(workspace.StoreName(store), pipeline.Production, project.FileName)
	case in.former.OwnsBucket && pipeline.Bucket(store) != pipeline.Bucket(in.former.Store):
		return words.InitKeepsBucket.With(in.former.SetupPath(), pipeline.Bucket(in.former.Store))
	}
	return nil
}

// storeOfAccount returns the store that another environment or reclaim.yaml has in this environment's account, or "".
func (in *initializer) storeOfAccount() string {
	switch neighbours := in.neighbours(); {
	case in.spec.Environment == pipeline.Preview:
		return ""
	case len(neighbours) > 0:
		return neighbours[0].Store
	case pipeline.Owner(in.project.Store) == in.spec.Account:
		return in.project.Store
	}
	return ""
}

// openStore opens the store that has the environment's stacks today. That is a local store which has yet to move, or
// the team store, or else an empty temporary store.
func (in *initializer) openStore(ctx context.Context) error {
	ci := in.ci
	err := in.openLocalStore(ctx)
	if err != nil || in.localStore != "" {
		return err
	}
	ci.StorePath = in.spec.Store
	if in.hasNewStore() {
		return ci.OpenScratchStore()
	}
	_, err = ci.Store()
	if err == nil {
		return nil
	}
	ci.Tell(words.PolicyWithoutStore.With(err))
	return ci.OpenScratchStore()
}

// hasNewStore reports whether init has just made up the team store's URL.
func (in *initializer) hasNewStore() bool {
	return !in.former.Exists() && in.spec.OwnsBucket && !pipeline.SameStore(in.spec.Store, in.project.Store)
}

// openLocalStore sets localStore if a local store belongs to the environment. Otherwise it leaves no store open.
func (in *initializer) openLocalStore(ctx context.Context) error {
	ci := in.ci
	dir, found := ci.Discover(in.dir)
	isNamed := ci.NamedStore() != "" && !project.IsURL(ci.NamedStore())
	if isNamed {
		dir, found = fileutil.Absolute(ci.NamedStore()), true
	}
	if !found || in.spec.Environment == pipeline.Preview {
		return nil
	}
	ci.StorePath = dir
	ids, err := ci.StackIDs(ctx)
	isProduction := in.spec.Environment == pipeline.Production
	hasMoved := errors.Is(err, record.ErrMoved)
	isEmptyFolder := errors.Is(err, record.ErrNoStore) && !isNamed
	switch {
	case hasMoved && isProduction && in.hasNewStore(): // The error names the team store that has the stacks.
		return err
	case hasMoved, isEmptyFolder:
		return ci.Close()
	case err != nil:
		return err
	}
	elsewhere := lists.Filter(ids, func(id record.StackID) bool { return id.Scope.Account != in.spec.Account })
	if len(elsewhere) == len(ids) && in.hasSeveralStages() {
		return ci.Close()
	}
	if len(elsewhere) > 0 {
		in.warn(words.InitMixedStore.With(elsewhere[0]))
	}
	in.localStore = fileutil.Relative(dir)
	return nil
}
