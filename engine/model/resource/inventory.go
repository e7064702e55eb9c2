package resource

import "context"

// Listed is an object that may be a stack's. Lists lag, so only a read shows that it exists and whose it is.
type Listed struct {
	ARN      string
	Resource string // its TagResource; "" where the list has no tags
}

// Inventory returns a list that has a stack's objects of one type, among others. It asks each service once, and is safe for concurrent use.
type Inventory func(typ string) ([]Listed, error)

// Lister is a Cloud that can list a stack's objects without records.
type Lister interface {
	// Inventory calls nothing until its result is used. stack is the value of TagStack.
	Inventory(ctx context.Context, stack string) Inventory
}
