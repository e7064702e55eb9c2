# A resource of each type in describe.Switches, with every switch on. The test deploys one resource at a time, together
# with the resources that it refers to. Harmless has edits that switch nothing off.
Role:
  Type: AWS::IAM::Role
  Properties:
    AssumeRolePolicyDocument:
      Statement:
        - Effect: Allow
          Action: sts:AssumeRole
          Principal:
            Service: [appsync.amazonaws.com, eks.amazonaws.com, firehose.amazonaws.com, lambda.amazonaws.com,
              pipes.amazonaws.com, s3.amazonaws.com, scheduler.amazonaws.com, states.amazonaws.com]
Topic: {Type: AWS::SNS::Topic}
News:
  Type: AWS::SNS::Topic
  Properties: {Subscription: [{Protocol: email, Endpoint: a@shop.example}, {Protocol: email, Endpoint: b@shop.example}]}
  Harmless: {DisplayName: edited}
Logs: {Type: AWS::Logs::LogGroup}
Queue:
  Type: AWS::SQS::Queue
  Properties:
    RedrivePolicy: {deadLetterTargetArn: &failed {Fn::GetAtt: Failed.Arn}, maxReceiveCount: 3}
  Harmless: {DelaySeconds: 5, VisibilityTimeout: 90, ReceiveMessageWaitTimeSeconds: 10, MaximumMessageSize: 2048}
Failed: {Type: AWS::SQS::Queue}
Rule:
  Type: AWS::Events::Rule
  Properties:
    ScheduleExpression: rate(1 hour)
    Targets: [{Id: jobs, Arn: &queue {Fn::GetAtt: Queue.Arn}, DeadLetterConfig: {Arn: *failed}}, {Id: news, Arn: {Ref: Topic}}]
  Harmless: {Description: edited, ScheduleExpression: rate(2 hours)}
Schedule:
  Type: AWS::Scheduler::Schedule
  Properties:
    ScheduleExpression: rate(1 hour)
    FlexibleTimeWindow: {Mode: "OFF"}
    Target: {Arn: *queue, RoleArn: &role {Fn::GetAtt: Role.Arn}, DeadLetterConfig: {Arn: *failed}}
  Harmless: {Description: edited, ScheduleExpression: rate(2 hours)}
Pipe:
  Type: AWS::Pipes::Pipe
  Properties: {RoleArn: *role, Source: *failed, Target: *queue, DesiredState: RUNNING}
  Harmless: {Description: edited}
Sensors:
  Type: AWS::IoT::TopicRule
  Properties:
    TopicRulePayload:
      Sql: SELECT * FROM 'sensors'
      Actions: [&publish {Sns: {RoleArn: *role, TargetArn: {Ref: Topic}}}, {Lambda: {FunctionArn: &worker {Fn::GetAtt: Worker.Arn}}}]
      ErrorAction: *publish
  Harmless: &tags {Tags: [{Key: team, Value: shop}]}
Worker:
  Type: AWS::Lambda::Function
  Properties:
    Role: *role
    Runtime: python3.13
    Handler: index.run
    Code: {ZipFile: pass}
    DeadLetterConfig: {TargetArn: *failed}
    VpcConfig: {SubnetIds: [{Ref: ZoneA}], SecurityGroupIds: [{Fn::GetAtt: Vpc.DefaultSecurityGroup}]}
  Harmless: {Description: edited, MemorySize: 512, Timeout: 20, Handler: index.main, Environment: {Variables: {MODE: fast}}}
Orders:
  Type: AWS::DynamoDB::Table
  Properties:
    BillingMode: PAY_PER_REQUEST
    AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
    KeySchema: [{AttributeName: id, KeyType: HASH}]
    StreamSpecification: {StreamViewType: NEW_IMAGE}
    TimeToLiveSpecification: {AttributeName: until, Enabled: true}
  Harmless: *tags
