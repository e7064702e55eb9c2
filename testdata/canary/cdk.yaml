# What the CDK makes of a function, an alias of its currentVersion, and a LambdaDeploymentGroup with a linear configuration.
# Tests make the next release by replacing "release1" everywhere, since the CDK gives each version a logical ID of its own.
Resources:
  ShopServiceRole5B1C0E7A:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Action: "sts:AssumeRole", Effect: Allow, Principal: {Service: lambda.amazonaws.com}}]
        Version: "2012-10-17"
      ManagedPolicyArns:
        - Fn::Join: ["", ["arn:", {Ref: "AWS::Partition"}, ":iam::aws:policy/service-role/AWSLambdaBasicExecutionRole"]]
    Metadata: {"aws:cdk:path": App/Shop/ServiceRole/Resource}
  Shop9D41F2C8:
    Type: AWS::Lambda::Function
    Properties:
      Code: {ZipFile: "exports.handler = async () => 'release1'"}
      Handler: index.handler
      Role: {"Fn::GetAtt": [ShopServiceRole5B1C0E7A, Arn]}
      Runtime: nodejs22.x
    DependsOn: [ShopServiceRole5B1C0E7A]
    Metadata: {"aws:cdk:path": App/Shop/Resource}
  ShopCurrentVersion3E70A6D4release1:
    Type: AWS::Lambda::Version
    Properties:
      FunctionName: {Ref: Shop9D41F2C8}
    Metadata: {"aws:cdk:path": App/Shop/CurrentVersion/Resource}
  Live7C2B85F1:
    Type: AWS::Lambda::Alias
    Properties:
      FunctionName: {Ref: Shop9D41F2C8}
      FunctionVersion: {"Fn::GetAtt": [ShopCurrentVersion3E70A6D4release1, Version]}
      Name: live
    UpdatePolicy:
      CodeDeployLambdaAliasUpdate:
        ApplicationName: {Ref: ReleaseApplicationA4D06B39}
        DeploymentGroupName: {Ref: Release1F8E53C2}
    Metadata: {"aws:cdk:path": App/Live/Resource}
  ReleaseApplicationA4D06B39:
    Type: AWS::CodeDeploy::Application
    Properties:
      ComputePlatform: Lambda
    Metadata: {"aws:cdk:path": App/Release/Application/Resource}
  ReleaseServiceRole60C9D7E5:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Action: "sts:AssumeRole", Effect: Allow, Principal: {Service: codedeploy.amazonaws.com}}]
        Version: "2012-10-17"
      ManagedPolicyArns:
        - Fn::Join: ["", ["arn:", {Ref: "AWS::Partition"}, ":iam::aws:policy/service-role/AWSCodeDeployRoleForLambdaLimited"]]
    Metadata: {"aws:cdk:path": App/Release/ServiceRole/Resource}
  Release1F8E53C2:
    Type: AWS::CodeDeploy::DeploymentGroup
    Properties:
      AlarmConfiguration: {Enabled: false}
      ApplicationName: {Ref: ReleaseApplicationA4D06B39}
      AutoRollbackConfiguration: {Enabled: true, Events: [DEPLOYMENT_FAILURE]}
      DeploymentConfigName: CodeDeployDefault.LambdaLinear10PercentEvery1Minute
      DeploymentStyle: {DeploymentOption: WITH_TRAFFIC_CONTROL, DeploymentType: BLUE_GREEN}
      ServiceRoleArn: {"Fn::GetAtt": [ReleaseServiceRole60C9D7E5, Arn]}
    Metadata: {"aws:cdk:path": App/Release/Resource}
