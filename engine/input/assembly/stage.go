package assembly

import (
	"path/filepath"
	"slices"
	"strings"

	"reclaim/engine/model/record"
)

// This file defines the stage of a stack. The CDK writes the template of Prod/Api to cdk.out/assembly-Prod, and that of
// Prod/EU/Api to cdk.out/assembly-Prod/assembly-Prod-EU. Both stacks are in the stage Prod, because the outermost stage
// counts. The stack Team/Api, whose parent is an ordinary construct, is written to cdk.out and has no stage.
//
// Only the template's path decides. Every run has stored that path, so the assembly and the store always agree.

// stageFolderPrefix starts the name of a stage's folder. The stage's path follows, with - in place of each /.
const stageFolderPrefix = "assembly-"

// Stage returns the name of the stack's stage, or "" if the stack is not in one.
func (s *Stack) Stage() string { return StageOf(s.Template) }

// StagePath returns the construct path of the stack's stage, or "". It differs from Stage only for a stage inside
// another construct, such as Pipeline/Prod. The stack may be nil.
func (s *Stack) StagePath() string {
	if s == nil {
		return ""
	}
	return s.Path[:min(len(s.Stage()), len(s.Path))]
}

// StageOfRuns returns the stage from which a stack was last deployed or imported. It returns "" if the stack is not in
// a stage, or not of a CDK app. runs are the stack's runs, oldest first.
func StageOfRuns(runs []record.Run) string {
	if run := PlacingRun(runs); run != nil {
		return StageOf(run.Template)
	}
	return ""
}

// PlacingRun returns the last run that says where a stack is in its CDK app, or nil if the stack is not of one.
func PlacingRun(runs []record.Run) *record.Run {
	for i, run := range slices.Backward(runs) {
		switch {
		case run.Basis.CDK.Stack != "" && run.Template != "":
			return &runs[i]
		case run.Verb == record.VerbDeploy:
			return nil
		}
	}
	return nil
}

// StageOf returns the stage of a template that a CDK app has written, or "". It reads no file.
func StageOf(template string) string {
	_, stage := splitAtStage(template)
	return stage
}

// Root returns the folder of the assembly that a template was written to, even if its stage is gone.
func Root(template string) string {
	root, _ := splitAtStage(template)
	return root
}

func splitAtStage(template string) (root, stage string) {
	root = filepath.Dir(template)
	for {
		name, isStage := strings.CutPrefix(filepath.Base(root), stageFolderPrefix)
		if !isStage {
			return root, stage
		}
		stage = name
		root = filepath.Dir(root)
	}
}
