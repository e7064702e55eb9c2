Description: A function whose next release needs a new grant. See new-grant.yaml.edits.

Resources:
  Greeting:
    Type: AWS::SSM::Parameter
    Properties: {Type: String, Value: hello}

  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]
      ManagedPolicyArns: [!Sub "arn:${AWS::Partition}:iam::aws:policy/service-role/AWSLambdaBasicExecutionRole"]

  Policy:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: greeting
      Roles: [!Ref Role]
      PolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Action: [ssm:ListTagsForResource]
            Resource: !Sub "arn:${AWS::Partition}:ssm:${AWS::Region}:${AWS::AccountId}:parameter/${Greeting}"

  Function:
    Type: AWS::Lambda::Function
    DependsOn: Policy
    Properties:
      Role: !GetAtt Role.Arn
      Runtime: python3.14
      Handler: index.handler
      Timeout: 30
      Environment:
        Variables: {PARAMETER: !Ref Greeting}
      Code:
        ZipFile: |
          def handler(event, context):
              return "first release"
