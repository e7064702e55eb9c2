package integration

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/model/resource"
	"reclaim/engine/model/value"
	"reclaim/providers/aws/api"
	"reclaim/providers/providertest"
)

// heard is a request that the service received.
type heard struct {
	method, uri, target string
	body                string
	signed              bool
}

// serve opens a client of a service that answers status and text to everything.
func serve(t *testing.T, speaks api.Protocol, status int, text string) (*api.Client, *[]heard) {
	t.Helper()
	var all []heard
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		all = append(all, heard{r.Method, r.RequestURI, r.Header.Get("X-Amz-Target"), string(body), r.Header.Get("Authorization") != ""})
		w.WriteHeader(status)
		w.Write([]byte(text))
	}))
	t.Cleanup(srv.Close)
	s := providertest.OpenAt(t, srv.URL)
	return api.Open(s,
		api.Service{ID: "Shelf", Host: "shelf", Speaks: speaks, Codes: map[string]resource.Kind{"NoSuchBook": resource.NotFound}}), &all
}

var book = value.Map{"Title": value.Of("a & b"), "Pages": value.Of(7), "Tags": value.Of([]string{"x", "y"}), "None": value.Value{}}

func TestAProtocolCarriesEveryMember(t *testing.T) {
	json := `{"Pages":7,"Tags":["x","y"],"Title":"a & b"}`
	for why, c := range map[string]struct {
		speaks api.Protocol
		r      api.Request
		want   heard
	}{
		"JSON": {api.JSON("1.1", "Shelf_2026"), api.Request{Operation: "PutBook"}, heard{"POST", "/", "Shelf_2026.PutBook", json, true}},
		"REST JSON": {api.RESTJSON, api.Request{Operation: "PutBook", Method: "PUT", Path: "/books/a%2Fb"},
			heard{"PUT", "/books/a%2Fb", "", json, true}},
		"a GET": {api.RESTJSON, api.Request{Operation: "GetBook", Method: "GET", Path: "/books"},
			heard{"GET", "/books?Pages=7&Tags=x&Tags=y&Title=a%20%26%20b", "", "", true}},
		"a form": {api.Query("2026-01-01"), api.Request{Operation: "PutBook"},
			heard{"POST", "/", "", "Action=PutBook&Pages=7&Tags.member.1=x&Tags.member.2=y&Title=a+%26+b&Version=2026-01-01", true}},
		"a form of EC2": {api.EC2Query("2026-01-01"), api.Request{Operation: "PutBook"},
			heard{"POST", "/", "", "Action=PutBook&Pages=7&Tags.1=x&Tags.2=y&Title=a+%26+b&Version=2026-01-01", true}},
	} {
		t.Run(why, func(t *testing.T) {
			client, all := serve(t, c.speaks, 200, "")
			c.r.Members = book.Without("None")
			if _, _, err := client.Call(t.Context(), c.r); err != nil {
				t.Fatal(err)
			}
			if d := cmp.Diff([]heard{c.want}, *all, cmp.AllowUnexported(heard{})); d != "" {
				t.Errorf("sent (-want +got):\n%s", d)
			}
		})
	}
}

func TestAnswersBecomeValues(t *testing.T) {
	want := value.Map{"Id": value.Of("7"), "Tags": value.Of([]string{"x"}), "Attributes": value.Of(map[string]string{"a": "1", "b": ""})}
	for why, c := range map[string]struct {
		speaks api.Protocol
		text   string
	}{
		"JSON": {api.RESTJSON, `{"Id":"7","Tags":["x"],"Attributes":{"a":"1","b":""}}`},
		"XML": {api.Query("1"), `<GetBookResponse xmlns="http://shelf"><GetBookResult><Id>7</Id><Tags><member>x</member></Tags>
			<Attributes><entry><key>a</key><value>1</value></entry><entry><key>b</key><value/></entry></Attributes></GetBookResult>
			 <ResponseMetadata/></GetBookResponse>`},
		"XML of EC2": {api.EC2Query("1"),
			`<GetBookResponse><Id>7</Id><Tags><item>x</item></Tags><Attributes><a>1</a><b></b></Attributes></GetBookResponse>`},
	} {
		client, _ := serve(t, c.speaks, 200, c.text)
		got, _, err := client.Call(t.Context(), api.Request{Operation: "GetBook"})
		if err != nil || !value.Equal(value.OfMap(want), value.OfMap(got)) {
			t.Errorf("%s: %v, %v; want %v", why, got, err, want)
		}
	}
}

func TestRefusalsAreKnownByTheirCode(t *testing.T) {
	for text, speaks := range map[string]api.Protocol{
		`{"__type":"com.amazonaws.shelf#NoSuchBook","message":"no"}`:                                        api.JSON("1.0", "Shelf"),
		`{"code":"NoSuchBook:http://shelf","Message":"no"}`:                                                 api.RESTJSON,
		`<ErrorResponse><Error><Code>NoSuchBook</Code><Message>no</Message></Error></ErrorResponse>`:        api.Query("1"),
		`<Response><Errors><Error><Code>NoSuchBook</Code><Message>no</Message></Error></Errors></Response>`: api.EC2Query("1"),
		`<Error><Code>NoSuchBook</Code><Message>no</Message><RequestId>1</RequestId></Error>`:               api.RESTXML,
	} {
		client, _ := serve(t, speaks, 400, text)
		_, _, err := client.Call(t.Context(), api.Request{Operation: "DropBook", Once: true})
		if !resource.Is(err, resource.NotFound) || !resource.DefinitelyNotExecuted(err) {
			t.Errorf("%s: %v, want not found", text, err)
		}
	}
}

// S10: a request marked Once is not retried, even after a server error.
func TestACallThatGoesOutOnceIsNotRepeated(t *testing.T) {
	client, all := serve(t, api.RESTJSON, 503, `{}`)
	_, _, err := client.Call(t.Context(), api.Request{Operation: "PutBook", Members: book, Once: true})
	if !resource.Is(err, resource.Uncertain) || resource.DefinitelyNotExecuted(err) || len(*all) != 1 {
		t.Errorf("%v after %d requests, want uncertain after one", err, len(*all))
	}
}

func TestAnAnswerThatCannotBeReadSaysHowToGetATrace(t *testing.T) {
	client, _ := serve(t, api.RESTJSON, 200, `[]`)
	if _, _, err := client.Call(t.Context(), api.Request{Operation: "GetBook"}); err == nil || !strings.Contains(err.Error(), "--trace") {
		t.Errorf("got %v", err)
	}
}
