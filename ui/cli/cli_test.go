package cli

import (
	"encoding/json"
	"os"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"reclaim/engine/action"
	"reclaim/engine/deploy"
	"reclaim/engine/params"
	"reclaim/engine/plan"
	"reclaim/engine/record"
	"reclaim/engine/resource"
	"reclaim/ui/app"
)

func TestParametersAreTakenFromWhatFollowsTheFlag(t *testing.T) {
	for why, c := range map[string]struct{ args, given, rest, params []string }{
		"without the flag, an argument with = is a file": {args: []string{"A=1"}, rest: []string{"A=1"}},
		"several after the file":                         {args: []string{"f.yaml", "B=2"}, given: []string{"A=1"}, rest: []string{"f.yaml"}, params: []string{"A=1", "B=2"}},
		"several before the file":                        {args: []string{"B=2", "f.yaml"}, given: []string{"A=1"}, rest: []string{"f.yaml"}, params: []string{"A=1", "B=2"}},
		"a path with = in it stays a path":               {args: []string{"./a=b.yaml"}, given: []string{"A=1"}, rest: []string{"./a=b.yaml"}, params: []string{"A=1"}},
		"a file of parameters":                           {args: []string{"f.yaml", "file://p.json"}, given: []string{"A=1"}, rest: []string{"f.yaml"}, params: []string{"A=1", "file://p.json"}},
	} {
		rest, given := splitParameters(c.args, c.given, params.IsArgument)
		if d := cmp.Diff([][]string{c.rest, c.params}, [][]string{rest, given}); d != "" {
			t.Errorf("%s: %s", why, d)
		}
	}
}

func TestJSONCarriesNothingThatATerminalActsOn(t *testing.T) {
	r := reply{result: map[string]string{"text": "a\x1b[2J\u009b1m\u202e\U000E0001\x7f<&"}}
	var out strings.Builder
	if err := r.printJSON(&out, "show"); err != nil {
		t.Fatal(err)
	}
	if strings.ContainsFunc(strings.TrimSuffix(out.String(), "\n"), isControl) {
		t.Errorf("raw text in %q", out.String())
	}
	var a struct{ Result map[string]string }
	if err := json.Unmarshal([]byte(out.String()), &a); err != nil {
		t.Fatal(err)
	}
	if d := cmp.Diff(r.result, any(a.Result)); d != "" {
		t.Errorf("the value changed: %s", d)
	}
}

func TestTheFirstSignalDrainsAndTheSecondStops(t *testing.T) {
	var out strings.Builder
	stopped := false
	in := &interrupts{stderr: &out}
	drain := in.graceful()
	in.signal(syscall.SIGTERM, func() { stopped = true })
	select {
	case <-drain:
	default:
		t.Fatal("the first signal did not drain")
	}
	if stopped || !strings.Contains(out.String(), "Ctrl-C") {
		t.Errorf("stopped %v, out %q", stopped, &out)
	}
	in.signal(os.Interrupt, func() { stopped = true })
	if !stopped || in.Code() != exitTerminated {
		t.Errorf("after the second: stopped %v, code %d; the code is the first signal's", stopped, in.Code())
	}
}

