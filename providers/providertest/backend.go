package providertest

import (
	"cmp"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/model/resource"
	"reclaim/providers"
	"reclaim/providers/aws/session"
	"reclaim/providers/awssim"
)

// Backend is an AWS emulator with a session for it.
type Backend struct {
	Name    string // "awssim", "moto" or "ministack"
	URL     string // where it listens; "" for awssim
	Session *session.Session
	Sim     *awssim.Server // nil for the others

	transport http.RoundTripper // Sim, or nil for the network
	requests  []awssim.Request  // Sim's log, as far as it was read
}

// Native returns the schema of every type that has its own provider.
func Native(t *testing.T) []*resource.Schema {
	t.Helper()
	var out []*resource.Schema
	for _, name := range providers.Native() {
		s, ok := providers.Lookup(name)
		if !ok {
			t.Fatalf("%s is not found by its name", name)
		}
		out = append(out, s)
	}
	return out
}

// Sim starts a simulated cloud, and sets the environment until the test ends. It uses no socket, so it works inside synctest.Test.
func Sim(t *testing.T) *Backend {
	t.Helper()
	s, err := awssim.New(awssim.Config{Account: "111122223333", Region: "eu-west-1", ID: "providertest", Scale: 0.01})
	if err != nil {
		t.Fatalf("start simulated cloud: %v", err)
	}
	t.Cleanup(func() { s.Close() })
	b := &Backend{Name: "awssim", Sim: s, transport: s}
	setEnv(t, "http://127.0.0.1:0") // nothing can listen there, should a client bypass the transport
	b.Session = b.InRegion(t, "")
	return b
}

// Listen serves the simulated cloud on a port, for clients that find it through the environment.
func (b *Backend) Listen(t *testing.T) {
	t.Helper()
	url, err := b.Sim.Listen("127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	setEnv(t, url)
}

// OpenAt opens a session that goes to url and reads nothing of this machine's AWS configuration.
func OpenAt(t *testing.T, url string) *session.Session { return listening(t, "", url).Session }

func listening(t *testing.T, name, url string) *Backend {
	setEnv(t, url)
	b := &Backend{Name: name, URL: url}
	b.Session = b.InRegion(t, "")
	return b
}

func setEnv(t *testing.T, url string) {
	for name, text := range map[string]string{
		"AWS_ENDPOINT_URL":            url,
		"AWS_REGION":                  "eu-west-1",
		"AWS_EC2_METADATA_DISABLED":   "true",
		"AWS_CA_BUNDLE":               "",
		"AWS_ACCESS_KEY_ID":           "test",
		"AWS_SECRET_ACCESS_KEY":       "test",
		"AWS_SESSION_TOKEN":           "",
		"AWS_PROFILE":                 "",
		"AWS_CONFIG_FILE":             os.DevNull,
		"AWS_SHARED_CREDENTIALS_FILE": os.DevNull,
	} {
		t.Setenv(name, text)
	}
}

// Moto starts moto. That takes seconds, so a package does it once, in TestMoto.
func Moto(t *testing.T, settings ...string) *Backend {
	return listening(t, "moto", testtool.Moto(t, settings...))
}

// Ministack starts ministack.
func Ministack(t *testing.T) *Backend { return listening(t, "ministack", testtool.Ministack(t)) }

// Serving returns a session whose requests all go to h.
func Serving(t *testing.T, h http.HandlerFunc) *session.Session {
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	return OpenAt(t, server.URL)
}

// Canned returns a session for a JSON service that answers each operation with its body, or with {}.
func Canned(t *testing.T, bodies map[string]string) *session.Session {
	return Serving(t, func(w http.ResponseWriter, r *http.Request) {
		_, operation, _ := strings.Cut(r.Header.Get("X-Amz-Target"), ".")
		io.WriteString(w, cmp.Or(bodies[operation], "{}"))
	})
}

// InRegion opens another session. "" is the default region.
func (b *Backend) InRegion(t *testing.T, region string) *session.Session {
	t.Helper()
	s, err := session.Open(t.Context(), session.Config{Region: region, Transport: b.transport})
	if err != nil {
		t.Fatalf("open session: %v", err)
	}
	return s
}

// Provider opens the provider that the program uses for a type. "" is the default region.
func (b *Backend) Provider(t *testing.T, typ, region string) resource.Provider {
	t.Helper()
	c, err := providers.Open(t.Context(), providers.Config{Region: region, Transport: b.transport}, []string{typ})
	if err != nil {
		t.Fatal(err)
	}
	p, ok := c.Provider(typ)
	if !ok {
		t.Fatalf("no provider of %s", typ)
	}
	return p
}
