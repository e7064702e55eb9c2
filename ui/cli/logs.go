package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"reclaim/engine/deploy"
	"reclaim/engine/logtail"
	"reclaim/engine/model/record"
	"reclaim/engine/support/lazy"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

var logsCommand = spec{
	use:   "logs [STACK] [NAME...]",
	short: "Show the logs of functions, tasks and state machines",
	long: `Prints the last ten minutes of a stack's CloudWatch logs, and marks the start
and the end of each run. A NAME selects a resource or a construct.

STACK can also be a template file or an app's folder. Without STACK, the command
shows the stacks of this folder's last release. It also accepts the flags
--stack-name, --config-env, -n, -t, -s, -e and --filter of "sam logs".

Known secrets are hidden, and the handlers of custom resources are left out. All
other text is shown, including secrets that your code has read and printed.`,
	example: `  reclaim logs --follow
  reclaim logs orders Api/Handler --since 2h
  reclaim logs orders --filter-pattern ERROR`,
	flags:     "follow:logs since filter-pattern name tail start-time end-time filter config-env",
	completes: "STACK ID",
	anyArgs:   true,
	run:       (*session).logs,
}

// logOptions are the flags of logs.
type logOptions struct {
	since, until, pattern string
	names                 []string
}

// logFlags defines the flags of logs. Those of sam are hidden.
func (o *options) logFlags(f *pflag.FlagSet) {
	f.BoolVar(&o.follow, "follow:logs", false, "keep printing new events, also of later deploys")
	f.StringVar(&o.logs.since, "since", "", "start at `TIME`, such as 2h, '10min ago' or 2026-03-01T14:00:00Z (default 10m)")
	f.StringVar(&o.logs.pattern, "filter-pattern", "", "only events that match `PATTERN`, in CloudWatch's filter syntax")
	f.StringArrayVar(&o.logs.names, "name", nil, "")
	f.BoolVar(&o.follow, "tail", false, "")
	f.StringVar(&o.logs.since, "start-time", "", "")
	f.StringVar(&o.logs.until, "end-time", "", "")
	f.StringVar(&o.logs.pattern, "filter", "", "")
	// The letters are set afterwards, because the shared set has -t and -e for flags of other commands.
	f.Lookup("follow:logs").Shorthand = "f"
	for name, letter := range map[string]string{"name": "n", "tail": "t", "start-time": "s", "end-time": "e", "filter": ""} {
		f.Lookup(name).Shorthand = letter
		f.Lookup(name).Hidden = true
	}
}

// mostJSONEvents limits the memory that --json needs.
const mostJSONEvents = 10_000

type logsJSON struct {
	Groups    []string       `json:"groups"`
	Events    []logEventJSON `json:"events"`
	Truncated bool           `json:"truncated"`
}

type logEventJSON struct {
	At      time.Time `json:"at"`
	Stack   string    `json:"stack"`
	ID      string    `json:"id"`
	Group   string    `json:"group"`
	Stream  string    `json:"stream"`
	Message string    `json:"message"`
}

func (s *session) logs(ctx context.Context) error {
	request, err := s.logRequest(ctx)
	if err != nil {
		return err
	}
	tail, err := s.app.OpenLogs(ctx, request)
	if err != nil {
		return err
	}
	if request.Follow {
		return s.followLogs(ctx, tail)
	}
	result := &logsJSON{Events: []logEventJSON{}}
	s.rep.result = result
	var update logtail.Update
	hasEvents := false
	for !update.CaughtUp && !result.Truncated {
		update, err = tail.Next(ctx)
		if err != nil {
			return err
		}
		hasEvents = hasEvents || slices.ContainsFunc(update.Entries, func(e logtail.Entry) bool { return e.Run == nil })
		if s.json {
			result.add(update)
		}
		if !s.printLogs(update) {
			return nil
		}
	}
	s.failWithEach(update.Problems)
	if !hasEvents && len(update.Problems) == 0 {
		s.app.Tell(words.LogsEmpty.With(words.Stamp(request.Since)))
	}
	return nil
}

// followLogs prints events until a signal ends the command. It reports each problem when that begins.
func (s *session) followLogs(ctx context.Context, tail *logtail.Tail) error {
	var told words.Messages
	for {
		update, err := tail.Next(ctx)
		isOpen := s.printLogs(update)
		problems := lists.Filter(update.Problems, func(p words.Message) bool { return !slices.ContainsFunc(told, p.Equal) })
		told = update.Problems
		switch {
		case s.interrupt.Code() != 0:
			s.rep.codes = append(s.rep.codes, s.interrupt.Code())
			return nil
		case errors.Is(err, logtail.ErrAllRefused):
			s.failWithEach(problems)
			s.rep.codes = append(s.rep.codes, deploy.ExitError)
			return nil
		case err != nil, !isOpen:
			return err
		}
		for _, problem := range problems {
			s.app.Tell(problem)
		}
	}
}

