package e2e

import (
	"bytes"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"

	"reclaim/providers/awssim"
)

// cloud is a simulated cloud whose answers a test can delay.
type cloud struct {
	sim   *awssim.Server
	front *httptest.Server // nil until listen
	url   string
	gate  atomic.Pointer[gate]

	afterCall atomic.Pointer[func()] // if set, runs after each call from another process
}

// newCloud returns a cloud that only this process can reach.
func newCloud(id string) (*cloud, error) {
	sim, err := awssim.New(awssim.Config{ID: id})
	if err != nil {
		return nil, err
	}
	return &cloud{sim: sim, url: "http://" + inProcessHost}, nil
}

// listen serves the cloud to other processes.
func (c *cloud) listen() {
	c.front = httptest.NewServer(http.HandlerFunc(c.serve))
	c.url = c.front.URL
}

func (c *cloud) stop() {
	if c.front != nil {
		c.front.CloseClientConnections() // first, to drop the delayed answers
		c.front.Close()
	}
	c.sim.Close()
}

// export sets the variables that lead the program to the cloud.
func (c *cloud) export(set func(name, value string)) {
	set("AWS_ENDPOINT_URL", c.url)
	set("AWS_ACCESS_KEY_ID", "simulated")
	set("AWS_SECRET_ACCESS_KEY", "simulated")
	set("AWS_REGION", "eu-west-1")
	set("AWS_EC2_METADATA_DISABLED", "true")
}

// gate delays the answers of executed calls until it opens.
type gate struct {
	operation string
	open      chan struct{}
}

// stall makes the cloud execute an operation and not answer it until release is called.
func (c *cloud) stall(operation string) (release func()) {
	g := &gate{operation, make(chan struct{})}
	c.gate.Store(g)
	return sync.OnceFunc(func() { close(g.open) })
}

func (g *gate) holds(r *http.Request, body []byte) bool {
	return bytes.Contains(body, []byte("Action="+g.operation+"&")) || strings.HasSuffix(r.Header.Get("X-Amz-Target"), "."+g.operation)
}

// serve puts the gate before the cloud. It recognizes the operations of the query and JSON protocols, but none of a REST API.
func (c *cloud) serve(rw http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	if observe := c.afterCall.Load(); observe != nil {
		defer (*observe)()
	}
	g := c.gate.Load()
	if g == nil || !g.holds(r, body) {
		c.sim.ServeHTTP(rw, r)
		return
	}
	answer := httptest.NewRecorder()
	c.sim.ServeHTTP(answer, r)
	select {
	case <-g.open:
	case <-r.Context().Done():
		return
	}
	maps.Copy(rw.Header(), answer.Header())
	rw.WriteHeader(answer.Code)
	rw.Write(answer.Body.Bytes())
}

// sent counts the requests of an operation in the cloud's own log.
func (c *cloud) sent(operation string) int {
	n := 0
	for _, r := range c.sim.Log() {
		if r.Operation == operation {
			n++
		}
	}
	return n
}

// changes counts the requests that may have changed anything.
func (c *cloud) changes() int {
	n := 0
	for _, r := range c.sim.Log() {
		if r.Changing {
			n++
		}
	}
	return n
}
