// Package leaks checks that no private value reaches a pull request's comment or a CI log (S32). It contains only tests,
// which run the real commands against the simulated cloud.
//
// These tests are not in package redact, because that package also has internal tests. Go would then compile every
// importer of redact a second time.
package leaks
