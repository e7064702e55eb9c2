package text

import (
	"cmp"

	"reclaim/engine/app/handover"
	"reclaim/engine/cfnexport"
	"reclaim/engine/input/cfn"
	"reclaim/engine/support/command"
	"reclaim/engine/support/lists"
	"reclaim/engine/words"
	"reclaim/ui/text/describe"
)

// exportMethods say what becomes of a resource that is not simply imported.
var exportMethods = map[cfn.Method]string{
	cfn.Swapped:     "a temporary copy grants their permissions while CloudFormation recreates them",
	cfn.Overwritten: "CloudFormation overwrites them with the same properties",
	cfn.Recreated:   "their handlers receive a second Create request",
}

// Export is the review of one stack's way to CloudFormation.
func (pg Page) Export(e *handover.Export) string {
	w := pg.open()
	stack := e.Member.ID.String()
	if e.Cancels {
		w.para(0, bold, "cancel the export of "+stack)
		w.para(0, plain, "If this export has created a stack in CloudFormation, that stack will be deleted. "+
			"No resource is deleted, and Reclaim keeps its records.")
		return w.String()
	}
	w.para(0, bold, "export "+stack+" to CloudFormation")
	if e.Resumes {
		w.linef("An earlier run started this export.")
	}
	if e.Route == nil {
		return w.String()
	}
	w.blank()
	shown := lists.Filter(e.Resources, func(r cfnexport.Resource) bool { return r.Method != cfn.Added })
	w.table(2, lists.Map(shown, func(r cfnexport.Resource) []string {
		return []string{cmp.Or(string(r.Method), "blocked"), r.Name, describe.Noun(r.Type), r.Physical}
	}))
	w.blank()
	w.para(0, plain, "CloudFormation gets the template as it was deployed, without later edits.")
	w.exportMethods(e.Route)
	w.notes(e.Notes)
	w.para(0, warn, words.CFNExportUntried.With().String()+".")
	for _, assumption := range e.Unconfirmed {
		w.labelledLines(0, 15).toned(warn, "not confirmed:", assumption)
	}
	w.obstacles(words.Count(len(e.Obstacles), "obstacle")+":", e.Obstacles, e.FlagPrefix)
	w.blank()
	if len(e.Obstacles) == 0 {
		w.para(0, plain, words.Count(len(shown), "resource")+" to export, and no obstacle. Reclaim drops its records last.")
	}
	return w.String()
}

func (w *page) exportMethods(route *cfnexport.Route) {
	f := w.labelledLines(0, 11)
	for _, method := range []cfn.Method{cfn.Swapped, cfn.Overwritten, cfn.Recreated} {
		if len(route.WithMethod(method)) > 0 {
			f.add(string(method)+":", exportMethods[method])
		}
	}
	for _, r := range lists.Filter(route.Resources, func(r cfnexport.Resource) bool { return r.Gap }) {
		f.toned(warn, "gap:", "the permissions of "+r.Name+" are missing for a moment if IAM rejects the temporary copy")
	}
}

// obstacles lists what keeps a stack from going to CloudFormation, unless there is nothing.
func (w *page) obstacles(heading string, list []cfnexport.Obstacle, flagPrefix string) {
	if len(list) == 0 {
		return
	}
	w.section(warn, heading)
	for _, o := range list {
		w.line(bold, "  "+cmp.Or(o.Name, "the stack"))
		w.para(4, plain, o.Message+".")
		if o.Flag != nil {
			w.line(plain, "    add "+command.Shell(o.Flag[0], flagPrefix+o.Flag[1]))
		}
	}
}
