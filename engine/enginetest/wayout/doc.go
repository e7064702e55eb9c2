// Package wayout has only tests: of exports to CloudFormation. They run the real application against the simulated cloud.
// Package crashtest kills exports.
package wayout
