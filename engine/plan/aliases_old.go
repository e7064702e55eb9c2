package plan

import (
	"reclaim/engine/action"
	"reclaim/engine/verdict"
)

// Former names, until their last uses are gone.

type Action = action.Kind
type Reason = verdict.Kind
type DriftState = verdict.Kind

const Create = action.Create
const Update = action.Update
const Replace = action.Replace
const Delete = action.Delete
const Noop = action.Noop
const Reclaim = action.Reclaim
const Adopt = action.Adopt
const Wait = action.Wait
const Retain = action.Retain
const Blocked = action.Blocked
const InvalidRead = verdict.InvalidRead
const Foreign = verdict.Foreign
const Denied = verdict.Denied
const Uncertain = verdict.Uncertain
const DependencyBlocked = verdict.DependencyBlocked
const DependencyAbsent = verdict.DependencyAbsent
const ClaimedTwice = verdict.ClaimedTwice
const NotUndone = verdict.NotRolledBack
const StillUsed = verdict.StillUsed
const Unsupported = verdict.Unsupported
const ReadFailed = verdict.ReadFailed
const DriftNone = verdict.DriftNone
const DriftDiffers = verdict.DriftDiffers
const DriftOutside = verdict.DriftOutside
const DriftGone = verdict.DriftGone
const DriftAnother = verdict.DriftAnother
const DriftUnfinished = verdict.DriftUnfinished
const DriftWaiting = verdict.NotVisible
const DriftDenied = verdict.Denied
const DriftInvalid = verdict.InvalidRead
const DriftFailed = verdict.ReadFailed
