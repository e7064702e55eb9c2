// Usage: node apps.js FOLDER
// Synthesizes every variant of every app into FOLDER/APP/CONSTRUCT-RELEASE. Loading the CDK is slow, so one process does all.
const path = require('node:path');
const cdk = require('aws-cdk-lib');
const { Construct } = require('constructs');

process.env.CDK_VALIDATION = 'false'; // Validating the templates is slow, and is not what these tests check.

const account = '123456789012';
const removalPolicy = cdk.RemovalPolicy.DESTROY;

// Reclaim does the work of some handlers itself, and recognizes them by their logical IDs. Another ID makes it invoke them.
function withInvokedHandler(build) {
  return (scope, release) => {
    build(scope, release);
    const resources = cdk.Stack.of(scope).node.findAll();
    resources.find((r) => r.cfnResourceType === 'AWS::Lambda::Function').overrideLogicalId('Handler');
  };
}

function notifications(scope, release) {
  const bucket = new cdk.aws_s3.Bucket(scope, 'Files', { bucketName: 'files', removalPolicy });
  const queue = new cdk.aws_sqs.Queue(cdk.Stack.of(scope), 'Events');
  bucket.addObjectCreatedNotification(new cdk.aws_s3_notifications.SqsDestination(queue), { prefix: `release-${release}` });
}

function autoDelete(scope, release) {
  const bucket = new cdk.aws_s3.Bucket(scope, 'Files', { bucketName: 'files', removalPolicy, autoDeleteObjects: true });
  cdk.Tags.of(bucket).add('Release', `release-${release}`);
}

function logRetention(scope, release) {
  new cdk.aws_logs.LogRetention(scope, 'Logs', { logGroupName: '/shop', retention: 14 / release, removalPolicy });
}

function sdkCalls(scope, release) {
  const { AwsCustomResource, AwsCustomResourcePolicy, PhysicalResourceId } = cdk.custom_resources;
  const common = { installLatestAwsSdk: false, policy: AwsCustomResourcePolicy.fromSdkCalls({ resources: ['*'] }) };
  const call = (action, parameters) => ({ service: 'SSM', action, parameters: { Name: '/shop/mode', ...parameters } });
  const setting = new AwsCustomResource(scope, 'Setting', {
    ...common,
    onUpdate: {
      ...call('putParameter', { Value: `release-${release}`, Type: 'String', Overwrite: true }),
      physicalResourceId: PhysicalResourceId.of('mode'),
    },
    onDelete: call('deleteParameter'),
  });
  const lookup = new AwsCustomResource(scope, 'Lookup', {
    ...common,
    resourceType: 'Custom::Lookup',
    onUpdate: { ...call('getParameter'), physicalResourceId: PhysicalResourceId.of(`read-${release}`) },
  });
  lookup.node.addDependency(setting);
}

function edgeFunction(scope, release) {
  const edge = new cdk.aws_cloudfront.experimental.EdgeFunction(scope, 'Edge', {
    stackId: 'Global',
    runtime: cdk.aws_lambda.Runtime.NODEJS_22_X,
    handler: 'index.handler',
    code: cdk.aws_lambda.Code.fromInline(`// release ${release}`),
    currentVersionOptions: { description: `release-${release}` },
  });
  new cdk.aws_cloudfront.Distribution(scope, 'Site', {
    defaultBehavior: {
      origin: new cdk.aws_cloudfront_origins.HttpOrigin('example.com'),
      edgeLambdas: [{ eventType: 'viewer-request', functionVersion: edge.currentVersion }],
    },
  });
}

function crossRegion(scope, release) {
  const env = { account, region: 'us-east-1' };
  const producer = new Construct(new cdk.Stack(scope.node.root, 'Global', { env, crossRegionReferences: true }), scope.node.id);
  const topics = [1, 2].map((n) => new cdk.aws_sns.Topic(producer, `Topic${n}`, { topicName: `release-${n}` }));
  new cdk.aws_ssm.StringParameter(scope, 'Topic', { parameterName: '/shop/mode', stringValue: topics[release - 1].topicArn });
}

const apps = {
  notifications,
  autoDelete,
  autoDeleteInvoked: withInvokedHandler(autoDelete),
  logRetention,
  logRetentionInvoked: withInvokedHandler(logRetention),
  sdkCalls,
  edgeFunction,
  crossRegion,
};

for (const [name, build] of Object.entries(apps)) {
  for (const [construct, release] of [['Jobs', 1], ['Jobs', 2], ['Orders', 1], ['Sales', 2]]) {
    const app = new cdk.App({
      outdir: path.join(process.argv[2], name, `${construct}-${release}`),
      context: { 'aws:cdk:enable-path-metadata': true, 'aws:cdk:enable-asset-metadata': true },
    });
    const stack = new cdk.Stack(app, 'Shop', { env: { account, region: 'eu-west-1' }, crossRegionReferences: true });
    const scope = new Construct(stack, construct);
    new cdk.aws_sqs.Queue(scope, 'Queue'); // Shows that the construct was renamed, even if all else is a custom resource.
    build(scope, release);
    app.synth();
  }
}
