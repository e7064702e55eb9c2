package signin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/muesli/cancelreader"
	"golang.org/x/term"

	"reclaim/engine/support/optional"
)

// A Console is a terminal that a prompt has borrowed.
type Console interface {
	// ReadLine prints the lines of notice, and reads the answer to prompt. Ctrl-C returns ErrWithdrawn.
	ReadLine(ctx context.Context, notice []string, prompt string) (string, error)
	// Files returns the terminal's input and output, for a child process.
	Files() (in, out *os.File)
}

// TTY is the Console of a real terminal.
type TTY struct{ In, Out *os.File }

// Files implements Console.
func (t TTY) Files() (in, out *os.File) { return t.In, t.Out }

// ReadLine implements Console. It edits the line in raw mode, so that a withdrawn prompt leaves no half-typed answer
// for the terminal's next reader.
func (t TTY) ReadLine(ctx context.Context, notice []string, prompt string) (line string, err error) {
	for _, text := range notice {
		fmt.Fprintln(t.Out, text)
	}
	err = readRaw(ctx, t.In, func(keys io.Reader) (err error) {
		editor := term.NewTerminal(struct {
			io.Reader
			io.Writer
		}{keys, t.Out}, prompt)
		width, height, err := term.GetSize(int(t.Out.Fd()))
		if err == nil && width > 0 {
			optional.Step(editor.SetSize(width, height))
		}
		line, err = editor.ReadLine()
		return err
	})
	if err != nil {
		fmt.Fprintln(t.Out)
	}
	if errors.Is(err, io.EOF) {
		return "", ErrWithdrawn
	}
	return line, err
}

// readRaw calls read while the terminal is in raw mode. When ctx ends, a pending read fails without consuming a key.
func readRaw(ctx context.Context, in *os.File, read func(keys io.Reader) error) error {
	keys, err := cancelreader.NewReader(in)
	if err != nil {
		return fmt.Errorf("read the terminal: %w", err)
	}
	defer keys.Close()
	stop := context.AfterFunc(ctx, func() { keys.Cancel() })
	defer stop()
	before, err := term.MakeRaw(int(in.Fd()))
	if err != nil {
		return fmt.Errorf("read the terminal: %w", err)
	}
	err = read(keys)
	return errors.Join(err, term.Restore(int(in.Fd()), before))
}
