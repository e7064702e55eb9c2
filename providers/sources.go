package providers

import (
	"context"

	"reclaim/engine/input/assembly"
	"reclaim/engine/input/asset"
	"reclaim/engine/input/cfn"
	"reclaim/engine/input/macro"
	"reclaim/providers/aws/assets"
	"reclaim/providers/aws/cloudformation"
)

// These serve CDK apps and SAM templates. They need a Cloud that was opened for AWS.

// Publisher returns what uploads assets. It is always the same, so that all stacks share its roles and set its bucket up once.
func (c *Cloud) Publisher() asset.Publisher {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.publisher == nil {
		c.publisher = assets.New(c.aws)
	}
	return c.publisher
}

// Macros returns what expands macros.
func (c *Cloud) Macros() macro.Service { return cloudformation.Open(c.aws) }

// CloudFormation returns the service from which stacks are taken over.
func (c *Cloud) CloudFormation() cfn.Service { return cloudformation.Open(c.aws) }

// AssetLists returns what writes the stacks that list assets. It is nil if CloudFormation has another endpoint than the other
// services, because the collector of these assets would not read it there (S1).
func (c *Cloud) AssetLists() cfn.AssetLists {
	if c.aws == nil || !c.aws.SharesEndpoint(cloudformation.Service.ID) {
		return nil
	}
	return cloudformation.Open(c.aws)
}

// ReadOnly makes the cloud refuse all but reads from now on, and returns what reads CloudFormation's stacks.
func (c *Cloud) ReadOnly() cfn.Reader {
	c.aws.ForbidWrites()
	return cloudformation.Open(c.aws)
}

// InCloudFormation reports whether CloudFormation has deployed a stack. One at another endpoint is in another scope (S1).
func (c *Cloud) InCloudFormation(ctx context.Context, stack string) (bool, error) {
	if !c.aws.SharesEndpoint(cloudformation.Service.ID) {
		return false, nil
	}
	return cloudformation.Open(c.aws).Deployed(ctx, stack)
}

// OwnerInCloudFormation returns the ID of the CloudFormation stack that has an object, or "".
func (c *Cloud) OwnerInCloudFormation(ctx context.Context, typ, physical string) (string, error) {
	if !inAWS(typ) || !c.aws.SharesEndpoint(cloudformation.Service.ID) {
		return "", nil
	}
	return cloudformation.Open(c.aws).Owner(ctx, typ, physical)
}

// ContextValue implements assembly.Resolver.
func (c *Cloud) ContextValue(ctx context.Context, l assembly.Lookup) (any, error) {
	return c.lookup.ContextValue(ctx, l)
}
