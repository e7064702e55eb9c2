// Package cause finds out why each item of a plan changes: because of an edit at some line of the template, or because
// it refers to another resource that changes. Start at [Trace].
package cause
