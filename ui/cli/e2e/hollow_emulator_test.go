package e2e

import (
	"bytes"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"reclaim/engine/enginetest/testtool"
	"reclaim/engine/words"
	"reclaim/providers/awssim"
)

const busAndLogs = `{"Resources": {
	"Bus": {"Type": "AWS::Events::EventBus", "Properties": {"Name": "shop"}},
	"Logs": {"Type": "AWS::Logs::LogGroup"}}}`

// useEmulator serves the world's cloud without the simulator's header. If isHollow is set, Cloud Control has a cloud of
// its own, which lacks the default bus.
func (w *world) useEmulator(isHollow bool) {
	apart, err := newCloud("sim-apart")
	must(w.t, err)
	apart.listen()
	w.t.Cleanup(apart.stop)
	emulator := httptest.NewServer(http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		cloud := w.sim
		if isHollow && strings.HasPrefix(r.Header.Get("X-Amz-Target"), "CloudApiService.") {
			cloud = apart.sim
			body, err := io.ReadAll(r.Body)
			if err != nil {
				w.t.Error(err)
			}
			r.Body = io.NopCloser(bytes.NewReader(bytes.ReplaceAll(body, []byte(`"default"`), []byte(`"unknown"`))))
		}
		reply := httptest.NewRecorder()
		cloud.ServeHTTP(reply, r)
		maps.Copy(out.Header(), reply.Header())
		out.Header().Del(awssim.SimHeader)
		out.WriteHeader(reply.Code)
		if _, err := reply.Body.WriteTo(out); err != nil {
			w.t.Log(err)
		}
	}))
	w.t.Cleanup(emulator.Close)
	w.env = append(w.env, "AWS_ENDPOINT_URL="+emulator.URL)
}

func TestADeployNamesWhatAnEmulatorMayLack(t *testing.T) {
	t.Parallel()
	for _, isHollow := range []bool{true, false} {
		w := newSlowWorld(t)
		w.useEmulator(isHollow)
		w.file("shop.json", busAndLogs)
		for range 2 { // The second deploy changes nothing.
			printed := w.exits(0, slices.Concat([]string{"deploy", "shop.json"}, consent)...).stdout
			if testtool.Says(printed, words.EmulatorMayLack.With("Bus")) != isHollow || strings.Contains(printed, "caveat") != isHollow {
				t.Errorf("with a hollow Cloud Control: %t, the deploy prints:\n%s", isHollow, printed)
			}
		}
		printed := w.exits(0, "drift", "shop", "--detailed-exitcode").stdout
		if strings.Contains(printed, "1 not checked") != isHollow || strings.Contains(printed, "No drift") == isHollow {
			t.Errorf("with a hollow Cloud Control: %t, drift prints:\n%s", isHollow, printed)
		}
	}
}

func TestAResourceThatAnEmulatorCannotSeeIsNotGone(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	must(t, w.sim.BuildStack("shop", nil, busAndLogs))
	w.useEmulator(true)
	for _, args := range [][]string{{"inspect", "shop"}, {"import", "--from-cloudformation", "shop", "--dry-run"}} {
		r := w.run(args...)
		printed := r.stdout + r.stderr
		if !testtool.Says(printed, words.EmulatorCannotSee.With("*")) || strings.Contains(printed, "gone") {
			t.Errorf("%s prints:\n%s", args[0], printed)
		}
	}
}
