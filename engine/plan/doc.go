// Package plan defines the saved plan: what a run will do to each resource, which approvals the run needs, and how the
// plan is stored.
//
// Package decide fills in each [Item], package planner assembles the [Plan], and package deploy runs it. This package
// must never call AWS. It must also never change how an existing field is encoded: the [Fingerprint] hashes the JSON,
// and a plan saved by an earlier Reclaim version has to keep its fingerprint.
//
// Start with [Plan] and [Item]. [Approval] lists the approvals and their flags. [Plan.Waiting] finds approved items that
// must wait for a blocked or unapproved item. [SameInputs] checks that a later read still matches what was approved.
package plan
