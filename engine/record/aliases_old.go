package record

import "reclaim/engine/action"

// Former names, until their last uses are gone.

type Choice = action.Kind

const Reclaim = action.Reclaim
const Adopt = action.Adopt
const Replace = action.Replace
const Retry = action.Retry
const DeleteIt = action.Delete
const Abandon = action.Abandon
const Wait = action.Wait
const GoOn = action.Continue
const Later = action.Later
const LookAgain = action.Recheck
const EnterID = action.EnterID
const Made = Created
const Going = Sent
