package fileutil

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"sync"
)

// A user can pass a pipe as a template or as a file of parameters. Opening or reading it blocks until its writer acts, and
// no signal ends that wait. Signals are the whole process's, and so is the end of such waits.

var pipesStopped = make(chan struct{})

// StopPipes ends every wait for a pipe, now and later. The program calls it when a signal asks it to stop.
var StopPipes = sync.OnceFunc(func() { close(pipesStopped) })

// IsPipe reports whether a path is a pipe or a terminal, whose content can be read only once.
func IsPipe(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.Mode()&(fs.ModeNamedPipe|fs.ModeCharDevice) != 0
}

// ReadStoppably calls a function that reads the file at path. If that is a pipe, StopPipes abandons the call.
func ReadStoppably(path string, read func() ([]byte, error)) ([]byte, error) {
	if !IsPipe(path) {
		return read()
	}
	var content []byte
	done := make(chan error, 1)
	go func() {
		var err error
		content, err = read()
		done <- err
	}()
	select {
	case err := <-done:
		return content, err
	case <-pipesStopped:
		return nil, fmt.Errorf("read %s: %w", path, context.Canceled)
	}
}
