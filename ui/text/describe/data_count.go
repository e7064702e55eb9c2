package describe

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/plan"
	"reclaim/engine/words"
)

// DataCount says what a count has found: "empty", "about 1,204 items" or "2 versions, written 2d ago". It is "" if nothing
// was counted.
func DataCount(h resource.DataCount, now time.Time) string {
	switch {
	case h.State == "":
		return ""
	case h.IsEmpty():
		return "empty"
	case h.State == resource.ContentsUnknown, h.Count == 0 && h.Precision == resource.LowerBound:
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

// Contents says what a delete would lose: "about 1,204 items" or, without a count, "may hold items". data names what the
// resource's type stores.
func Contents(h resource.DataCount, data string, now time.Time) string {
	switch {
	case h.State == "":
		return "may hold " + ownData(data)
	case h.State == resource.ContentsUnknown:
		return "may hold " + ownData(data) + " (count failed)"
	case h.IsEmpty():
		return "empty for now"
	}
	return DataCount(h, now)
}

// WithContents rewords the text of a row that loses all the data of a resource, so that it begins with what is lost:
// "about 1,204 items; replaces the table: key id → userId". The contents of a fold's parts come last. holdsOf returns the
// count of one of the row's resources.
func (e *Entry) WithContents(text string, holdsOf func(*Entry) resource.DataCount, now time.Time) string {
	for _, part := range e.Resources() {
		it := part.Item()
		at := slices.IndexFunc(it.Lost, plan.IsWholeData)
		if at < 0 || !it.CanRun() {
			continue
		}
		holds := holdsOf(part)
		own := Contents(holds, it.Lost[at].Args[0], now)
		if holds.State == "" {
			own += amountOf(it.Lost[at])
		}
		if part != e {
			text += "; " + part.Label + ": " + own
			continue
		}
		planned := partOfLoss(it, it.Lost[at]).planned
		text = own + "; " + strings.NewReplacer(" and "+strings.TrimPrefix(planned, loses), "", ", "+planned, "").Replace(text)
	}
	return text
}

// DataCountInFull is DataCount, with the reason why a count proves nothing.
func DataCountInFull(h resource.DataCount, now time.Time) string {
	text := DataCount(h, now)
	switch {
	case h.State == resource.ContentsUnknown:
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
