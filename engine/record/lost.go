package record

import "fmt"

// ErrLost is the ErrDamaged of a store whose file is gone (S35).
var ErrLost = fmt.Errorf("%w", ErrDamaged)

// VerbRebuild is the verb of a run that recorded a lost stack from its tags (S59).
const VerbRebuild = "rebuild"
