// A lending library, as an ordinary CDK app. `-c release=NAME` chooses one of the releases below.
const cdk = require('aws-cdk-lib');
const apigateway = require('aws-cdk-lib/aws-apigateway');
const dynamodb = require('aws-cdk-lib/aws-dynamodb');
const ec2 = require('aws-cdk-lib/aws-ec2');
const ecs = require('aws-cdk-lib/aws-ecs');
const elb = require('aws-cdk-lib/aws-elasticloadbalancingv2');
const events = require('aws-cdk-lib/aws-events');
const iam = require('aws-cdk-lib/aws-iam');
const lambda = require('aws-cdk-lib/aws-lambda');
const logs = require('aws-cdk-lib/aws-logs');
const rds = require('aws-cdk-lib/aws-rds');
const s3 = require('aws-cdk-lib/aws-s3');
const sfn = require('aws-cdk-lib/aws-stepfunctions');
const sns = require('aws-cdk-lib/aws-sns');
const targets = require('aws-cdk-lib/aws-events-targets');
const tasks = require('aws-cdk-lib/aws-stepfunctions-tasks');
const { Construct } = require('constructs');
const path = require('node:path');

const first = {
  image: '2.7.0',
  code: 'v1',
  layer: 'v1',
  waitlistTable: 'Waitlist',
  loansKey: 'card',
  graceDays: 3,
  encryptDatabase: false,
  openDatabase: false,
  widerPolicy: false,
  renewals: false,
};

// Each release is an edit of the first one.
const releases = {
  'first': {},
  'mixed': { widerPolicy: true, openDatabase: true, image: '2.8.0', encryptDatabase: true, waitlistTable: 'Reservations', graceDays: 7 },
  'new-image': { image: '2.8.0' },
  'new-route': { renewals: true },
  'new-layer': { layer: 'v2' },
  'new-code': { code: 'v2' },
  'new-key': { loansKey: 'barcode' },
};

const runtime = lambda.Runtime.NODEJS_22_X;
const removalPolicy = cdk.RemovalPolicy.DESTROY;
const text = (name) => ({ name, type: dynamodb.AttributeType.STRING });
const source = (...folders) => lambda.Code.fromAsset(path.join(__dirname, 'src', ...folders));

class Library extends cdk.Stack {
  constructor(app, release) {
    super(app, 'Library');
    this.release = release;
    this.addData();
    this.addSearch();
    this.addFunctions();
    this.addWorkflow();
    this.addApi();
  }

  addData() {
    this.vpc = new ec2.Vpc(this, 'Network', { maxAzs: 2, natGateways: 1, ipAddresses: ec2.IpAddresses.cidr('10.20.0.0/16') });
    const firewall = new ec2.SecurityGroup(this, 'CatalogFirewall', { vpc: this.vpc });
    firewall.addIngressRule(ec2.Peer.ipv4('10.20.0.0/16'), ec2.Port.POSTGRES, 'our network');
    if (this.release.openDatabase) {
      firewall.addIngressRule(ec2.Peer.anyIpv4(), ec2.Port.POSTGRES, 'import from the branches');
    }
    this.catalog = new rds.DatabaseInstance(this, 'Catalog', {
      engine: rds.DatabaseInstanceEngine.postgres({ version: rds.PostgresEngineVersion.VER_17 }),
      instanceType: new ec2.InstanceType('t4g.small'),
      storageEncrypted: this.release.encryptDatabase,
      vpc: this.vpc,
      securityGroups: [firewall],
      removalPolicy,
    });
    cdk.Validations.of(this.catalog).acknowledge({ id: 'CloudFormation-Validate::W9008', reason: 'a later release encrypts it' });
    const table = (id, key) =>
      new dynamodb.Table(this, id, { partitionKey: text(key), billingMode: dynamodb.BillingMode.PAY_PER_REQUEST, removalPolicy });
    this.loans = table('Loans', this.release.loansKey);
    this.waitlist = table(this.release.waitlistTable, 'isbn');
    this.covers = new s3.Bucket(this, 'Covers', { blockPublicAccess: s3.BlockPublicAccess.BLOCK_ALL, removalPolicy });
    this.notices = new sns.Topic(this, 'Notices');
  }

