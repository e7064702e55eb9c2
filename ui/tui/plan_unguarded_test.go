package tui

import "testing"

// S78
func TestGoingUnguardedNeedsATypedName(t *testing.T) {
	inWorld(t, func(w *world) {
		w.write("shop.yaml", "Boot: {Type: AWS::Logs::LogGroup, CreationPolicy: {ResourceSignal: {}}, Properties: {LogGroupName: /boot}}")
		u := w.open("shop.yaml").sees("GOES UNGUARDED", "0 of 1 ticked")
		u.press("space").sees("asks for signals").enters("/boot").sees("1 of 1 ticked").sent()
		u.press("D Y").finish().sent("CreateLogGroup")
	})
}
