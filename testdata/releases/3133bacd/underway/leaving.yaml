# The release was killed during this stack's export. CloudFormation had imported the role, and was to create the policy anew.
Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      RoleName: leaving
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]
  Access:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: access
      Roles: [!Ref Role]
      PolicyDocument:
        Version: "2012-10-17"
        Statement: [{Effect: Allow, Action: "sns:Publish", Resource: "*"}]