// printLogs prints an update's entries and notes. It reports whether stdout is still open; finish reports the error.
func (s *session) printLogs(update logtail.Update) (isOpen bool) {
	if !s.json {
		s.out.WriteString(s.page().LogEntries(update.Entries))
	}
	isOpen = s.out.Flush() == nil
	for _, note := range update.Notes {
		s.app.Tell(note)
	}
	return isOpen
}

func (s *session) failWithEach(problems words.Messages) {
	for _, problem := range problems {
		s.fail(problem)
	}
}

func (j *logsJSON) add(update logtail.Update) {
	j.Groups = slices.Sorted(slices.Values(update.Groups))
	for _, e := range update.Entries {
		switch {
		case e.Run != nil:
		case len(j.Events) == mostJSONEvents:
			j.Truncated = true
		default:
			j.Events = append(j.Events, logEventJSON{e.At.UTC(), e.Stack.String(), e.ID, e.Group, e.Stream, e.Message})
		}
	}
}

// logRequest checks the flags, and finds the stacks.
func (s *session) logRequest(ctx context.Context) (r logtail.Request, err error) {
	o := s.opt.logs
	now := s.app.Now()
	r = logtail.Request{Since: now.Add(-logtail.DefaultAge), Pattern: o.pattern, Follow: s.opt.follow}
	r.Names = slices.Concat(s.args[min(1, len(s.args)):], o.names)
	var sinceErr, untilErr error
	if o.since != "" {
		r.Since, sinceErr = parseLogTime("--since", o.since, now)
	}
	if o.until != "" {
		r.Until, untilErr = parseLogTime("--end-time", o.until, now)
	}
	switch {
	case sinceErr != nil, untilErr != nil:
		return r, errors.Join(sinceErr, untilErr)
	case r.Follow && s.json:
		return r, errors.New("--follow has no JSON form. Leave out one of the two flags")
	case r.Follow && o.until != "":
		return r, errors.New("--follow has no end, so it takes no --end-time")
	case r.Since.After(now):
		return r, fmt.Errorf("--since %s is in the future", o.since)
	case o.until != "" && r.Until.Before(r.Since):
		return r, fmt.Errorf("--end-time %s is before the start, %s. Pass an earlier --since", o.until, words.Stamp(r.Since))
	case slices.Contains(s.args, ""), slices.Contains(r.Names, ""): // An unset shell variable must not select everything.
		return r, errors.New("expected a STACK or a NAME, got an empty argument")
	}
	if !s.json {
		r.Mask = s.app.Mask
	}
	r.Stacks, err = s.stacksWithLogs(ctx)
	if len(r.Stacks) == 1 && err == nil {
		s.rep.stack = r.Stacks[0].String()
	}
	return r, err
}

func (s *session) stacksWithLogs(ctx context.Context) ([]record.StackID, error) {
	if env := s.opt.ConfigEnv; env != "" {
		id, err := s.app.StackInfo.StackOfConfigEnv(ctx, s.arg(0), env)
		return []record.StackID{id}, err
	}
	if len(s.args) == 0 {
		stacks, err := s.app.StackInfo.StacksOfLastRelease(ctx)
		if err == nil {
			names := lists.Map(stacks, func(id record.StackID) string { return s.app.ShortName(ctx, id) })
			s.app.Tell(words.LogsOfLastRelease.With(strings.Join(names, ", ")))
		}
		return stacks, err
	}
	stacks, err := s.app.StackInfo.StacksMeantBy(ctx, s.arg(0))
	if err != nil || len(stacks) > 0 {
		return stacks, err
	}
	id, err := s.app.StackInfo.InferStack(ctx, s.arg(0))
	return []record.StackID{id}, err
}

var (
	timeAgo   = lazy.Regexp(`^(\d{1,4}) ?(s|sec|second|m|min|minute|h|hr|hour|d|day|w|week)s?(?: ago)?$`)
	timeUnits = map[byte]time.Duration{
		's': time.Second, 'm': time.Minute, 'h': time.Hour, 'd': 24 * time.Hour, 'w': 7 * 24 * time.Hour,
	}
)

// parseLogTime accepts the ages of the aws CLI (2h, 1d) and of sam ("10min ago"), and RFC 3339.
func parseLogTime(flag, typed string, now time.Time) (time.Time, error) {
	if age, err := time.ParseDuration(typed); err == nil && age >= 0 {
		return now.Add(-age), nil
	}
	if match := timeAgo().FindStringSubmatch(typed); match != nil {
		count, err := strconv.Atoi(match[1])
		return now.Add(-time.Duration(count) * timeUnits[match[2][0]]), err
	}
	at, err := time.Parse(time.RFC3339, typed)
	if err != nil {
		return at, fmt.Errorf("%s %s: expected a time such as 2h, '10min ago' or 2026-03-01T14:00:00Z", flag, typed)
	}
	return at, nil
}
