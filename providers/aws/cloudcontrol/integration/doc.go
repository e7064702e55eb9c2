// Package integration tests package cloudcontrol against the simulated cloud. These tests import packages that import
// cloudcontrol. Beside the tests inside that package, they would make Go compile all those packages a second time.
package integration
