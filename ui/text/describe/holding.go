package describe

import (
	"strconv"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/words"
)

// Holding says what a count has found: "empty", "about 1,204 items" or "2 versions, written 2d ago". It is "" if nothing
// was counted.
func Holding(h resource.Holding, now time.Time) string {
	switch {
	case h.State == "":
		return ""
	case h.IsEmpty():
		return "empty"
	case h.State == resource.HoldsUnknown, h.Count == 0 && h.Precision == resource.LowerBound:
		return "may hold " + h.Unit + "s"
	}
	unit := h.Unit
	if h.Count != 1 {
		unit += "s"
	}
	text := words.Join(" ", string(h.Precision), withCommas(h.Count), unit)
	if h.LastWrite.IsZero() {
		return text
	}
	return text + ", written " + words.Age(now, h.LastWrite)
}

// HoldingInFull is Holding, with the reason why a count proves nothing.
func HoldingInFull(h resource.Holding, now time.Time) string {
	text := Holding(h, now)
	switch {
	case h.State == resource.HoldsUnknown:
		return "unknown: " + h.Why
	case h.Count == 0 && h.Precision == resource.Estimated:
		return text + "; AWS's count lags, so there may be some"
	}
	return text
}

func withCommas(n int64) string {
	digits := strconv.FormatInt(n, 10)
	for at := len(digits) - 3; at > 0; at -= 3 {
		digits = digits[:at] + "," + digits[at:]
	}
	return digits
}
