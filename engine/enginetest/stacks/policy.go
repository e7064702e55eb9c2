package main

import (
	"context"
	"fmt"
	"strings"
)

// restrict lets a simulated cloud allow only what "reclaim policy" prints for these arguments.
func (l *life) restrict(args []string) step {
	return step{"policy", func(ctx context.Context) error {
		if l.at.sim == nil {
			return nil
		}
		l.unrestrict()
		a, err := l.reclaim(ctx, args...)
		if err != nil {
			return err
		}
		if a.Exit != 0 {
			return a
		}
		l.at.sim.Restrict(string(a.Result.Policy))
		return nil
	}}
}

func (l *life) unrestrict() {
	if l.at.sim != nil {
		l.at.sim.Restrict("")
	}
}

// checkPolicy also fails for a denied call that the program could do without, because it then knew less than it should.
func (l *life) checkPolicy() error {
	if l.at.sim == nil {
		return nil
	}
	if lacking := l.at.sim.Lacking(); len(lacking) > 0 {
		return fmt.Errorf("the policy lacks %s", strings.Join(lacking, ", "))
	}
	return nil
}
