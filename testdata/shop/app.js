// A shop of three stacks that refer to each other. Each release makes one edit to the first.
const cdk = require('aws-cdk-lib');
const { aws_dynamodb: dynamodb, aws_sns: sns, aws_sqs: sqs, aws_ssm: ssm } = cdk;

const releases = {
  first: {},
  'dropped-reference': { noEvents: true },
  'renamed-table': { table: 'Purchases' },
  'replaced-queue': { queueName: 'shop-work' },
};

function build(app, release) {
  const { noEvents, table = 'Orders', queueName = 'shop-jobs' } = releases[release];
  app.node.setContext('@aws-cdk/core:defaultCrossStackReferences', 'strong');

  const data = new cdk.Stack(app, 'Data');
  const orders = new dynamodb.Table(data, table, {
    partitionKey: { name: 'id', type: dynamodb.AttributeType.STRING },
    billingMode: dynamodb.BillingMode.PAY_PER_REQUEST,
  });
  const jobs = new sqs.Queue(data, 'Jobs', { queueName });

  const api = new cdk.Stack(app, 'Api');
  const setting = (stack, name, stringValue) => new ssm.StringParameter(stack, name, { stringValue });
  setting(api, 'ApiTable', orders.tableName);
  setting(api, 'ApiQueue', jobs.queueUrl);
  setting(api, 'ApiEvents', noEvents ? 'none' : new sns.Topic(data, 'Events').topicArn);

  const worker = new cdk.Stack(app, 'Worker');
  setting(worker, 'WorkerTable', orders.tableArn);
  setting(worker, 'WorkerQueue', cdk.Stack.consumeReference(jobs.node.defaultChild.attrArn, cdk.ReferenceStrength.WEAK));
}

module.exports = { build, releases };
