package logs

import (
	"bytes"
	"io"
	"net/http"
	"slices"
	"testing"
	"time"

	"reclaim/engine/deploy"
	"reclaim/engine/enginetest/rig"
	"reclaim/engine/logtail"
	"reclaim/engine/model/record"
)

// withoutEventIDs is a cloud whose log events have no IDs, as those of ministack.
type withoutEventIDs struct{ cloud http.RoundTripper }

func (c withoutEventIDs) RoundTrip(r *http.Request) (*http.Response, error) {
	response, err := c.cloud.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	response.Body = io.NopCloser(bytes.NewReader(bytes.ReplaceAll(body, []byte(`"eventId"`), []byte(`"ignored"`))))
	return response, err
}

// stoppedClock never makes a periodic read of the store due.
type stoppedClock struct {
	deploy.Clock
	at time.Time
}

func (c stoppedClock) Now() time.Time { return c.at }

func TestEventsWithoutIDsAreCountedAndCheckedAgainstTheNewestSecrets(t *testing.T) {
	inWorld(t, func(w *world) {
		orders := []string{function("Orders", "Environment: {Variables: {KEY: !Ref Key}}")}
		w.deploy("shop", orders, "Key=old-Key-1")
		a := rig.NewApp(w.dir, withoutEventIDs{w.cloud})
		a.ReadOnly = true
		a.Clock = stoppedClock{a.Clock, time.Now()}
		defer a.Close()
		id, err := a.FindStack(w.Context(), "shop")
		w.must(err)
		tail, err := a.OpenLogs(w.Context(), logtail.Request{Stacks: []record.StackID{id}, Since: time.Now(), Follow: true})
		w.must(err)
		var got []string
		read := func() {
			for range 4 {
				update, err := tail.Next(w.Context())
				w.must(err)
				for _, entry := range update.Entries {
					if entry.Run == nil {
						got = append(got, entry.Message)
					}
				}
			}
		}

		written := time.Now()
		w.log("orders", 0, "twin", "twin")
		read()
		w.log("orders", time.Since(written), "twin")
		read()
		w.deploy("shop", orders, "Key=new-Key-2")
		w.log("orders", 0, "new-Key-2")
		read()
		if want := []string{"twin", "twin", "twin", "(sensitive)"}; !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	})
}