Carts:
  Type: AWS::DynamoDB::GlobalTable
  Properties:
    BillingMode: PAY_PER_REQUEST
    AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
    KeySchema: [{AttributeName: id, KeyType: HASH}]
    Replicas: [{Region: eu-west-1}]
    StreamSpecification: {StreamViewType: NEW_IMAGE}
Poller:
  Type: AWS::Lambda::EventSourceMapping
  Properties:
    FunctionName: {Ref: Worker}
    EventSourceArn: {Fn::GetAtt: Orders.StreamArn}
    StartingPosition: LATEST
    FunctionResponseTypes: [ReportBatchItemFailures]
    DestinationConfig: {OnFailure: {Destination: *failed}}
  Harmless: {BatchSize: 7, ParallelizationFactor: 2}
Retries:
  Type: AWS::Lambda::EventInvokeConfig
  Properties: {FunctionName: {Ref: Worker}, Qualifier: $LATEST, DestinationConfig: {OnSuccess: {Destination: *queue}}}
  Harmless: {MaximumRetryAttempts: 1}
Url:
  Type: AWS::Lambda::Url
  Properties: {TargetFunctionArn: {Fn::GetAtt: Worker.Arn}, AuthType: AWS_IAM, Cors: {AllowOrigins: ["https://a.example"]}}
  Harmless: {InvokeMode: RESPONSE_STREAM}
Cluster: {Type: AWS::ECS::Cluster}
Task: {Type: AWS::ECS::TaskDefinition, Properties: {ContainerDefinitions: [{Name: web, Image: nginx, Memory: 128}]}}
Service:
  Type: AWS::ECS::Service
  Properties:
    Cluster: {Ref: Cluster}
    TaskDefinition: {Ref: Task}
    DesiredCount: 2
    DeploymentConfiguration: {DeploymentCircuitBreaker: {Enable: true, Rollback: true}}
    LoadBalancers:
      - {ContainerName: web, ContainerPort: 80, TargetGroupArn: &blue "arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/blue/1"}
      - {ContainerName: web, ContainerPort: 80, TargetGroupArn: &green "arn:aws:elasticloadbalancing:eu-west-1:123456789012:targetgroup/green/1"}
  Harmless: *tags
Vpc: {Type: AWS::EC2::VPC, Properties: {CidrBlock: 10.0.0.0/16}}
ZoneA: {Type: AWS::EC2::Subnet, Properties: {VpcId: {Ref: Vpc}, CidrBlock: 10.0.0.0/24, AvailabilityZone: eu-west-1a}}
ZoneB: {Type: AWS::EC2::Subnet, Properties: {VpcId: {Ref: Vpc}, CidrBlock: 10.0.1.0/24, AvailabilityZone: eu-west-1b}}
Launch:
  Type: AWS::EC2::LaunchTemplate
  Properties:
    LaunchTemplateData: {ImageId: ami-12345678, InstanceType: t3.micro}
  Harmless: {VersionDescription: edited}
Fleet:
  Type: AWS::AutoScaling::AutoScalingGroup
  Properties:
    MinSize: "0"
    MaxSize: "2"
    VPCZoneIdentifier: &subnets [{Ref: ZoneA}, {Ref: ZoneB}]
    LaunchTemplate: {LaunchTemplateId: {Ref: Launch}, Version: "1"}
    TargetGroupARNs: [*blue, *green]
    NotificationConfigurations: [{TopicARN: {Ref: Topic}}, {TopicARN: {Ref: News}}]
  Harmless: {Cooldown: "60", HealthCheckGracePeriod: 45}
Scaling:
  Type: AWS::ApplicationAutoScaling::ScalableTarget
  Properties:
    ServiceNamespace: ecs
    ScalableDimension: ecs:service:DesiredCount
    ResourceId: {Fn::Join: [/, [service, {Ref: Cluster}, {Fn::GetAtt: Service.Name}]]}
    MinCapacity: 0
    MaxCapacity: 4
    SuspendedState: {DynamicScalingOutSuspended: false}
