package action

import "cmp"

// aliases are the words that the screens use.
var aliases = map[string]Kind{"keep": Reclaim, "create": Retry, "take-over": Adopt, "let-go": Abandon, "check": Recheck}

// Named returns the kind that a user has typed. It may be none that exists.
func Named(typed string) Kind { return cmp.Or(aliases[typed], Kind(typed)) }
