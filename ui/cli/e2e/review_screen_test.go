package e2e

import (
	"testing"

	"reclaim/providers/awssim"
)

func TestTheScreenOfAForecastExitsAsAPipeWould(t *testing.T) {
	t.Parallel()
	w := newSlowWorld(t)
	const deployed = `{"Resources": {"Logs": {"Type": "AWS::Logs::LogGroup", "Properties": {"LogGroupName": "shop"}}}}`
	must(t, w.sim.Do(awssim.Action{Op: "CreateStack", Params: map[string]any{"StackName": "shop", "TemplateBody": deployed}}))
	w.file("shop.yaml", "Resources: {Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: shop, RetentionInDays: 8}}}")
	s := w.terminal(80, 24)
	for flags, exit := range map[string]int{"": 4, " --allow Logs": 0} {
		s.command("reclaim review shop.yaml" + flags)
		s.shows("WOULD FAIL 1")
		s.press("q")
		s.restored(exit)
	}
}
