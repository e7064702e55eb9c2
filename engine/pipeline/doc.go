// Package pipeline generates a team's pipeline for GitHub Actions or GitLab CI: the workflows, the setup template
// with the jobs' IAM roles, and the steps that are left for people.
//
// A [Spec] describes one environment. [Spec.Workflows] fills in the files of the folder workflows, and [Setup] writes
// and reads the setup template. The package calls neither AWS nor git, and writes no file: package app/ci gathers
// the inputs, and saves the results.
package pipeline
