package recovery

import (
	"reclaim/engine/action"
	"reclaim/engine/verdict"
)

// Former names, until their last uses are gone.

type Resolution = action.Kind
type Verdict = verdict.Kind

const ToReclaim = action.Reclaim
const ToAbandon = action.Abandon
const ToDelete = action.Delete
const ToForget = action.Forget
const VerdictUnknown = verdict.Unknown
const VerdictAdopting = verdict.Adopting
const VerdictChanged = verdict.Changed
const VerdictOurs = verdict.Ours
const VerdictAmbiguous = verdict.Ambiguous
const VerdictOtherAttempt = verdict.OtherAttempt
const VerdictHalfMade = verdict.HalfMade
const VerdictPresumed = verdict.Presumed
const VerdictUnproven = verdict.Unproven
const VerdictNotCreated = verdict.NotCreated
const VerdictUnreadable = verdict.Unreadable
const VerdictNotVisible = verdict.NotVisible
const VerdictGone = verdict.Gone
const VerdictReplayable = verdict.Replayable
const VerdictUncertain = verdict.Uncertain
const VerdictForeign = verdict.Foreign
const VerdictDeletion = verdict.Deleting
