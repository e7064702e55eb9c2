package resource

import "context"

func Brief(ctx context.Context) bool { return NeedOf(ctx).Brief }
