package signin

import (
	"context"
	"errors"
)

var (
	// ErrWithdrawn means that a prompt has ended without an answer.
	ErrWithdrawn = errors.New("the sign-in was cancelled")
	// ErrNeedsPrompt means that new keys need a prompt, and that none may appear now.
	ErrNeedsPrompt = errors.New("your AWS session has expired. Plan a stack to sign in again")
)

// A Terminal is the part of a user interface that makes room for a prompt.
type Terminal interface {
	// Lend calls use while nothing else reads the terminal or writes to it. Work in the background continues.
	Lend(ctx context.Context, use func(Console) error) error
	// IsFullScreen reports whether Lend replaces the whole screen.
	IsFullScreen() bool
}

// Terminal returns the terminal for prompts, or nil if there is nobody to ask.
func (c *Coordinator) Terminal() Terminal {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.terminal
}

// SetTerminal waits until no prompt is open, and sends later prompts to t. It returns the previous terminal.
func (c *Coordinator) SetTerminal(t Terminal) Terminal {
	c.promptTurn <- struct{}{}
	defer func() { <-c.promptTurn }()
	c.mu.Lock()
	defer c.mu.Unlock()
	previous := c.terminal
	c.terminal = t
	return previous
}

// Reserve waits until no prompt is open, and delays prompts until release is called. A command reserves the terminal
// for each of its own questions.
func (c *Coordinator) Reserve(ctx context.Context) (release func(), err error) {
	return c.promptTurn.take(ctx)
}

// Prompt waits for the terminal and lends it to use, which must return when its context ends.
func (c *Coordinator) Prompt(ctx context.Context, use func(context.Context, Console) error) error {
	c.mu.Lock()
	prompt, cancel := context.WithCancel(c.prompts)
	c.mu.Unlock()
	defer cancel()
	stop := context.AfterFunc(ctx, cancel)
	defer stop()

	release, err := c.promptTurn.take(prompt)
	if err != nil {
		return ErrWithdrawn
	}
	defer release()
	terminal := c.Terminal()
	if terminal == nil || prompt.Err() != nil {
		return ErrWithdrawn
	}
	err = terminal.Lend(prompt, func(console Console) error { return use(prompt, console) })
	if err != nil && prompt.Err() != nil {
		return ErrWithdrawn
	}
	return err
}

// Withdraw ends the open prompt, and the prompts that wait for the terminal.
func (c *Coordinator) Withdraw() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.withdraw()
	if !c.isClosed {
		c.prompts, c.withdraw = context.WithCancel(context.Background())
	}
}

type backgroundKey struct{}

// InBackground marks work that the user has not asked for. Such work never renews a profile that has prompted before,
// because the prompt would interrupt the user's typing. The work fails with ErrNeedsPrompt instead.
func InBackground(ctx context.Context) context.Context {
	return context.WithValue(ctx, backgroundKey{}, true)
}

// IsInBackground reports whether ctx derives from InBackground.
func IsInBackground(ctx context.Context) bool { return ctx.Value(backgroundKey{}) != nil }

type withoutAskingKey struct{}

// WithoutAsking marks work that is not worth even a first sign-in. Such work never asks for an MFA code, and never runs a
// credential_process, which may open a browser or a password dialog. It uses the keys that other work has got from
// those sources, and otherwise fails with ErrNeedsPrompt.
func WithoutAsking(ctx context.Context) context.Context {
	return context.WithValue(ctx, withoutAskingKey{}, true)
}

// MayAsk reports whether ctx does not derive from WithoutAsking.
func MayAsk(ctx context.Context) bool { return ctx.Value(withoutAskingKey{}) == nil }
