package text

import (
	"fmt"
	"strings"

	"reclaim/engine/pipeline"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
)

// Pipeline lists what "reclaim init" wrote, and the two steps that remain.
func (pg Page) Pipeline(r *pipeline.Result) string {
	if len(r.UpdateSteps) > 0 {
		return pg.pipelineUpdate(r)
	}
	w := pg.open()
	w.para(0, bold, "1. The pipeline's files")
	w.pipelineChanges(r)
	w.section(bold, "2. Prepare the repository, before the roles exist")
	w.pipelineSteps(r.RepositorySteps)
	w.section(bold, "3. Have an administrator set up the account")
	w.pipelineSteps(r.AccountSteps)
	if len(r.StageSteps) > 0 {
		w.section(bold, "Or deploy one stage after the other")
		w.pipelineSteps(r.StageSteps)
	}
	w.section(plain, "Reclaim's workflows have been tested only in a simulation, and have not run on GitHub, GitLab or AWS.")
	return w.String()
}

// pipelineUpdate ends with the changes and their one command, so that a terminal leaves them in view. The first-time
// steps stay, because init cannot tell whether anybody has followed them.
func (pg Page) pipelineUpdate(r *pipeline.Result) string {
	w := pg.open()
	w.para(0, plain, "If this pipeline is already set up, skip to the last two sections.")
	w.section(bold, "First time only: prepare the repository, before the roles exist")
	w.pipelineSteps(r.RepositorySteps)
	w.section(bold, "First time only: have an administrator set up the account")
	w.pipelineSteps(r.AccountSteps)
	w.section(bold, "The pipeline's files")
	w.pipelineChanges(r)
	w.section(bold, "If the first-time steps above are done, only update the roles")
	w.pipelineSteps(r.UpdateSteps)
	return w.String()
}

func (w *page) pipelineChanges(r *pipeline.Result) {
	for _, file := range r.Files {
		w.labelledLines(2, 11).commands(string(file.Status), file.Path)
	}
	if r.Folder != "" {
		w.para(2, plain, "These paths start at the repository's root. The jobs run in "+r.Folder+".")
	}
	if len(r.Stacks) > 0 {
		w.section(plain, "Selected stacks:")
		w.para(2, plain, strings.Join(r.Stacks, ", "))
	}
	if len(r.Settings) > 0 {
		w.section(plain, "Added to reclaim.yaml:")
		w.pipelineSteps(r.Settings)
	}
	w.rolePermissions("The %s role gains, on %s:", r.Added)
	w.rolePermissions("The %s role loses, on %s:", r.Removed)
	for _, warning := range r.Warnings {
		w.blank()
		w.labelledLines(0, 9).toned(warn, "warning:", warning.String())
	}
}

// PolicyCheck lists the permissions that a pipeline's roles lack. The remedy and the warning come first, because a
// pull request's comment may have room for only a part of the list.
func (pg Page) PolicyCheck(check pipeline.Check) string {
	w := pg.open()
	if len(check.Advised) > 0 {
		w.para(0, warn, words.PolicyCheckAdvises.With(check.SetupStack).String())
		w.pipelineSteps(check.Remedy)
		w.rolePermissions("The %s role lacks, on %s:", check.Advised)
		return w.String()
	}
	if len(check.Missing) == 0 {
		w.para(0, plain, words.PolicyCheckPassed.With(check.SetupStack).String())
		w.pipelineSteps(check.Remedy)
		return w.String()
	}
	w.para(0, bad, words.PolicyCheckFailed.With(check.SetupStack).String())
	w.pipelineSteps(check.Remedy)
	if reads := pipeline.SecretReads(check.Missing); len(reads) > 0 {
		w.blank()
		w.labelledLines(0, 9).toned(warn, "warning:", words.PlannerReadsSecrets.With(strings.Join(reads, ", ")).String())
	}
	w.rolePermissions("The %s role lacks, on %s:", check.Missing)
	return w.String()
}

func (w *page) pipelineSteps(steps []pipeline.Step) {
	for _, step := range steps {
		w.labelledLines(2, 2).add("-", step.Message.String())
		w.labelledLines(6, 0).commands("", step.Lines...)
	}
}

// rolePermissions lists actions by role and resource, which are the arguments of the heading.
func (w *page) rolePermissions(heading string, permissions []pipeline.Permission) {
	headingOf := func(p pipeline.Permission) string { return fmt.Sprintf(heading, p.Role, p.Resource) }
	for _, group := range lists.GroupBy(permissions, headingOf) {
		w.blank()
		w.line(plain, headingOf(group[0]))
		w.para(2, plain, strings.Join(lists.Map(group, func(p pipeline.Permission) string { return p.Action }), ", "))
	}
}
