// Package cfnexports tests exports to CloudFormation. It contains only tests, which run the real application against the
// simulated cloud. Package crashtest kills exports.
package cfnexports
