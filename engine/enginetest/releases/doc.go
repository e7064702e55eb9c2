// Package releases checks that this version goes on where each earlier release left off. It has only tests.
//
// Each folder of testdata/releases has what one release stored: a local store, a team store, saved plans, and the simulated cloud
// that goes with them. Its folder app has the same for an app with moves, a retained table and a throwaway stack. The script
// testdata/releases/pin makes both. Never make them again to get a test to pass: users have these files.
//
// Its folder typical has the stacks of testdata/stacks/typical, and two with values that are recorded differently today, as far as the
// release had their types. The script testdata/releases/pin-typical makes that one. The first release, 64306b7, has only this folder.
//
// Its folder underway has a guarded stack, a trial, a finished export to CloudFormation and a killed one, the failed release of an app,
// and the export of that store. The folder lost-code of 9a74cc00 has functions whose records name code that never arrived. They are the
// one case in which an upgrade plans a change. The script pin makes these too.
//
// Its folder failed-release has a release that published a function's version and then failed at the alias. Its folder moved has a
// stack that was imported from CloudFormation before its store was moved.
//
// testdata/networks has networks that releases made through Cloud Control, whose types are native now. Its script pin makes them.
//
// Package store has a store and a plan of the first release, which had no team stores and no Cloud Control.
package releases
