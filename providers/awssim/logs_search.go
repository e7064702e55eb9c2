package awssim

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
)

const (
	maxPageBytes = 1 << 20
	// firstEventsToken follows the empty page with which a search may begin.
	firstEventsToken = "0"
)

var patternTerm = pattern(`"[^"]*"|\S+`)

// A foundEvent is one result of FilterLogEvents.
type foundEvent struct {
	ID            string `json:"eventId"` // sorts like the results, and so also serves as the token
	Stream        string `json:"logStreamName"`
	Timestamp     int64  `json:"timestamp"`
	IngestionTime int64  `json:"ingestionTime"`
	Message       string `json:"message"`
}

// filterLogEvents returns a group's events in the order of their own time, however late they arrived. The fault Lag
// delays their arrival further. If the search passes over some events, its first page is empty, as it may be on AWS.
func (s *Server) filterLogEvents(c *call) (any, *failure) {
	limit := c.integer("limit", maxEvents, 1, maxEvents)
	g, f := s.group(c, c.need("logGroupName", groupNameShape))
	if f != nil {
		return nil, f
	}
	if g.Class == "INFREQUENT_ACCESS" {
		return nil, reject("InvalidOperationException", "FilterLogEvents is not supported for the log class %s.", g.Class)
	}
	filterPattern := c.str("filterPattern")
	if strings.Count(filterPattern, `"`)%2 == 1 || strings.ContainsAny(filterPattern, "{[%?") {
		return nil, badParameter("Invalid filter pattern: the simulated cloud supports only terms and quoted phrases.")
	}
	terms := patternTerm().FindAllString(filterPattern, -1)
	since, _ := milliseconds(c.params["startTime"])
	until, hasEnd := milliseconds(c.params["endTime"])
	if !hasEnd {
		until = math.MaxInt64
	}
	found := []foundEvent{}
	passesOver := false
	for i, st := range g.Streams {
		for n, e := range st.Log {
			lacksTerm := func(term string) bool { return !strings.Contains(e.Message, strings.Trim(term, `"`)) }
			switch {
			case !c.sees(Birth{CreatedAt: e.IngestedAt}):
			case e.At < since, e.At > until, slices.ContainsFunc(terms, lacksTerm):
				passesOver = true
			default:
				id := fmt.Sprintf("%015d%020d%06d%09d", e.At, e.IngestedAt.UnixNano(), i, n)
				found = append(found, foundEvent{id, st.Name, e.At, e.IngestedAt.UnixMilli(), e.Message})
			}
		}
	}
	token := c.str("nextToken")
	if token == "" && passesOver {
		return listing("events", found[:0], "nextToken", firstEventsToken), nil
	}
	found = slices.DeleteFunc(found, func(e foundEvent) bool { return e.ID <= token })
	slices.SortFunc(found, func(a, b foundEvent) int { return cmp.Compare(a.ID, b.ID) })
	size := 0
	for i, e := range found {
		size += len(e.Message) + eventOverhead
		if i == limit || (i > 0 && size > maxPageBytes) {
			return listing("events", found[:i], "nextToken", found[i-1].ID), nil
		}
	}
	return listing("events", found, "nextToken", ""), nil
}
