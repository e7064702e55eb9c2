# The release deployed versions 1 and 2, and planned version 3. The tests go on from there.
Parameters:
  Version: {Type: String, AllowedValues: ["1", "2", "3", "4"]}
  Password: {Type: String, NoEcho: true}
Conditions:
  From2: !Not [!Equals [!Ref Version, "1"]]
  Is4: !Equals [!Ref Version, "4"]
  From3: !Or [!Equals [!Ref Version, "3"], !Condition Is4]
  Before3: !Not [!Condition From3]
Resources:
  # Native types.
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Principal: {Service: [lambda.amazonaws.com, states.amazonaws.com]}, Action: "sts:AssumeRole"}]
      ManagedPolicyArns: ["arn:aws:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole"]
  Access:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: orders
      Roles: [!Ref Role]
      PolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Action: "dynamodb:GetItem", Resource: !GetAtt Orders.Arn}]
  Orders:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
      KeySchema: [{AttributeName: id, KeyType: HASH}]
  Code:
    Type: AWS::Lambda::Function
    Properties:
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.handler
      Code: {ZipFile: !If [Is4, "print(4)", pass]}
      MemorySize: !If [From2, 256, 128]
      Layers: [!Ref Layer]
      Environment:
        Variables: {TABLE: !Ref Orders, LOGS: !Ref Logs, PASSWORD: !Ref Password}
  Logs:
    Type: AWS::Logs::LogGroup
    Properties:
      LogGroupName: !If [From3, /shop/orders, /shop/app]
      RetentionInDays: 14
  Api:
    Type: AWS::ApiGatewayV2::Api
    Properties: {Name: shop, ProtocolType: HTTP}
  Stage:
    Type: AWS::ApiGatewayV2::Stage
    Properties: {ApiId: !Ref Api, StageName: live}
  Uploads:
    Type: AWS::S3::Bucket
    Properties:
      VersioningConfiguration: {Status: Enabled}
      Tags: [{Key: team, Value: !If [Is4, sales, shop]}]
  Alerts:
    Type: AWS::SNS::Topic
  Queue:
    Type: AWS::SQS::Queue
    Properties:
      VisibilityTimeout: !If [From3, 90, 60]
  QueueAccess:
    Type: AWS::SQS::QueuePolicy
    Properties:
      Queues: [!Ref Queue]
      PolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Principal: {Service: sns.amazonaws.com}, Action: "sqs:SendMessage", Resource: !GetAtt Queue.Arn}]
  Banner:
    Type: AWS::SSM::Parameter
    Condition: Before3
    Properties: {Type: String, Value: Opening soon}
  Address:
    Type: AWS::SSM::Parameter
    Condition: From3
    Properties: {Type: String, Value: !GetAtt Api.ApiEndpoint}

  # Types of Cloud Control.
  Backlog:
    Type: AWS::CloudWatch::Alarm
    Properties:
      Namespace: AWS/SQS
      MetricName: ApproximateNumberOfMessagesVisible
      Dimensions: [{Name: QueueName, Value: !GetAtt Queue.QueueName}]
      Statistic: Maximum
      Period: 60
      EvaluationPeriods: !If [From2, 5, 1]
      ComparisonOperator: GreaterThanThreshold
      Threshold: !If [From3, 200, 100]
      AlarmActions: [!Ref Alerts]
  Checkout: # Its ID is made of its name.
    Type: AWS::StepFunctions::StateMachine
    Properties:
      StateMachineName: checkout
      RoleArn: !GetAtt Role.Arn
      DefinitionString: !Sub '{"Comment": "version ${Version}", "StartAt": "Done", "States": {"Done": {"Type": "Succeed"}}}'
  Layer: # AWS never returns its content.
    Type: AWS::Lambda::LayerVersion
    Properties:
      Content: {S3Bucket: shop-code, S3Key: layer.zip}
  Login: # Its value is secret.
    Type: AWS::SecretsManager::Secret
    Properties:
      Description: !If [Is4, The shop's login, A login]
      SecretString: !Ref Password
  Network:
    Type: AWS::EC2::VPC
    Properties: {CidrBlock: 10.0.0.0/16}
  Group: # A read shows its own rule and the separate one.
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: web
      VpcId: !Ref Network
      SecurityGroupIngress: [{IpProtocol: tcp, FromPort: 443, ToPort: 443, CidrIp: 10.0.0.0/16}]
      Tags: [{Key: team, Value: !If [Is4, sales, shop]}]
  Rule:
    Type: AWS::EC2::SecurityGroupIngress
    Properties: {GroupId: !Ref Group, IpProtocol: tcp, FromPort: 80, ToPort: 80, CidrIp: 10.0.0.0/16}

  Seed:
    Type: Custom::Seed
    Properties:
      ServiceToken: !GetAtt Code.Arn
      Rows: !If [Is4, "20", "10"]
Outputs:
  Alerts:
    Value: !Ref Alerts
    Export: {Name: shop-alerts}
  Logs: {Value: !Ref Logs}
  Rows: {Value: !GetAtt Seed.Rows}
