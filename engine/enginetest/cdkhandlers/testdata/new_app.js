// An app with the feature flags that "cdk init" sets. The dummy value of its lookup fails the CDK's own validation.
const cdk = require('aws-cdk-lib');

const app = new cdk.App({ context: require('aws-cdk-lib/recommended-feature-flags.json') });
const stack = new cdk.Stack(app, 'Shop', { env: { account: '123456789012', region: 'eu-west-1' } });
const range = app.node.tryGetContext('range') ?? cdk.aws_ssm.StringParameter.valueFromLookup(stack, '/shop/range');
new cdk.aws_ec2.CfnVPC(stack, 'Network', { cidrBlock: range });