  addSearch() {
    const search = new Construct(this, 'Search');
    const task = new ecs.FargateTaskDefinition(search, 'Task');
    task.addContainer('web', {
      image: ecs.ContainerImage.fromRegistry(`registry.example.com/library/search:${this.release.image}`),
      environment: { CATALOG_HOST: this.catalog.dbInstanceEndpointAddress },
      logging: ecs.LogDrivers.awsLogs({ streamPrefix: 'web', logGroup: new logs.LogGroup(search, 'Logs', { removalPolicy }) }),
      portMappings: [{ containerPort: 8080 }],
    });
    this.covers.grantRead(task.taskRole);
    const cluster = new ecs.Cluster(search, 'Cluster', { vpc: this.vpc });
    const service = new ecs.FargateService(search, 'Service', {
      cluster, taskDefinition: task, desiredCount: 2, minHealthyPercent: 100, circuitBreaker: { enable: true },
    });
    const balancer = new elb.ApplicationLoadBalancer(search, 'Balancer', { vpc: this.vpc, internetFacing: true });
    balancer.addListener('Http', { port: 80 }).addTargets('Web', { port: 8080, targets: [service] });
    new cdk.CfnOutput(this, 'SearchHost', { value: balancer.loadBalancerDnsName });
  }

  addFunctions() {
    const rules = new lambda.LayerVersion(this, 'LendingRules', { code: source('rules', this.release.layer) });
    const handler = (id, code, environment) =>
      new lambda.Function(this, id, { runtime, handler: 'index.handler', code, layers: [rules], environment });

    this.lend = handler('Lend', source('lend', this.release.code), {
      CATALOG_HOST: this.catalog.dbInstanceEndpointAddress,
      LOANS: this.loans.tableName,
    });
    this.loans.grantReadWriteData(this.lend);
    this.catalog.secret.grantRead(this.lend);

    this.reserve = handler('Reserve', source('reserve'), { WAITLIST: this.waitlist.tableName });
    this.waitlist.grantReadWriteData(this.reserve);

    this.fine = handler('ChargeFine', source('fine'), { LOANS: this.loans.tableName });
    this.loans.grantReadData(this.fine);
    if (this.release.widerPolicy) {
      this.fine.addToRolePolicy(new iam.PolicyStatement({ actions: ['dynamodb:*', 'ses:SendEmail'], resources: ['*'] }));
    }
  }

  addWorkflow() {
    const remind = new tasks.SnsPublish(this, 'Remind', { topic: this.notices, message: sfn.TaskInput.fromJsonPathAt('$.card') });
    const wait = new sfn.Wait(this, 'Grace', { time: sfn.WaitTime.duration(cdk.Duration.days(this.release.graceDays)) });
    const charge = new tasks.LambdaInvoke(this, 'Charge', { lambdaFunction: this.fine, retryOnServiceExceptions: false });
    new sfn.StateMachine(this, 'Overdue', { definitionBody: sfn.DefinitionBody.fromChainable(remind.next(wait).next(charge)) });
  }

  addApi() {
    const api = new apigateway.RestApi(this, 'Api', {
      cloudWatchRole: false,
      defaultMethodOptions: { authorizationType: apigateway.AuthorizationType.IAM },
    });
    const route = (name, method, handler) =>
      api.root.resourceForPath(name).addMethod(method, new apigateway.LambdaIntegration(handler, { allowTestInvoke: false }));
    route('loans', 'GET', this.lend);
    route('loans', 'POST', this.lend);
    route('waitlist', 'GET', this.reserve);
    route('waitlist', 'POST', this.reserve);
    if (this.release.renewals) {
      route('renewals', 'POST', this.lend);
    }
  }
}

// Reports imports from Library.
class Reports extends cdk.Stack {
  constructor(app, library) {
    super(app, 'Reports');
    const weekly = new lambda.Function(this, 'Weekly', {
      runtime,
      handler: 'index.handler',
      code: lambda.Code.fromInline('exports.handler = async () => {};'),
      environment: { NOTICES: library.notices.topicArn },
    });
    library.notices.grantPublish(weekly);
    new events.Rule(this, 'Mondays', {
      schedule: events.Schedule.cron({ weekDay: 'MON', hour: '6', minute: '0' }),
      targets: [new targets.LambdaFunction(weekly)],
    });
  }
}

// build adds the stacks of a release to an app.
function build(app, name) {
  if (!releases[name]) {
    throw new Error(`no release ${name}; there are ${Object.keys(releases).join(', ')}`);
  }
  new Reports(app, new Library(app, { ...first, ...releases[name] }));
}

if (require.main === module) {
  const app = new cdk.App();
  build(app, app.node.tryGetContext('release') ?? 'first');
}

module.exports = { build, releases };