Batch:
  Type: AWS::Batch::JobQueue
  Properties: {Priority: 1, ComputeEnvironmentOrder: [{Order: 1, ComputeEnvironment: spot}]}
  Harmless: {Priority: 2}
Site:
  Type: AWS::CloudFront::Distribution
  Properties:
    DistributionConfig:
      Enabled: true
      Origins: [{Id: web, DomainName: a.example, CustomOriginConfig: {OriginProtocolPolicy: https-only}}]
      DefaultCacheBehavior: &behavior {TargetOriginId: web, ViewerProtocolPolicy: https-only, ForwardedValues: {QueryString: false},
        TrustedKeyGroups: [members],
        FunctionAssociations: [{EventType: viewer-request, FunctionARN: in}, {EventType: viewer-response, FunctionARN: out}],
        LambdaFunctionAssociations: [{EventType: origin-request, LambdaFunctionARN: in}, {EventType: origin-response, LambdaFunctionARN: out}]}
      CacheBehaviors: [{<<: *behavior, PathPattern: /api/*}, {<<: *behavior, PathPattern: /files/*}]
  Harmless: *tags
Http:
  Type: AWS::ApiGatewayV2::Api
  Properties: {Name: shop, ProtocolType: HTTP, CorsConfiguration: {AllowOrigins: ["https://a.example", "https://b.example"]}}
  Harmless: {Description: edited}
HttpStage:
  Type: AWS::ApiGatewayV2::Stage
  Properties:
    ApiId: {Ref: Http}
    StageName: live
    DefaultRouteSettings: {ThrottlingRateLimit: 10, ThrottlingBurstLimit: 20}
    AccessLogSettings: &accessLogs {DestinationArn: {Fn::GetAtt: Logs.Arn}, Format: $context.requestId}
  Harmless: {Description: edited}
Rest:
  Type: AWS::ApiGateway::RestApi
  Properties:
    Name: shop
    Body: {openapi: 3.0.1, info: {title: shop}, paths: {/: {get: {x-amazon-apigateway-integration: {type: mock}}}}}
Snapshot: {Type: AWS::ApiGateway::Deployment, Properties: {RestApiId: {Ref: Rest}}}
RestStage:
  Type: AWS::ApiGateway::Stage
  Properties:
    RestApiId: {Ref: Rest}
    DeploymentId: {Ref: Snapshot}
    StageName: live
    AccessLogSetting: *accessLogs
    MethodSettings: [{ResourcePath: /*, HttpMethod: "*", LoggingLevel: INFO, ThrottlingRateLimit: 10, ThrottlingBurstLimit: 20}]
  Harmless: {Description: edited, TracingEnabled: true}
Key: {Type: AWS::KMS::Key, Properties: {Enabled: true}, Harmless: {Description: edited}}
Mail: {Type: AWS::SES::ConfigurationSet, Properties: {SendingOptions: {SendingEnabled: true}}}
Uploads:
  Type: AWS::Lambda::Permission
  Properties: {FunctionName: {Ref: Worker}, Action: lambda:InvokeFunction, Principal: s3.amazonaws.com}
Files:
  Type: AWS::S3::Bucket
  Properties:
    VersioningConfiguration: {Status: Enabled}
    NotificationConfiguration:
      EventBridgeConfiguration: {EventBridgeEnabled: true}
      LambdaConfigurations: [{Event: "s3:ObjectCreated:*", Function: *worker}, {Event: "s3:ObjectRemoved:*", Function: *worker}]
    ReplicationConfiguration: {Role: *role, Rules: [{Status: Enabled, Destination: {Bucket: "arn:aws:s3:::copy"}}]}
    CorsConfiguration: {CorsRules: [{AllowedMethods: [GET], AllowedOrigins: ["https://a.example"],
      Id: {Ref: Uploads}}]} # The reference brings the function's permission along.
  Harmless: *tags
Errors:
  Type: AWS::CloudWatch::Alarm
  Properties: {Namespace: shop, MetricName: Errors, Statistic: Sum, Period: 60, EvaluationPeriods: 1, Threshold: 1,
    ComparisonOperator: GreaterThanThreshold, AlarmActions: [{Ref: Topic}, {Ref: News}]}
  Harmless: {AlarmDescription: edited, Threshold: 5, Period: 300, EvaluationPeriods: 2, Statistic: Maximum}
Outage:
  Type: AWS::CloudWatch::CompositeAlarm
  Properties: {AlarmName: outage, AlarmRule: "FALSE", AlarmActions: [{Ref: Topic}, {Ref: News}]}
  Harmless: {AlarmDescription: edited}
Threats: {Type: AWS::GuardDuty::Detector, Properties: {Enable: true, Features: [{Name: S3_DATA_EVENTS, Status: ENABLED}]}, Harmless: *tags}
Balancer:
  Type: AWS::ElasticLoadBalancingV2::LoadBalancer
  Properties:
    Scheme: internal
    Subnets: *subnets
  Harmless: *tags
Staff:
  Type: AWS::Cognito::UserPool
  Properties: {AdminCreateUserConfig: {AllowAdminCreateUserOnly: true}, LambdaConfig: {PreSignUp: *worker}}
  Harmless: {EmailVerificationSubject: Welcome}
Listener:
  Type: AWS::ElasticLoadBalancingV2::Listener
  Properties:
    LoadBalancerArn: {Ref: Balancer}
    Port: 443
    Protocol: HTTPS
    Certificates: [{CertificateArn: "arn:aws:acm:eu-west-1:123456789012:certificate/shop"}]
    DefaultActions: &signedIn
      - Type: authenticate-cognito
        Order: 1
        AuthenticateCognitoConfig: {UserPoolArn: {Fn::GetAtt: Staff.Arn}, UserPoolClientId: web, UserPoolDomain: staff}
      - {Type: fixed-response, Order: 2, FixedResponseConfig: {StatusCode: "200"}}
  Harmless: {Port: 8443}
AdminPages:
  Type: AWS::ElasticLoadBalancingV2::ListenerRule
  Properties:
    ListenerArn: {Ref: Listener}
    Priority: 1
    Conditions: [{Field: path-pattern, Values: [/admin/*]}]
    Actions: *signedIn
  Harmless: {Priority: 2}
Database:
  Type: AWS::RDS::DBInstance
  Properties: {Engine: postgres, DBInstanceClass: db.t4g.small, AllocatedStorage: "20", MasterUsername: app,
    ManageMasterUserPassword: true, MultiAZ: true}
  Harmless: {CopyTagsToSnapshot: true}
Cache:
  Type: AWS::ElastiCache::ReplicationGroup
  Properties: {ReplicationGroupDescription: carts, Engine: redis, CacheNodeType: cache.t4g.small, NumCacheClusters: 2,
    AutomaticFailoverEnabled: true, MultiAZEnabled: true}
  Harmless: *tags
Images:
  Type: AWS::ECR::Repository
  Properties: {ImageTagMutability: IMMUTABLE, ImageScanningConfiguration: {ScanOnPush: true}}
  Harmless: *tags
Graph:
  Type: AWS::AppSync::GraphQLApi
  Properties: {Name: shop, AuthenticationType: AWS_IAM, LogConfig: {FieldLogLevel: ALL, CloudWatchLogsRoleArn: *role}}
  Harmless: {XrayEnabled: true}
ApiKey: {Type: AWS::ApiGateway::ApiKey, Properties: {Enabled: true}, Harmless: {Description: edited}}
User: {Type: AWS::IAM::User}
AccessKey: {Type: AWS::IAM::AccessKey, Properties: {UserName: {Ref: User}, Status: Active}}
Chat:
  Type: AWS::Chatbot::SlackChannelConfiguration
  Properties: {ConfigurationName: shop, IamRoleArn: *role, SlackChannelId: C1, SlackWorkspaceId: T1, SnsTopicArns: [{Ref: Topic}, {Ref: News}]}
Inbox: {Type: AWS::SES::ReceiptRuleSet}
Incoming:
  Type: AWS::SES::ReceiptRule
  Properties:
    RuleSetName: {Ref: Inbox}
    Rule:
      Enabled: true
      Actions: [{LambdaAction: {FunctionArn: *worker}}, {S3Action: {BucketName: mail}}, {SNSAction: {TopicArn: {Ref: Topic}}}]
Bounces:
  Type: AWS::SES::ConfigurationSetEventDestination
  Properties:
    ConfigurationSetName: {Ref: Mail}
    EventDestination: {Enabled: true, MatchingEventTypes: [bounce], SnsDestination: {TopicARN: {Ref: Topic}}}
Vault:
  Type: AWS::Backup::BackupVault
  Properties: {BackupVaultName: shop, Notifications: {SNSTopicArn: {Ref: Topic}, BackupVaultEvents: [BACKUP_JOB_FAILED]}}
Backups:
  Type: AWS::Backup::BackupPlan
  Properties:
    BackupPlan: {BackupPlanName: shop, BackupPlanRule: [{RuleName: daily, TargetBackupVault: shop}, {RuleName: weekly, TargetBackupVault: shop}]}
Costs:
  Type: AWS::CE::AnomalySubscription
  Properties: {SubscriptionName: shop, Frequency: DAILY, MonitorArnList: ["arn:aws:ce::123456789012:anomalymonitor/all"],
    Subscribers: [{Type: EMAIL, Address: a@shop.example}, {Type: EMAIL, Address: b@shop.example}]}
Builds:
  Type: AWS::CodeStarNotifications::NotificationRule
  Properties: {Name: shop, DetailType: BASIC, EventTypeIds: [codebuild-project-build-state-failed],
    Resource: "arn:aws:codebuild:eu-west-1:123456789012:project/shop",
    Targets: [{TargetType: SNS, TargetAddress: {Ref: Topic}}, {TargetType: SNS, TargetAddress: {Ref: News}}]}
Sources:
  Type: AWS::CodeCommit::Repository
  Properties:
    RepositoryName: shop
    Triggers: [{Name: a, Events: [all], DestinationArn: {Ref: Topic}}, {Name: b, Events: [all], DestinationArn: {Ref: News}}]
Application: {Type: AWS::CodeDeploy::Application}
Rollout:
  Type: AWS::CodeDeploy::DeploymentGroup
  Properties:
    ApplicationName: {Ref: Application}
    ServiceRoleArn: *role
    AutoRollbackConfiguration: {Enabled: true, Events: [DEPLOYMENT_FAILURE]}
    AlarmConfiguration: {Enabled: true, Alarms: [{Name: errors}, {Name: latency}]}
    TriggerConfigurations: [{TriggerName: a, TriggerTargetArn: {Ref: Topic}}, {TriggerName: b, TriggerTargetArn: {Ref: News}}]
Servers:
  Type: AWS::ElasticLoadBalancingV2::TargetGroup
  Properties: {VpcId: {Ref: Vpc}, Port: 80, Protocol: HTTP, TargetType: ip, Targets: [{Id: 10.0.0.5}, {Id: 10.0.0.6}]}
Search: {Type: AWS::OpenSearchService::Domain, Properties: {ClusterConfig: {InstanceCount: 2, ZoneAwarenessEnabled: true}}}
Release:
  Type: AWS::CodePipeline::Pipeline
  Properties:
    RoleArn: *role
    Stages: [{Name: Source, Actions: [{Name: code, ActionTypeId: {Category: Source, Owner: AWS, Provider: S3, Version: "1"}}]}]
    Triggers:
      - {ProviderType: CodeStarSourceConnection, GitConfiguration: {SourceActionName: code}}
      - {ProviderType: CodeStarSourceConnection, GitConfiguration: {SourceActionName: docs}}
