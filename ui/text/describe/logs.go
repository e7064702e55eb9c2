package describe

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/logtail"
	"reclaim/engine/model/value"
	"reclaim/engine/support/lazy"
	"reclaim/engine/words"
)

// LogMark says which run starts or ends at a mark: "shop: deployed".
func LogMark(mark logtail.Entry) string {
	if mark.IsEnd {
		return mark.Stack.Name + ": " + Ended(mark.Run)
	}
	verb, _, _ := strings.Cut(Verb(mark.Run), " of ")
	return mark.Stack.Name + ": " + Doing(verb)
}

var logSpacing = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\t", "  ")

// LogLines splits a message into lines, and replaces its tabs. Lambda's runtimes separate the lines of a stack trace
// with carriage returns.
func LogLines(message string) []string {
	return strings.Split(strings.TrimRight(logSpacing.Replace(message), "\n "), "\n")
}

// A LogSummary is a log message without what Lambda adds to it.
type LogSummary struct {
	Text     string // "" for a routine line, such as START
	IsReport bool   // it says how long an invocation took
	IsError  bool   // a guess from its level or its words
}

var (
	routineLine = lazy.Regexp(`^(START RequestId: |END RequestId: |INIT_START Runtime)`)
	reportField = lazy.Regexp(`\t(Duration|Max Memory Used|Init Duration|Status|Error Type): ([\w.]+)`)
	// The time, the request's ID and the level, in the order of Node.js and in that of Python.
	nodePrefix   = lazy.Regexp(`^\d{4}-\S+Z[\t ](?:[0-9a-f-]{36}|undefined)[\t ](?:([A-Z]+)\t)?`)
	pythonPrefix = lazy.Regexp(`^\[([A-Z]+)\]\t\d{4}-\S+Z\t[0-9a-f-]*\t`)
	// If each line of a traceback is an event of its own, only the last line counts, which names the error.
	errorWords = lazy.Regexp(`\b(ERROR|FATAL|CRITICAL)\b|(Error|Exception|panic):|Traceback \(.*[\r\n].|Task timed out|` +
		`level=(error|fatal)|Execution(Failed|TimedOut)`)
)

// SummarizeLog removes the time and the request's ID from a message, shortens a report, and guesses whether the
// message is an error.
func SummarizeLog(message string) LogSummary {
	switch {
	case routineLine().MatchString(message):
		return LogSummary{}
	case strings.HasPrefix(message, "REPORT RequestId: "):
		fields := map[string]string{}
		for _, match := range reportField().FindAllStringSubmatch(message, -1) {
			fields[match[1]] = match[2]
		}
		if fields["Duration"] != "" {
			return invocationReport{
				duration: fields["Duration"], memory: fields["Max Memory Used"], coldStart: fields["Init Duration"],
				status: fields["Status"], errorType: fields["Error Type"],
			}.summary()
		}
	case strings.HasPrefix(message, "{"):
		if object, err := value.ParseJSON([]byte(message)); err == nil {
			return summarizeJSON(message, object.Fields())
		}
	}
	match := nodePrefix().FindStringSubmatch(message)
	if match == nil {
		match = pythonPrefix().FindStringSubmatch(message)
	}
	if match == nil {
		return withLevel("", message)
	}
	return withLevel(match[1], withStackTrace(message[len(match[0]):]))
}

// withLevel puts a level other than INFO before a text. Without a level, the text's first words decide what is an error.
func withLevel(level, text string) LogSummary {
	const searchedBytes = 200
	level = strings.ToUpper(level)
	isError := slices.Contains([]string{"ERROR", "FATAL", "CRITICAL"}, level)
	switch level {
	case "":
		isError = errorWords().MatchString(text[:min(len(text), searchedBytes)])
	case "INFO":
		level = ""
	}
	return LogSummary{Text: words.Join(" ", level, text), IsError: isError}
}

// withStackTrace unfolds the JSON in which Node.js reports an unhandled error.
func withStackTrace(text string) string {
	start := strings.Index(text, `{"errorType":`)
	if start < 0 {
		return text
	}
	report, err := value.ParseJSON([]byte(text[start:]))
	if err != nil || len(report.Get("stack").Items()) == 0 {
		return text
	}
	return words.Join(" ", strings.TrimSpace(text[:start]), joinLines(report.Get("stack")))
}

func joinLines(list value.Value) string {
	var lines []string
	for _, line := range list.Items() {
		lines = append(lines, strings.TrimRight(line.Reveal(), "\n"))
	}
	return strings.Join(lines, "\n")
}

// summarizeJSON handles Lambda's JSON log format, which structured loggers resemble.
func summarizeJSON(message string, object value.Map) LogSummary {
	switch object.Text("type") {
	case "platform.start", "platform.initStart":
		return LogSummary{}
	case "platform.report":
		report := object["record"].Fields()
		metrics := report["metrics"].Fields()
		return invocationReport{
			duration: metrics.Text("durationMs"), memory: metrics.Text("maxMemoryUsedMB"), coldStart: metrics.Text("initDurationMs"),
			status: report.Text("status"), errorType: report.Text("errorType"),
		}.summary()
	}
	level := cmp.Or(object.Text("level"), object.Text("log_level"))
	text := cmp.Or(object.Text("message"), object.Text("errorMessage"))
	if _, err := strconv.Atoi(level); err == nil { // Each logger has its own numbers.
		return withLevel("", message)
	}
	if level == "" || text == "" {
		return LogSummary{Text: message, IsError: withLevel(level, message).IsError}
	}
	rest := object.Without("timestamp", "requestId", "level", "log_level", "message", "stackTrace")
	if len(rest) > 0 {
		text += "  " + value.OfMap(rest).String()
	}
	return withLevel(level, words.Join("\n", text, joinLines(object["stackTrace"])))
}

// An invocationReport has the fields of Lambda's REPORT line. Its times are in milliseconds.
type invocationReport struct{ duration, memory, coldStart, status, errorType string }

// summary counts a failed invocation as an error, because a function that times out or runs out of memory may log
// nothing else.
func (r invocationReport) summary() LogSummary {
	whole := func(milliseconds string) string {
		if n, err := strconv.ParseFloat(milliseconds, 64); err == nil {
			return fmt.Sprintf("%.0f ms", n)
		}
		return milliseconds
	}
	var parts []string
	hasFailed := r.status != "" && r.status != "success"
	if hasFailed { // The cause comes first, so that a narrow screen shows it.
		parts = append(parts, cmp.Or(r.errorType, r.status))
	}
	parts = append(parts, "took "+whole(r.duration))
	if r.memory != "" {
		parts = append(parts, r.memory+" MB")
	}
	if r.coldStart != "" {
		parts = append(parts, "cold start "+whole(r.coldStart))
	}
	return LogSummary{Text: strings.Join(parts, ", "), IsReport: true, IsError: hasFailed}
}
