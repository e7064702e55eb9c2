// Package handover takes stacks from CloudFormation, gives them to it, and forecasts what it would do with a template.
//
// For an import, start at [Handover.PlanImport] in import_set.go; import_run.go runs it. For an export, start at export.go;
// export_survey.go finds what stands in its way. review.go is the forecast.
package handover
