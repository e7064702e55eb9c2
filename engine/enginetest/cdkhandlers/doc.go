// Package cdkhandlers deploys small CDK apps to the simulated cloud, and runs the CDK's own handlers for their custom
// resources. Each app is created, updated, rolled back, renamed and destroyed. After each step, the test checks what the
// handlers have left in the cloud. One more app, testdata/new_app.js, checks lookups under the CDK's own validation.
//
// lookups_test.go compares Reclaim's lookups with the CDK CLI's on moto, and deploys an app that needs such lookups and
// the Serverless Application Repository.
//
// Run it with "make cdk-handlers", which installs the packages that testdata pins. The apps are in testdata/apps.js.
package cdkhandlers
