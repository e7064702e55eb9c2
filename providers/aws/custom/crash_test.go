package custom

import (
	"strings"
	"testing"
)

func TestOnlyAFailedInvocationIsACrash(t *testing.T) {
	const node = "2026-01-31T10:00:00.000Z\tid\t"
	for message, want := range map[string]bool{
		"[ERROR] Runtime.ImportModuleError: Unable to import module 'index'":   true,
		"[ERROR] AssertionError\rTraceback (most recent call last):":           true,
		node + "ERROR\tInvoke Error \t{}":                                      true,
		node + "ERROR\tUncaught Exception \t{}":                                true,
		node + "INFO\t[ERROR] ResponseNotSent: HTTP 403":                       true,
		`{"log_level": "ERROR", "errorType": "KeyError", "stackTrace": []}`:    true,
		`{"type":"platform.report","record":{"status":"timeout"}}`:             true,
		"REPORT RequestId: id\tDuration: 3000.00 ms\tStatus: timeout":          true,
		"REPORT RequestId: id\tDuration: 3.00 ms":                              false,
		"INIT_REPORT Init Duration: 10000.00 ms\tPhase: init\tStatus: timeout": false, // Lambda initializes again.
		"[ERROR]\t2026-01-31T10:00:00.000Z\tid\tretrying: table is busy":       false,
		node + "ERROR\tretrying: table is busy":                                false,
	} {
		if got := crashLines([]string{"START RequestId: id", message}); (len(got) > 0) != want {
			t.Errorf("%q gives %q", message, got)
		}
	}
}

func TestALongTracebackKeepsItsError(t *testing.T) {
	lines := crashLines([]string{"[ERROR] KeyError: 'Size'" + strings.Repeat("\r  File index.py", 50)})
	if len(lines) != logLines || lines[0] != "[ERROR] KeyError: 'Size'" {
		t.Errorf("got %q", lines)
	}
}