func TestOnlyThePlansOwnResourcesCanBeAllowed(t *testing.T) {
	p := &plan.Plan{Items: []plan.Item{
		{ID: "Old", Action: action.Delete, Gen: 1, Needs: []plan.Grant{plan.GrantDelete, plan.GrantDataLoss}, Physical: "old"},
		{ID: "New", Action: action.Create, Gen: 1, Needs: []plan.Grant{plan.GrantChange}},
		{ID: "Swap", Action: action.Replace, Gen: 2, Needs: []plan.Grant{plan.GrantReplace, plan.GrantDeleteFirst}},
		{ID: "Found", Action: action.Reclaim, Gen: 1, Needs: []plan.Grant{plan.GrantReclaim}, Physical: "found-1"},
		{ID: "Stuck", Action: action.Blocked, Gen: 1},
	}}
	for why, c := range map[string]struct {
		consent consent
		covers  []string
		missing []string
		err     string
	}{
		"nothing":                              {missing: []string{"--allow-data-loss Old", "--allow-delete Old", "--allow-replace Swap=delete-first", "--decide Found=reclaim:found-1"}},
		"all deletes, never their data":        {consent: consent{deletes: []string{"*"}}, missing: []string{"--allow-data-loss Old", "--allow-replace Swap=delete-first", "--decide Found=reclaim:found-1"}},
		"the delete and its data":              {consent: consent{deletes: []string{"Old"}, losses: []string{"Old"}}, covers: []string{"Old"}, missing: []string{"--allow-replace Swap=delete-first", "--decide Found=reclaim:found-1"}},
		"replace alone is not delete-first":    {consent: consent{replaces: []string{"Swap"}}, missing: []string{"--allow-data-loss Old", "--allow-delete Old", "--allow-replace Swap=delete-first", "--decide Found=reclaim:found-1"}},
		"delete-first gives replace too":       {consent: consent{replaces: []string{"Swap=delete-first"}}, covers: []string{"Swap"}, missing: []string{"--allow-data-loss Old", "--allow-delete Old", "--decide Found=reclaim:found-1"}},
		"a reclaim by its physical ID":         {consent: consent{decide: []string{"Found=reclaim:found-1"}}, covers: []string{"Found"}, missing: []string{"--allow-data-loss Old", "--allow-delete Old", "--allow-replace Swap=delete-first"}},
		"a reclaim of another object":          {consent: consent{decide: []string{"Found=reclaim:found-2"}}, err: "found-2"},
		"an ID that is not there":              {consent: consent{deletes: []string{"Odl"}}, err: "Odl"},
		"data of everything":                   {consent: consent{losses: []string{"*"}}, err: "--allow-data-loss"},
		"a choice that is recover's":           {consent: consent{decide: []string{"Found=abandon"}}, err: "recover"},
		"a replacement in an order unheard of": {consent: consent{replaces: []string{"Swap=later"}}, err: "ID=delete-first"},
		"an empty ID":                          {consent: consent{replaces: []string{"=x"}}, err: "=x"},
	} {
		g, err := c.consent.grants(p)
		if c.err != "" || err != nil {
			if err == nil || c.err == "" || !strings.Contains(err.Error(), c.err) {
				t.Errorf("%s: error %v, want %q", why, err, c.err)
			}
			continue
		}
		var covers []string
		for i := range p.Items {
			if it := &p.Items[i]; it.CanRun() && len(it.Needs) > 0 && g.Covers(it) {
				covers = append(covers, it.ID)
			}
		}
		if d := cmp.Diff([][]string{c.covers, slices.Sorted(strings.FieldsSeq(strings.Join(c.missing, " ")))}, [][]string{covers, slices.Sorted(strings.FieldsSeq(g.MissingFlags(p)))}); d != "" {
			t.Errorf("%s (-want +got): %s", why, d)
		}
		for _, a := range g.Approvals(p) {
			if a.ID == "Stuck" {
				t.Errorf("%s: what is blocked is approved", why)
			}
		}
	}
}

func TestAScopeIsTakenWithAndWithoutItsEndpoint(t *testing.T) {
	sc := resource.Scope{Partition: "aws", Account: "123456789012", Region: "eu-west-1", Endpoint: "sim-1"}
	local := resource.Scope{Partition: resource.LocalPartition, Account: "m1"}
	for why, c := range map[string]struct {
		flag string
		sc   resource.Scope
		ok   bool
	}{
		"in full":               {"123456789012/eu-west-1+sim-1", sc, true},
		"without the endpoint":  {"123456789012/eu-west-1", sc, true},
		"another endpoint":      {"123456789012/eu-west-1+sim-2", sc, false},
		"another region":        {"123456789012/eu-west-2", sc, false},
		"none, in a cloud":      {"", sc, false},
		"none, on this machine": {"", local, true},
		"another machine":       {"local/m2", local, false},
		"the account alone":     {"123456789012", sc, false},
	} {
		s, _ := testSession("", 80)
		s.app.Scope = c.flag
		if err := s.checkUnattended(true, c.sc, ""); (err == nil) != c.ok {
			t.Errorf("%s: %v", why, err)
		}
	}
}

func TestARunHasNoExitCodeBeforeItHasEnded(t *testing.T) {
	began := time.Date(2026, 3, 1, 14, 0, 0, 0, time.UTC)
	for want, e := range map[string]record.Execution{
		`"exit":null`: {ID: "e-1", Began: began},
		`"exit":0`:    {ID: "e-1", Began: began, Ended: began.Add(time.Second)},
		`"exit":3`:    {ID: "e-1", Began: began, Ended: began.Add(time.Second), Exit: 3},
	} {
		b, err := json.Marshal(historyEntryJSON{runToJSON(&e), false})
		if err != nil || strings.Count(string(b), `"exit"`) != 1 || !strings.Contains(string(b), want) || !strings.Contains(string(b), `"id":"e-1"`) {
			t.Errorf("got %s, %v; want %s", b, err, want)
		}
	}
}

func TestAnUnreportedProblemOutlivesItsStep(t *testing.T) {
	s, _ := testSession("", 80)
	s.rep.shown(deploy.ExitUncertain, "Api", "")
	s.fail(os.ErrPermission)
	if s.nextStep(); s.rep.exitCode() != deploy.ExitError {
		t.Errorf("left: %+v", s.rep.problems)
	}
}

func TestTheSearchForAFreeFolderEndsAtAnError(t *testing.T) {
	if name := os.DevNull + "/demo"; freeFolder(name) != name {
		t.Errorf("got %s", freeFolder(name))
	}
}

// testSession reads the given input and collects all output.
func testSession(input string, width int) (*session, *strings.Builder) {
	out := &strings.Builder{}
	a := &App{Env: app.Env{Clock: deploy.WallClock()}, Stdin: strings.NewReader(input), Stdout: out, Stderr: out, Terminal: Terminal{Width: width}}
	return a.newSession(), out
}
