package app

import (
	"context"
	"slices"
	"strings"

	"reclaim/engine/input/asset"
	"reclaim/engine/model/record"
	"reclaim/engine/words"
)

// hasBootstrapAssets goes by the names that cdk bootstrap gives its bucket and repository: cdk-QUALIFIER-….
func (t *target) hasBootstrapAssets() bool {
	return t.cdk != nil && slices.ContainsFunc(t.cdk.Assets, func(a asset.Asset) bool { return strings.HasPrefix(a.Store, "cdk-") })
}

// warnOfCleanUp warns of cdk gc until a stack has been deployed with assets. That command takes an asset for unused if no template
// of a CloudFormation stack names it: https://docs.aws.amazon.com/cdk/v2/guide/ref-cli-cmd-gc.html
func (a *App) warnOfCleanUp(ctx context.Context, id record.StackID, planned record.CDK) words.Facts {
	if !planned.HasAssets {
		return nil
	}
	if last, _ := a.lastDeploy(ctx, id); last.Basis.CDK.HasAssets { // the plan reports an unreadable store
		return nil
	}
	return words.Facts{words.AssetsCollectable.With()}
}
