# A stand-in for AWS's applications that rotate secrets. It takes the parameters that the CDK passes, and has the output
# that the CDK reads.
Transform: AWS::Serverless-2016-10-31
Parameters:
  endpoint: {Type: String}
  functionName: {Type: String}
  excludeCharacters: {Type: String, Default: ""}
  vpcSubnetIds: {Type: CommaDelimitedList, Default: ""}
  vpcSecurityGroupIds: {Type: CommaDelimitedList, Default: ""}
  kmsKeyArn: {Type: String, Default: ""}
  masterSecretArn: {Type: String, Default: ""}
  masterSecretKmsKeyArn: {Type: String, Default: ""}
Conditions:
  InVpc: !Not [!Equals ["", !Join ["", !Ref vpcSubnetIds]]]
  HasKey: !Not [!Equals ["", !Ref kmsKeyArn]]
Resources:
  Rotate:
    Type: AWS::Serverless::Function
    Properties:
      FunctionName: !Ref functionName
      CodeUri: {Bucket: __BUCKET__, Key: "__KEY__"}
      Handler: rotate.handler
      Runtime: python3.13
      Environment:
        Variables: {ENDPOINT: !Ref endpoint, EXCLUDED: !Ref excludeCharacters}
      VpcConfig: !If
        - InVpc
        - {SubnetIds: !Ref vpcSubnetIds, SecurityGroupIds: !Ref vpcSecurityGroupIds}
        - !Ref AWS::NoValue
      Policies:
        - AWSSecretsManagerRotationPolicy: {FunctionName: !Ref functionName}
        - !If
          - HasKey
          - Statement: [{Effect: Allow, Action: kms:Decrypt, Resource: !Ref kmsKeyArn}]
          - !Ref AWS::NoValue
  Invoke:
    Type: AWS::Lambda::Permission
    Properties:
      Action: lambda:InvokeFunction
      FunctionName: !GetAtt Rotate.Arn
      Principal: secretsmanager.amazonaws.com
      SourceAccount: !Ref AWS::AccountId
Outputs:
  RotationLambdaARN: {Value: !GetAtt Rotate.Arn}
