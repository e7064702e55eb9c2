Parameters:
  Mail: {Type: String}
Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]
  Api:
    Type: AWS::Lambda::Function
    Properties:
      FunctionName: api
      Role: !GetAtt Role.Arn
      Runtime: python3.13
      Handler: index.handler
      Code: {ZipFile: pass}
      Environment: {Variables: {DB: "{{resolve:secretsmanager:db}}", MAIL: !Ref Mail}}
  Rule:
    Type: AWS::Events::Rule
    Properties:
      EventPattern: {source: ["{{resolve:secretsmanager:db}}"], detail-type: [!Ref Mail]}
  Login:
    Type: AWS::SecretsManager::Secret
    Properties: {SecretString: !Sub '{"role": "${Role}"}'}
