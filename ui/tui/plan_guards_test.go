package tui

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

func (w *world) guard(keys string) {
	w.must(os.WriteFile(filepath.Join(w.dir, "reclaim.yaml"), []byte("stacks: {shop: {"+keys+"}}"), 0o600))
}

func TestAChangeOfGuardsIsARowThatADeploySaves(t *testing.T) {
	inWorld(t, func(w *world) {
		w.deploy("shop.yaml", "Logs: {Type: AWS::Logs::LogGroup}")
		w.guard("protect: true")
		u := w.open("shop.yaml").sees("Only guards need a deploy", "GUARDS", "termination protection: off to on")
		u.press("D").sees("Deploy the guards of shop?", "Termination protection: off to on").press("Y").finish()
		w.guard("protect: false")
		w.open("shop.yaml").sees("termination protection: on to off")
	})
}

func TestARunShowsTheWatchOfItsAlarms(t *testing.T) {
	inWorld(t, func(w *world) {
		w.byHand("PutMetricAlarm", map[string]any{"AlarmName": "errors"}, nil)
		w.guard("alarms: errors, alarm-time: 10m")
		w.write("shop.yaml", "Logs: {Type: AWS::Logs::LogGroup}")
		u := w.open("shop.yaml").press("D Y").wait(time.Minute).sees("alarm-watch", "watching errors")
		w.byHand("SetAlarmState", map[string]any{"AlarmName": "errors", "StateValue": "ALARM", "StateReason": "too many"}, nil)
		u.finish().sees("The alarm errors fires").fitsEverySize()
		w.open("").press("enter").sees("CAUSE", "The alarm errors fires", "P continue…")
	})
}
