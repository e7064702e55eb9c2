package main

import "context"

// watchInterrupts returns a context for the tests, which the first interrupt cancels, and one for their clean-up, which
// the second cancels. The caller must cancel ctx to end the watch.
func (o options) watchInterrupts(ctx context.Context) (tests, cleanUp context.Context) {
	cleanUp, stopCleanUp := context.WithCancel(ctx)
	tests, stopTests := context.WithCancel(cleanUp)
	await := func(message string) {
		select {
		case <-o.interrupts:
			o.out.Println(message)
		case <-ctx.Done():
		}
	}
	go func() {
		await("Interrupted. Running calls will finish, and then the stacks are removed. Press Ctrl-C again to stop that.")
		stopTests()
		await("The clean-up is stopped. The report lists what remains.")
		stopCleanUp()
	}()
	return tests, cleanUp
}
