// An app with the feature flags that "cdk init" sets. The dummy value of its lookup fails the CDK's own validation.
const cdk = require('aws-cdk-lib');

const app = new cdk.App({ context: require('aws-cdk-lib/recommended-feature-flags.json') });
const stack = new cdk.Stack(app, 'Shop', { env: { account: '123456789012', region: 'eu-west-1' } });
const bucketName = app.node.tryGetContext('bucket') ?? cdk.aws_ssm.StringParameter.valueFromLookup(stack, '/shop/bucket');
new cdk.aws_s3.CfnBucket(stack, 'Files', { bucketName });
