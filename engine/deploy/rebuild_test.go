package deploy_test

import (
	"testing"

	"reclaim/engine/deploy"
	"reclaim/engine/planner"
)

// S59: only the user can allow a second Create.
func TestARebuildBlocksTheCreateOfACustomResource(t *testing.T) {
	w, text := newCustomWorld(t), customStack("Size: 1")
	w.exits(0, w.deploy(text))
	w.got("Create")
	w.elapse()
	for _, r := range w.records() {
		w.exits(0, w.forget(deploy.ForgetRequest{ID: r.ID, Gen: r.Gen, Rev: r.Rev}))
	}
	survey, err := planner.MakeSurvey(t.Context(), w.planEnv(), w.graph(text), w.stack, "")
	if must(t, err); len(survey.Missing) > 0 {
		t.Errorf("called missing: %+v", survey.Missing)
	}
	o, err := deploy.Rebuild(t.Context(), w.env(), survey)
	must(t, err)
	w.exits(0, o)
	w.exits(deploy.ExitBlocked, w.deploy(text))
	w.got()

	w.exits(0, w.forget(deploy.ForgetRequest{ID: "Thing", Tombstones: w.state().Tombstones()}))
	w.exits(0, w.deploy(text))
	w.got("Create")
}
