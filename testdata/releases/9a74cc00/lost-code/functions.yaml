# The release deployed v1, met the mishaps below, and then reported that it had deployed v3. It also planned v4.
Parameters:
  Release: {Type: String, Default: v1}
  OfFailure: {Type: String, Default: v1}
  OfKill: {Type: String, Default: v1}
  OfAccepted: {Type: String, Default: v1}
  Limited: {Type: String, Default: "no"}
Conditions:
  IsLimited: !Equals [!Ref Limited, "yes"]
Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]
  Healthy: # It has v3.
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: Healthy
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.handler
      Code: {S3Bucket: code, S3Key: !Sub "${Release}.zip"}
  AfterHotfix: # It still has a hotfix.
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: AfterHotfix
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.handler
      Code: {S3Bucket: code, S3Key: !Sub "${Release}.zip"}
  AfterFailure: # It still has v2, whose deploy failed at the limit.
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: AfterFailure
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.handler
      Code: {S3Bucket: code, S3Key: !Sub "${OfFailure}.zip"}
      ReservedConcurrentExecutions: !If [IsLimited, 5, !Ref AWS::NoValue]
  AfterKill: # It still has v2, whose deploy was killed and resumed.
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: AfterKill
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.handler
      Code: {S3Bucket: code, S3Key: !Sub "${OfKill}.zip"}
  AcceptedHotfix: # It has a hotfix that drift --accept has recorded, and its template still says v1.
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: AcceptedHotfix
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.handler
      Code: {S3Bucket: code, S3Key: !Sub "${OfAccepted}.zip"}
  FromImage: # It still has a hotfix.
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: FromImage
      Role: !GetAtt Role.Arn
      PackageType: Image
      Code: {ImageUri: !Sub "123456789012.dkr.ecr.eu-west-1.amazonaws.com/app:${Release}"}
  BehindAlias: # It still has a hotfix, which the deploy of v3 has published.
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: BehindAlias
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.handler
      Code: {S3Bucket: code, S3Key: !Sub "${Release}.zip"}
  Version:
    Type: AWS::Lambda::Version
    Properties: {FunctionName: !Ref BehindAlias, Description: !Ref Release}
  Live:
    Type: AWS::Lambda::Alias
    Properties: {FunctionName: !Ref BehindAlias, Name: live, FunctionVersion: !GetAtt Version.Version}
