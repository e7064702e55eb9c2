Parameters:
  Timeout: {Type: Number}
Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: "sts:AssumeRole", Principal: {Service: lambda.amazonaws.com}}]}
  Handler:
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: api
      Runtime: nodejs22.x
      Handler: index.handler
      Role: !GetAtt Role.Arn
      Timeout: !Ref Timeout
      Code: {ZipFile: "exports.handler = async () => 2"}
  Version2: {Type: AWS::Lambda::Version, Properties: {FunctionName: !Ref Handler}}
  Live: {Type: AWS::Lambda::Alias, Properties: {Name: live, FunctionName: !Ref Handler, FunctionVersion: !GetAtt Version2.Version}}
