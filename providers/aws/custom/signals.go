package custom

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"path"
	"slices"
	"time"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/engine/support/crash"
	"reclaim/engine/support/pace"
	"reclaim/providers/aws/s3"
	"reclaim/providers/aws/session"
)

// A wait condition's handle is a signed URL of one key in a versioned bucket. Each signal is a version of that key.

const (
	handleLife  = 7 * 24 * time.Hour // the most that S3 allows
	longestWait = 12 * time.Hour
)

// signal is what a sender puts at a handle's URL.
type signal struct {
	Status, Reason, Data string
	UniqueID             string `json:"UniqueId"`
	version              s3.Version
}

// signalSchema turns the schema of a custom type into that of a wait condition or its handle.
func signalSchema(s *resource.Schema) {
	s.Doc = "A URL that takes the signals of a wait condition."
	s.Params = nil
	s.DataBearing = false
	s.Data = ""
	s.Outputs[0].Doc = "The URL of a handle, or the ID of a condition."
	if s.Type == resource.WaitHandle {
		return
	}
	s.Doc = "Waits until its handle has got enough signals."
	s.Deadlines.Settle = longestWait
	s.Outputs = append(s.Outputs, resource.Output{Name: "Data", Doc: "JSON with the Data of each signal, by its UniqueId."})
	s.Params = []resource.Field{
		{Name: "Handle", Type: resource.TString, Mode: resource.Mutable, Doc: "Ref of a WaitConditionHandle."},
		{
			Name:    "Count",
			Type:    resource.TInt,
			Mode:    resource.Mutable,
			Min:     new(int64(0)),
			Default: value.Of(1),
			Doc:     "How many signals.",
		},
		{
			Name: "Timeout",
			Type: resource.TInt,
			Mode: resource.Mutable,
			Min:  new(int64(0)),
			Max:  new(int64(longestWait / time.Second)),
			Doc:  "How many seconds to wait.",
		},
	}
}

func (c *Client) signalBucket(ctx context.Context) (string, error) {
	scope, err := c.session.Verify(ctx)
	return "reclaim-signals-" + scope.Account + "-" + scope.Region, err
}

// runHandle signs the URL of a handle. A Delete removes the signals that it got.
func (p *provider) runHandle(ctx context.Context, r resource.CustomRequest, a *resource.CustomAnswer) error {
	bucket, err := p.signalBucket(ctx)
	if err != nil {
		return err
	}
	if r.Type == resource.DeleteRequest {
		return p.deleteVersions(ctx, bucket, a.Physical)
	}
	if err := p.s3.EnsureVersionedBucket(ctx, bucket); err != nil {
		return err
	}
	p.session.RenewBefore(ctx, longestWait)
	probeErr := p.probeUpload(ctx, bucket, p.deleteVersions)
	signed, expires, err := p.s3.PresignPut(ctx, bucket, a.Physical, handleLife)
	a.Data = value.Map{resource.CustomRef: value.Of(signed).AsSensitive()}
	switch {
	case probeErr != nil: // This is only a warning, because a condition with Count 0 needs no signals.
		a.Warning = "signals may not arrive: " + probeErr.Error()
	case time.Until(expires) < longestWait:
		a.Warning = "signals must arrive by " + expires.UTC().Format("15:04 UTC") + ", when your AWS credentials expire"
	}
	return err
}

// deleteVersions deletes every version of an object.
func (c *Client) deleteVersions(ctx context.Context, bucket, key string) error {
	return session.SkipGone(c.s3.Versions(ctx, bucket, key, func(page []s3.Version) error {
		return c.s3.DeleteVersions(ctx, bucket, page)
	}))
}

// runCondition waits for the signals of a condition's handle.
func (p *provider) runCondition(ctx context.Context, r resource.CustomRequest, a *resource.CustomAnswer) error {
	bucket, err := p.signalBucket(ctx)
	a.Data = value.Map{"Data": value.Of("{}")}
	if err != nil || !r.Properties["Handle"].IsSet() {
		return err // without a handle its signals go to CloudFormation, and the user has consented to go without them
	}
	handle, err := url.Parse(r.Properties["Handle"].Reveal())
	ours := err == nil && path.Base(path.Dir(handle.Path)) == bucket
	switch {
	case r.Type == resource.DeleteRequest && ours:
		return p.dropFailures(ctx, bucket, path.Base(handle.Path))
	case r.Type == resource.DeleteRequest:
		return nil
	case !ours:
		return rejected(errors.New("its Handle must be the Ref of a WaitConditionHandle that Reclaim created for this template"))
	}
	return p.awaitSignals(resource.AfterAccepted(ctx), bucket, path.Base(handle.Path), r.Properties, a)
}

// awaitSignals polls until enough signals have come, one has failed, or the time is up.
func (p *provider) awaitSignals(ctx context.Context, bucket, key string, properties value.Map, a *resource.CustomAnswer) error {
	count, counted := properties["Count"].Int()
	if !counted {
		count = 1
	}
	wait := p.schema.Deadlines.Settle
	if seconds, ok := properties["Timeout"].Int(); ok {
		wait = min(wait, time.Duration(seconds)*time.Second)
	}
	deadline := time.Now().Add(crash.Scale(wait))
	for n := 0; ; n++ {
		late := !time.Now().Before(deadline)
		signals, err := p.signals(ctx, bucket, key)
		if err != nil || tally(signals, int(count), late, a) {
			return err
		}
		if err := pace.AwaitPoll(ctx, n); err != nil {
			return err
		}
	}
}

// tally fills in the answer, and reports whether the wait is over.
func tally(signals []signal, count int, late bool, a *resource.CustomAnswer) bool {
	data := map[string]string{}
	for _, s := range signals {
		data[s.UniqueID] = s.Data
		if s.Status != "SUCCESS" {
			a.Failure = fmt.Sprintf("signal %q failed: %s", s.UniqueID, cmp.Or(s.Reason, "it gave no reason"))
			return true
		}
	}
	text, _ := json.Marshal(data) // strings always encode
	a.Data["Data"] = value.Of(string(text))
	if len(data) < count && late {
		a.Failure = fmt.Sprintf("%d of %d signals arrived in time. Check the sender's log, and that it can reach S3", len(data), count)
	}
	return late || len(data) >= count
}

// signals returns what a handle has got, oldest first.
func (c *Client) signals(ctx context.Context, bucket, key string) (all []signal, err error) {
	err = c.s3.Versions(ctx, bucket, key, func(page []s3.Version) error {
		for _, v := range slices.DeleteFunc(page, func(v s3.Version) bool { return v.Marker }) {
			body, err := c.s3.Get(ctx, bucket, v.Key, v.ID)
			if err != nil {
				return err
			}
			s := signal{version: v}
			if len(body) > maxPortableAnswer || json.Unmarshal(body, &s) != nil {
				s.Status = ""
				s.Reason = fmt.Sprintf("it is not a JSON object of strings of at most %d bytes", maxPortableAnswer)
			}
			all = append(all, s)
		}
		return nil
	})
	slices.Reverse(all)
	return all, err
}

// dropFailures lets the next Create of the condition wait again.
func (c *Client) dropFailures(ctx context.Context, bucket, key string) error {
	signals, err := c.signals(ctx, bucket, key)
	if err != nil {
		return session.SkipGone(err)
	}
	var failures []s3.Version
	for _, s := range signals {
		if s.Status != "SUCCESS" {
			failures = append(failures, s.version)
		}
	}
	return c.s3.DeleteVersions(ctx, bucket, failures)
}
