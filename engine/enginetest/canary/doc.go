// Package canary tests aliases that shift their traffic through CodeDeploy, and other rollouts that follow a write. It
// contains only tests. They run the real application against the simulated cloud, with the templates in
// testdata/canary. Package crashtest kills such deploys.
package canary
