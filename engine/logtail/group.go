package logtail

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// How long a group rests after an error.
const (
	retryAfterFailure = 5 * time.Second
	retryAfterRefusal = time.Minute
)

// A groupID identifies a log group.
type groupID struct {
	scope resource.Scope
	name  string
}

// A group is a log group that a Tail reads.
type group struct {
	groupID
	sources []source // at least one is selected
	cursor  cursor

	activeAt time.Time // when a source was last deployed, or last logged
	calledAt time.Time
	retryAt  time.Time

	hadFirstPass   bool
	droppedAt      time.Time // when the last selected source left the store, or zero
	isRetired      bool      // the group is not read any more
	isOfHandler    bool      // a deploy has made it a handler's group
	isUnsearchable bool      // its log class has no FilterLogEvents

	problem     words.Message // why the last call failed, or zero
	isRefused   bool          // the problem will last, as a denial does
	isMissing   bool
	saidMissing bool
}

// main returns the selected source that names the group: a function rather than the log group's own resource.
func (g *group) main() source {
	writes := func(s source) bool { return s.isSelected && !s.isGroup }
	if i := slices.IndexFunc(g.sources, writes); i >= 0 {
		return g.sources[i]
	}
	return g.sources[slices.IndexFunc(g.sources, func(s source) bool { return s.isSelected })]
}

func (g *group) stack() record.StackID { return g.main().stack }

func (g *group) label() string { return g.main().name }

// take handles the result of a call, and returns the new events.
func (g *group) take(page resource.LogPage, err error, now time.Time) []resource.LogEvent {
	g.isMissing = resource.Is(err, resource.NotFound)
	switch {
	case g.isMissing: // That is a pass without events.
		page = resource.LogPage{ServedAt: page.ServedAt}
	case isDenial(err):
		g.fail(words.LogsDenied.With(g.name, g.label()), true, now)
		return nil
	case err != nil:
		// A bad filter pattern is refused on the first page. The refusal of a later page may be about its token.
		isRejected := resource.Is(err, resource.Rejected) && g.cursor.token == ""
		g.fail(words.LogsUnread.With(g.name, g.label(), reasonOf(err)), isRejected || resource.Is(err, resource.AccessDenied), now)
		return nil
	}
	g.problem = words.Message{}
	g.isRefused = false
	fresh := g.cursor.take(page)
	if page.Token == "" {
		g.hadFirstPass = true
		g.isRetired = !g.droppedAt.IsZero() && now.Sub(g.droppedAt) > lateness
	}
	return fresh
}

// fail notes a problem, and lets the group rest. The next pass covers what this one has missed.
func (g *group) fail(problem words.Message, isRefusal bool, now time.Time) {
	g.problem = problem
	g.isRefused = isRefusal
	g.hadFirstPass = true
	g.cursor.restartAt(g.cursor.start)
	g.retryAt = now.Add(retryAfterFailure)
	if isRefusal {
		g.retryAt = now.Add(retryAfterRefusal)
	}
}

// isDenial reports whether a policy has denied a call. Invalid credentials have the same kind, but other codes.
func isDenial(err error) bool {
	e, ok := errors.AsType[*resource.Error](err)
	return ok && strings.HasPrefix(e.Code, "AccessDenied")
}

// isUnsearchable reports whether a group's log class, such as Infrequent Access, does not support FilterLogEvents.
func isUnsearchable(err error) bool {
	e, ok := errors.AsType[*resource.Error](err)
	return ok && e.Code == "InvalidOperationException"
}

// reasonOf leaves out the request's ID, so that the same failure has the same text each time.
func reasonOf(err error) string { return requestID().ReplaceAllString(err.Error(), "") }

var (
	requestID = lazy.Regexp(` \(request [\w-]+\)`)
	// namedStream matches the streams that name their writer:
	//
	//	2026/03/01/shop-orders[$LATEST]0a1b…   a function, in a group other than its default one
	//	web/nginx/0a1b…                        an ECS task, by its stream prefix and its container
	namedStream = lazy.Regexp(`^\d{4}/\d\d/\d\d/[\w-]+\[|^[^\[]+/[\w-]+/[0-9a-f]{32}$`)
)

// sourceOf returns the resource that has written a stream, and whether the stream is shown. Several functions and tasks
// may share a group, even with those of other teams.
func (g *group) sourceOf(stream string) (_ source, isShown bool) {
	if g.isOfHandler {
		return source{}, false
	}
	var writer, whole *source
	for i := range g.sources {
		s := &g.sources[i]
		switch {
		case s.isGroup && s.isSelected:
			whole = s
		case s.streamPart == "" || !strings.Contains("/"+stream, s.streamPart):
		case s.isSelected:
			return *s, true
		default:
			writer = s
		}
	}
	hasOtherWriter := writer != nil || namedStream().MatchString(stream)
	switch {
	case !hasOtherWriter:
		return g.main(), true
	case whole == nil:
		return source{}, false
	}
	return *cmp.Or(writer, whole), true
}
