package describe

import "testing"

func TestLogMessagesLoseWhatLambdaAdds(t *testing.T) {
	const id, at = "6f1c2a9e-41d7-4b0a-9c55-0e8d7a3b21f4", "2026-03-02T19:08:00.000Z"
	for message, want := range map[string]LogSummary{
		"START RequestId: " + id + " Version: $LATEST\n": {},
		`{"time":"` + at + `","type":"platform.start"}`:  {},

		"REPORT RequestId: " + id + "\tDuration: 3000.00 ms\tBilled Duration: 3001 ms\tMax Memory Used: 74 MB\tInit Duration: 180.4 ms\tStatus: timeout\n": {
			Text: "timeout, took 3000 ms, 74 MB, cold start 180 ms", IsReport: true, IsError: true},
		"REPORT RequestId: " + id + "\tDuration: 25.50 ms\tMax Memory Used: 128 MB\tStatus: error\tError Type: Runtime.OutOfMemory\n": {
			Text: "Runtime.OutOfMemory, took 26 ms, 128 MB", IsReport: true, IsError: true},
		`{"type":"platform.report","record":{"status":"error","errorType":"Runtime.ExitError","metrics":{"durationMs":9.6}}}`: {
			Text: "Runtime.ExitError, took 10 ms", IsReport: true, IsError: true},
		`{"type":"platform.report","record":{"status":"success","metrics":{"durationMs":9.6,"maxMemoryUsedMB":70}}}`: {
			Text: "took 10 ms, 70 MB", IsReport: true},

		at + "\t" + id + "\tINFO\tno ERROR here":             {Text: "no ERROR here"},
		"[WARNING]\t" + at + "\t" + id + "\tslow":            {Text: "WARNING slow"},
		at + " " + id + " Task timed out after 3.00 seconds": {Text: "Task timed out after 3.00 seconds", IsError: true},
		"java.lang.IllegalStateException: closed":            {Text: "java.lang.IllegalStateException: closed", IsError: true},
		"Traceback (most recent call last):\n":               {Text: "Traceback (most recent call last):\n"},
		"processed 7 orders with 0 errors":                   {Text: "processed 7 orders with 0 errors"},
		`{"level":"error","message":"refused","order":43}`:   {Text: `ERROR refused  {"order":43}`, IsError: true},
		`{"order":43}`: {Text: `{"order":43}`},

		at + "\t" + id + "\tERROR\tInvoke Error \t" + `{"errorType":"TypeError","stack":["TypeError: x","    at run (index.js:3)"]}`: {
			Text: "ERROR Invoke Error TypeError: x\n    at run (index.js:3)", IsError: true},
	} {
		if got := SummarizeLog(message); got != want {
			t.Errorf("%q: got %+v, want %+v", message, got, want)
		}
	}
}
