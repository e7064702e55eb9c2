package custom

import (
	"context"
	"slices"
	"strings"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/support/lazy"
)

// crashMessage matches what Lambda and its runtimes log when an invocation fails. It does not match an error that a
// handler logs through its logger, because the handler may recover from that.
var crashMessage = lazy.Regexp(strings.Join([]string{
	`(^|\t)\[ERROR\] [A-Za-z_][\w.]*(:|\s+Traceback)`,                        // Python, and the response modules
	`\tERROR\t(Invoke Error|Uncaught Exception|Unhandled Promise Rejection)`, // Node.js
	`^\{.*"errorType":.*"stackTrace":`,                                       // the JSON log format
	`"platform\.\w+".*"status": ?"(error|failure|timeout)"`,
	`^REPORT .*\bStatus: (error|timeout)`,
	`^INIT_REPORT .*\bStatus: error`,
	`Task timed out after|Error: Runtime exited`,
}, "|"))

// Crash implements resource.Handler.
func (c *Client) Crash(ctx context.Context, token, bucket string, since time.Time, id string) (resource.HandlerCrash, error) {
	ctx, cancel := context.WithTimeout(ctx, callLimit)
	defer cancel()
	group, messages, err := c.logMessages(ctx, token, bucket, since, []string{id})
	return resource.HandlerCrash{LogGroup: group, Lines: crashLines(messages)}, err
}

// crashLines returns the first lines of the first message that reports a crash, or nil.
func crashLines(messages []string) []string {
	i := slices.IndexFunc(messages, crashMessage().MatchString)
	if i < 0 {
		return nil
	}
	lines := displayLines(strings.ReplaceAll(messages[i], "\r", "\n")) // Python separates a traceback's lines with \r.
	return lines[:min(len(lines), logLines)]
}
