// Package canary has only tests: of aliases that shift their traffic through CodeDeploy, and of other work that follows a write.
// They run the real application against the simulated cloud, with the templates in testdata/canary. Package crashtest kills such deploys.
package canary
