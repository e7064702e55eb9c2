// Package handover imports stacks from CloudFormation, exports stacks to CloudFormation, and forecasts what
// CloudFormation would do with a template.
//
// For an import, start at [Handover.PlanImport] in import_set.go; import_run.go runs it. For an export, start at
// export.go; export_survey.go finds the obstacles. forecast.go is the forecast.
package handover
