//go:build long

package edits

import (
	"bytes"
	"io"
	"maps"
	"net/http"
	"strings"
	"time"
)

// lag is how long reads stay behind a write. It is shorter than the visibility delay of every type.
const lag = 3 * time.Second

// A replica answers reads as they were answered before the last writes, for as long as it lags.
type replica struct {
	latest map[string]answer // by request
	stale  map[string]answer
	until  time.Time
}

type answer struct {
	status int
	header http.Header
	body   []byte
}

func (rep *replica) fallBehind() {
	if time.Now().After(rep.until) {
		rep.stale = maps.Clone(rep.latest)
		rep.until = time.Now().Add(lag)
	}
}

// remember keeps the answer to a read. While the replica lags, it puts an older answer in its place.
func (rep *replica) remember(request string, response *http.Response) {
	body, _ := io.ReadAll(response.Body) // It is in memory.
	given := answer{response.StatusCode, response.Header, body}
	rep.latest[request] = given
	// The progress of a request is no read of an object.
	if stale, ok := rep.stale[request]; ok && time.Now().Before(rep.until) && !strings.Contains(request, "GetResourceRequestStatus") {
		given = stale
	}
	date := response.Header.Get("Date")
	*response = *given.response(response.Request) //nolint:bodyclose // the client closes it
	response.Header.Set("Date", date)
}

func (a answer) response(r *http.Request) *http.Response {
	return &http.Response{Request: r, StatusCode: a.status, Header: a.header.Clone(), ContentLength: int64(len(a.body)),
		Body: io.NopCloser(bytes.NewReader(a.body))}
}
