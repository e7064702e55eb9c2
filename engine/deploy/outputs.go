package deploy

import (
	"context"
	"encoding/json"
	"slices"

	"reclaim/engine/model/event"
	"reclaim/engine/model/record"
	"reclaim/engine/plan"
	"reclaim/engine/planner"
	"reclaim/engine/words"
)

// outputs resolves the template's outputs. It returns nil without a template, or on an error.
func (d *deployment) outputs() []plan.Output {
	if d.req.Graph == nil {
		return nil
	}
	d.publishRecorded()
	resolved, err := d.req.Graph.ResolveOutputs(d.known.Facts)
	if err != nil {
		d.out.emit(event.Warning{Text: words.RunOutputsFailed.With(err).String()})
		return nil
	}
	return plan.AppendOutputs([]plan.Output{}, resolved, d.env.Sealer)
}

// outputsAfter resolves the outputs again, without the resources that a rollback deleted.
func (d *deployment) outputsAfter(rollback *Outcome) []plan.Output {
	for _, it := range rollback.Items {
		if it.Result == event.Done {
			d.known.Forget(it.ID)
		}
	}
	resolved, _ := d.req.Graph.ResolveOutputs(d.known.Facts) // the run has warned of an error
	return plan.AppendOutputs(nil, resolved, d.env.Sealer)
}

// staleOutputs names the outputs that no stack may import after this rollback.
func (s *shared) staleOutputs(ctx context.Context) []string {
	var runs []record.Execution
	if err := s.env.Store.Read(ctx, func(v record.View) (err error) { runs, err = v.Executions(s.stack); return err }); err != nil {
		s.out.emit(event.Warning{Text: words.RunOutputsFailed.With(err).String()})
		return nil
	}
	stays := func(r record.Record) bool { return s.records.Generation(r.Ref()) != nil }
	return planner.StaleOutputs(runs, s.lock.Of, slices.DeleteFunc(slices.Clone(s.atStart.Records()), stays))
}

// publishRecorded publishes the recorded outputs of resources that the run did not reach.
func (d *deployment) publishRecorded() {
	for _, r := range d.req.Graph.Resources {
		rec := d.records.Current(r.ID)
		if rec == nil || rec.Status != record.Created || rec.Type != r.Type || d.known.Has(r.ID) {
			continue
		}
		d.known.Set(r.ID, r.Schema, plan.Readable(rec.Params), plan.Readable(rec.Output))
	}
}

// maxOutputs limits the stored outputs, in bytes of JSON. A run's summary must fit into 1 MiB.
const maxOutputs = 768 << 10

// keptOutputs returns the outputs to store, or nil if they are too large.
func (s *shared) keptOutputs(outputs []plan.Output) []plan.Output {
	b, err := json.Marshal(outputs)
	if err == nil && len(b) <= maxOutputs {
		return outputs
	}
	s.out.emit(event.Warning{Text: words.RunOutputsTooLarge.With(len(b), maxOutputs).String()})
	return nil
}
