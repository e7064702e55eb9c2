package events

import (
	"strconv"
	"strings"
)

// scheduleProblem says why EventBridge would refuse a schedule; "" if its form is right.
func scheduleProblem(schedule string) string {
	kind, rest, _ := strings.Cut(strings.ToLower(strings.TrimSpace(schedule)), "(") // EventBridge judges case and spaces.
	kind = strings.TrimSpace(kind)
	inner, closed := strings.CutSuffix(rest, ")")
	fields := strings.Fields(strings.ReplaceAll(inner, ", ", " ")) // published templates put commas between the fields of a cron
	switch {
	case !closed, kind != "rate" && kind != "cron":
		return "a schedule is rate(…) or cron(…)"
	case kind == "rate":
		return rateProblem(fields)
	case len(fields) != 6:
		return "cron takes six fields: minute, hour, day, month, weekday and year"
	case (fields[2] == "?") == (fields[4] == "?"): // the day and the weekday
		return "cron needs ? for exactly one of day and weekday"
	}
	return ""
}

func rateProblem(fields []string) string {
	const form = "rate takes a positive whole number and minutes, hours or days"
	if len(fields) != 2 {
		return form
	}
	n, err := strconv.Atoi(fields[0])
	unit, plural := strings.CutSuffix(fields[1], "s")
	knownUnit := unit == "minute" || unit == "hour" || unit == "day"
	switch {
	case err != nil || n < 1 || !knownUnit:
		return form
	case plural == (n == 1):
		return "rate takes a singular unit for 1 and a plural unit otherwise"
	}
	return ""
}
