package main

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// savedDir is the folder of a life to which the import saves CloudFormation's template.
const savedDir = "imported"

const exportStep = "export to CloudFormation"

// roundTrip hands the stack to CloudFormation and takes it back. A stack with an obstacle stays, and its row says why.
func (l *life) roundTrip(ctx context.Context) error {
	if l.at.sim == nil && !l.at.isReal() { // ministack imports few types
		return nil
	}
	if err := l.restrict(l.with("policy", "--to-cloudformation")).do(ctx); err != nil {
		return err
	}
	export := slices.Concat([]string{"export", l.stack, "--to-cloudformation"}, l.secrets)
	review, err := l.reclaim(ctx, append(export, "--dry-run")...)
	if err != nil {
		return err
	}
	if obstacles := review.Result.Obstacles; len(obstacles) > 0 {
		l.notes = append(l.notes, "no round trip: "+obstacles[0].Message)
		return nil
	}
	before, err := l.physicalIDs(ctx)
	if err != nil {
		return err
	}
	// The first interrupt lets the export and the import finish, because Reclaim can only destroy a stack that it has.
	l.begin(exportStep)
	l.away = true
	l.exported = before
	if _, err := l.must(l.abort, append(export, l.consent()...)); err != nil {
		return err
	}
	if err := l.checkPolicy(); err != nil {
		return err
	}
	l.unrestrict() // No policy is printed for an import.
	l.begin("import from CloudFormation")
	if err := l.importExported(l.abort); err != nil {
		return err
	}
	after, err := l.physicalIDs(ctx)
	if err != nil {
		return err
	}
	if !maps.Equal(before, after) {
		return fmt.Errorf("the stack had %v, and has %v", before, after)
	}
	l.travelled = true
	l.begin("plan after the round trip")
	return l.unchanged(ctx)
}

// importExported imports the stack that the export has made.
func (l *life) importExported(ctx context.Context) error {
	name, _, _ := strings.Cut(l.stack, "@")
	_, err := l.must(ctx, slices.Concat([]string{"import", "--from-cloudformation", name, "--out", savedDir}, l.secrets, l.consent()))
	l.away = err != nil
	return err
}

// bringHome ends a round trip that broke, so that the stack can be destroyed. An unfinished export is cancelled, and a finished one imported.
func (l *life) bringHome(ctx context.Context) error {
	if !l.away {
		return nil
	}
	if _, err := l.must(ctx, append([]string{"export", l.stack, "--to-cloudformation", "--cancel"}, l.consent()...)); err != nil {
		return err
	}
	if l.step == exportStep {
		l.away = false
		return nil
	}
	return l.importExported(ctx)
}

// physicalIDs returns the ID in the cloud of each recorded resource.
func (l *life) physicalIDs(ctx context.Context) (map[string]string, error) {
	a, err := l.must(ctx, []string{"state", "list", l.stack})
	if err != nil {
		return nil, err
	}
	ids := map[string]string{}
	for _, r := range a.Result.Records {
		ids[r.ID] = r.Physical
	}
	return ids, nil
}
