# Three functions behind an HTTP API, with a table and a schedule, shaped as the CDK writes them.
Resources:
  Table:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
      KeySchema: [{AttributeName: id, KeyType: HASH}]
  Api:
    Type: AWS::ApiGatewayV2::Api
    Properties: {Name: orders, ProtocolType: HTTP}
  Stage:
    Type: AWS::ApiGatewayV2::Stage
    Properties: {ApiId: !Ref Api, StageName: $default, AutoDeploy: true}

  ListRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]}
      ManagedPolicyArns: [arn:aws:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole]
  ListPolicy:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: data
      Roles: [!Ref ListRole]
      PolicyDocument: {Statement: [{Effect: Allow, Action: "dynamodb:*Item", Resource: !GetAtt Table.Arn}]}
  List:
    Type: AWS::Lambda::Function
    DependsOn: ListPolicy
    Properties:
      Role: !GetAtt ListRole.Arn
      Runtime: python3.13
      Handler: index.handler
      Code: {ZipFile: pass}
      Environment: {Variables: {TABLE: !Ref Table}}
  ListIntegration:
    Type: AWS::ApiGatewayV2::Integration
    Properties: {ApiId: !Ref Api, IntegrationType: AWS_PROXY, IntegrationUri: !GetAtt List.Arn, PayloadFormatVersion: "2.0"}
  ListRoute:
    Type: AWS::ApiGatewayV2::Route
    Properties: {ApiId: !Ref Api, RouteKey: GET /orders, Target: !Sub "integrations/${ListIntegration}"}
  ListPermission:
    Type: AWS::Lambda::Permission
    Properties: {Action: lambda:InvokeFunction, FunctionName: !GetAtt List.Arn, Principal: apigateway.amazonaws.com}

  PutRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]}
      ManagedPolicyArns: [arn:aws:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole]
  PutPolicy:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: data
      Roles: [!Ref PutRole]
      PolicyDocument: {Statement: [{Effect: Allow, Action: "dynamodb:*Item", Resource: !GetAtt Table.Arn}]}
  Put:
    Type: AWS::Lambda::Function
    DependsOn: PutPolicy
    Properties:
      Role: !GetAtt PutRole.Arn
      Runtime: python3.13
      Handler: index.handler
      Code: {ZipFile: pass}
      Environment: {Variables: {TABLE: !Ref Table}}
  PutIntegration:
    Type: AWS::ApiGatewayV2::Integration
    Properties: {ApiId: !Ref Api, IntegrationType: AWS_PROXY, IntegrationUri: !GetAtt Put.Arn, PayloadFormatVersion: "2.0"}
  PutRoute:
    Type: AWS::ApiGatewayV2::Route
    Properties: {ApiId: !Ref Api, RouteKey: PUT /orders, Target: !Sub "integrations/${PutIntegration}"}
  PutPermission:
    Type: AWS::Lambda::Permission
    Properties: {Action: lambda:InvokeFunction, FunctionName: !GetAtt Put.Arn, Principal: apigateway.amazonaws.com}

  SweepRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: sts:AssumeRole}]}
      ManagedPolicyArns: [arn:aws:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole]
  SweepPolicy:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: data
      Roles: [!Ref SweepRole]
      PolicyDocument: {Statement: [{Effect: Allow, Action: "dynamodb:*Item", Resource: !GetAtt Table.Arn}]}
  Sweep:
    Type: AWS::Lambda::Function
    DependsOn: SweepPolicy
    Properties:
      Role: !GetAtt SweepRole.Arn
      Runtime: python3.13
      Handler: index.handler
      Code: {ZipFile: pass}
      Environment: {Variables: {TABLE: !Ref Table}}
  Schedule:
    Type: AWS::Events::Rule
    Properties:
      ScheduleExpression: rate(1 hour)
      Targets: [{Id: sweep, Arn: !GetAtt Sweep.Arn}]
  SweepPermission:
    Type: AWS::Lambda::Permission
    Properties: {Action: lambda:InvokeFunction, FunctionName: !GetAtt Sweep.Arn, Principal: events.amazonaws.com, SourceArn: !GetAtt Schedule.Arn}
