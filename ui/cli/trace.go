package cli

import (
	"cmp"
	"errors"
	"fmt"
	"os"

	"reclaim/engine/input/asset"
	"reclaim/engine/support/lists"
)

// startTrace opens the file of --trace or $RECLAIM_TRACE, if any. It appends, so that one file can cover a plan, its deploy and a recovery.
func (s *session) startTrace() error {
	path := cmp.Or(s.tracePath, s.Getenv("RECLAIM_TRACE"))
	if path == "" {
		return nil
	}
	info, err := os.Stat(path)
	hasContent := err == nil && info.Mode().IsRegular() && info.Size() > 0
	if hasContent && !asset.IsTraceFile(path) {
		return fmt.Errorf("%s exists and is not a trace file. Choose another file for --trace or RECLAIM_TRACE", path)
	}
	file, err := os.OpenFile(path, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		return fmt.Errorf("open the trace: %w", err)
	}
	s.traceFile = file
	s.app.Tracer.Start(file, commandName(s.cmd))
	return nil
}

// endTrace adds what the user was told. A trace that could not be written does not change how the command ended.
func (s *session) endTrace(exit int) {
	if s.traceFile == nil {
		return
	}
	problems := lists.Map(s.rep.problems, func(p Problem) string { return p.Message })
	if err := errors.Join(s.app.Tracer.End(exit, problems), s.traceFile.Close()); err != nil {
		s.note("the trace is incomplete: %v", err)
	}
}
