# What the SAM transform makes of a function with AutoPublishAlias and a DeploymentPreference that has an alarm and two hooks.
# Tests make the next release by replacing "release1" everywhere, since SAM gives each version a logical ID of its own.
Resources:
  Shop:
    Type: AWS::Lambda::Function
    Properties:
      Code: {ZipFile: "exports.handler = async () => 'release1'"}
      Handler: index.handler
      Role: !GetAtt ShopRole.Arn
      Runtime: nodejs22.x
      Tags: [{Key: "lambda:createdBy", Value: SAM}]
  ShopRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Action: ["sts:AssumeRole"], Effect: Allow, Principal: {Service: [lambda.amazonaws.com]}}]
      ManagedPolicyArns: ["arn:aws:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole"]
      Tags: [{Key: "lambda:createdBy", Value: SAM}]
  ShopVersionrelease1:
    Type: AWS::Lambda::Version
    DeletionPolicy: Retain
    Properties:
      FunctionName: !Ref Shop
  ShopAliaslive:
    Type: AWS::Lambda::Alias
    UpdatePolicy:
      CodeDeployLambdaAliasUpdate:
        ApplicationName: !Ref ServerlessDeploymentApplication
        DeploymentGroupName: !Ref ShopDeploymentGroup
        BeforeAllowTrafficHook: !Ref PreTraffic
        AfterAllowTrafficHook: !Ref PostTraffic
    Properties:
      Name: live
      FunctionName: !Ref Shop
      FunctionVersion: !GetAtt ShopVersionrelease1.Version
  PreTraffic:
    Type: AWS::Lambda::Function
    Properties:
      Code: {ZipFile: "exports.handler = async () => 'before'"}
      Environment: {Variables: {NEW_VERSION: !Ref ShopVersionrelease1}}
      FunctionName: CodeDeployHook_before
      Handler: index.handler
      Role: !GetAtt ShopRole.Arn
      Runtime: nodejs22.x
  PostTraffic:
    Type: AWS::Lambda::Function
    Properties:
      Code: {ZipFile: "exports.handler = async () => 'after'"}
      FunctionName: CodeDeployHook_after
      Handler: index.handler
      Role: !GetAtt ShopRole.Arn
      Runtime: nodejs22.x
  Errors:
    Type: AWS::CloudWatch::Alarm
    Properties:
      ComparisonOperator: GreaterThanThreshold
      Dimensions: [{Name: Resource, Value: !Sub "${Shop}:live"}, {Name: FunctionName, Value: !Ref Shop}]
      EvaluationPeriods: 2
      MetricName: Errors
      Namespace: AWS/Lambda
      Period: 60
      Statistic: Sum
      Threshold: 0
  ServerlessDeploymentApplication:
    Type: AWS::CodeDeploy::Application
    Properties:
      ComputePlatform: Lambda
  CodeDeployServiceRole:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Action: ["sts:AssumeRole"], Effect: Allow, Principal: {Service: [codedeploy.amazonaws.com]}}]
      ManagedPolicyArns: ["arn:aws:iam::aws:policy/service-role/AWSCodeDeployRoleForLambda"]
  ShopDeploymentGroup:
    Type: AWS::CodeDeploy::DeploymentGroup
    Properties:
      AlarmConfiguration: {Enabled: true, Alarms: [{Name: !Ref Errors}]}
      ApplicationName: !Ref ServerlessDeploymentApplication
      AutoRollbackConfiguration:
        Enabled: true
        Events: [DEPLOYMENT_FAILURE, DEPLOYMENT_STOP_ON_ALARM, DEPLOYMENT_STOP_ON_REQUEST]
      DeploymentConfigName: !Sub ["CodeDeployDefault.Lambda${ConfigName}", {ConfigName: Canary10Percent5Minutes}]
      DeploymentStyle: {DeploymentType: BLUE_GREEN, DeploymentOption: WITH_TRAFFIC_CONTROL}
      ServiceRoleArn: !GetAtt CodeDeployServiceRole.Arn
