package providertest

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"reclaim/engine/model/resource"
	"reclaim/providers/aws/session"
)

// stubborn has no identity and a required write-only param. It refuses its first deletes.
type stubborn struct {
	resource.Provider
	refusals []resource.Kind
	deleted  bool
}

func (*stubborn) Schema() *resource.Schema {
	return &resource.Schema{Params: []resource.Field{{Name: "Token", Required: true, WriteOnly: true}}}
}

func (*stubborn) Read(context.Context, resource.Key) (*resource.Observation, error) {
	return &resource.Observation{}, nil
}

func (*stubborn) Unmake(resource.Delete, *resource.Observation) ([]resource.Call, error) {
	return nil, nil
}

func (p *stubborn) Delete(_ context.Context, d resource.Delete) error {
	if len(p.refusals) > 0 {
		kind := p.refusals[0]
		p.refusals = p.refusals[1:]
		return session.NotSent(kind, "DeleteThing", "not now")
	}
	p.deleted = d.Recorded["Token"].IsSet()
	return nil
}

// failedCheck keeps what a failed check logs.
type failedCheck struct {
	testing.TB
	log string
}

func (*failedCheck) Failed() bool                   { return true }
func (f *failedCheck) Logf(format string, a ...any) { f.log += fmt.Sprintf(format, a...) }

func TestACleanupWaitsAndSuppliesWhatNoReadReturns(t *testing.T) {
	p := &stubborn{refusals: []resource.Kind{resource.Busy}}
	c := Case{Provider: p}
	if c.cleanUp(t, resource.Key{"Name": "only"}); !p.deleted || len(c.left) > 0 {
		t.Errorf("deleted: %v, left: %v; want it gone", p.deleted, c.left)
	}
}

func TestAFailedCheckNamesAFailedCleanup(t *testing.T) {
	c, later := Case{Provider: &stubborn{refusals: []resource.Kind{resource.InUse}}}, &failedCheck{}
	c.cleanUp(t, resource.Key{"Name": "only"})
	if c.blameCleanup(later); !strings.Contains(later.log, "Name:only") || !strings.Contains(later.log, "not now") {
		t.Errorf("the check logged %q, want the key and the refusal", later.log)
	}
}
