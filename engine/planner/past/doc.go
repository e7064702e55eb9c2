// Package past reads the stored plans of the runs that a rollback or a revert takes back. Only those plans show what AWS
// had before a release, such as a value that somebody had set by hand. Start at [Read].
package past
