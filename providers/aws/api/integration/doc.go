// Package integration tests package api against servers. These tests import packages that import api. Beside the
// tests inside that package, they would make Go compile all those packages a second time.
package integration
