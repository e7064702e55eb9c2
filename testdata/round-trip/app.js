// An app that goes from CloudFormation to Reclaim as "first", and back as "edited".
const cdk = require('aws-cdk-lib');
const { aws_dynamodb: dynamodb, aws_lambda: lambda, aws_sns: sns } = cdk;

const releases = { first: {}, edited: { edited: true } };

function build(app, release) {
  const { edited = false } = releases[release];
  app.node.setContext('@aws-cdk/core:defaultCrossStackReferences', 'strong');

  // Without a region, CDKMetadata would have a condition on AWS::Region, which ministack takes for false.
  const env = { region: 'eu-west-1' };

  // ministack may replace an imported resource with a generated name when its tags change. So only this stack has tags.
  const data = new cdk.Stack(app, 'Data', { env, tags: { team: 'orders' }, terminationProtection: edited });
  const orders = new dynamodb.Table(data, 'Orders', {
    tableName: 'round-trip-orders',
    partitionKey: { name: 'id', type: dynamodb.AttributeType.STRING },
    billingMode: dynamodb.BillingMode.PAY_PER_REQUEST,
  });
  new cdk.CfnOutput(data, 'Table', { value: orders.tableName });

  const api = new cdk.Stack(app, 'Api', { env, analyticsReporting: true });
  const handler = new lambda.Function(api, 'Handler', {
    runtime: lambda.Runtime.PYTHON_3_13,
    handler: 'index.run',
    code: lambda.Code.fromInline(`def run(event, context): return ${edited ? 2 : 1}`),
    environment: { TABLE: orders.tableName },
  });
  orders.grantReadData(handler);
  new cdk.CfnOutput(api, 'Function', { value: handler.functionArn });
  if (edited) {
    new sns.Topic(api, 'Events').grantPublish(handler);
  }
}

module.exports = { build, releases };
