package providers_test

import (
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"testing"

	"reclaim/providers"
	"reclaim/providers/providertest"
)

const gadget = `{"typeName":"AWS::Test::Gadget","properties":{"Name":{"type":"string"}},"required":["Name"],"primaryIdentifier":["/properties/Name"],
 "handlers":{"create":{"permissions":["test:Make"]},"read":{"permissions":["test:Get"]},"delete":{"permissions":["test:Drop"]}}}`

// newRegistry answers DescribeType with the gadget, and counts the questions.
func newRegistry(t *testing.T, asked *int) string {
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		*asked++
		if r.FormValue("Action") == "DescribeType" && r.FormValue("TypeName") == "AWS::Test::Gadget" {
			fmt.Fprintf(w, "<DescribeTypeResponse><DescribeTypeResult><Schema>%s</Schema></DescribeTypeResult></DescribeTypeResponse>",
				html.EscapeString(gadget))
			return
		}
		w.WriteHeader(http.StatusNotFound)
		fmt.Fprint(w, "<ErrorResponse><Error><Code>TypeNotFoundException</Code><Message>none</Message></Error></ErrorResponse>")
	}))
	t.Cleanup(s.Close)
	return s.URL
}

func TestATypeThatIsNewerThanTheProgramIsAskedForOnce(t *testing.T) {
	asked := 0
	providertest.OpenAt(t, newRegistry(t, &asked)) // sets the environment
	c, err := providers.Open(t.Context(), providers.Config{Machine: "m1"}, []string{"AWS::Test::Gadget"})
	if err != nil {
		t.Fatal(err)
	}
	for range 2 {
		if _, ok := c.Provider("AWS::Nothing::Here"); ok {
			t.Error("a type that AWS does not have has a provider")
		}
		if p, ok := c.Provider("AWS::Test::Gadget"); !ok || p.Schema().Param("Name") == nil {
			t.Error("a type that AWS has is not supported")
		}
	}
	if asked != 2 {
		t.Errorf("AWS was asked %d times, want once for each type", asked)
	}
	if learned, err := c.Learn(t.Context(), "AWS::Nothing::Here"); learned || err != nil {
		t.Errorf("of a type that AWS does not have was learned: %t, %v", learned, err)
	}
}

// It comes second, because the process keeps what it has learned.
func TestALearnedSchemaReplacesOneThatIsInUse(t *testing.T) {
	providertest.OpenAt(t, newRegistry(t, new(0)))
	c, err := providers.Open(t.Context(), providers.Config{Machine: "m1"}, []string{"AWS::Test::Gadget"})
	if err != nil {
		t.Fatal(err)
	}
	before, _ := c.Provider("AWS::Test::Gadget")
	if learned, err := c.Learn(t.Context(), "AWS::Test::Gadget"); !learned || err != nil {
		t.Fatalf("learned: %t, %v", learned, err)
	}
	if after, _ := c.Provider("AWS::Test::Gadget"); after.Schema() == before.Schema() {
		t.Error("the provider still has the schema from before")
	}
}
