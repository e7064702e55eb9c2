package record

import "slices"

// MayHaveAssetList reports whether a stack may have an asset list in CloudFormation (S99). A list can outlast a destroy,
// and a rebuilt store has lost the runs that wrote one.
func MayHaveAssetList(runs []Run) bool {
	return slices.ContainsFunc(runs, func(run Run) bool { return run.Basis.ListsAssets || run.Verb == VerbRebuild })
}

// HasListedAssets reports whether a run has tried to write the asset list since the stack was last destroyed or exported.
func HasListedAssets(runs []Run) bool {
	return lastInEffect(runs, func(run *Run) bool { return run.Basis.ListsAssets }) != nil
}
