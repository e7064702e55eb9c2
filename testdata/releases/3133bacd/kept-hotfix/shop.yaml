Parameters:
  ApiCode: {Type: String}
  MailCode: {Type: String}
  Actions: {Type: CommaDelimitedList}
Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Principal: {Service: lambda.amazonaws.com}, Action: "sts:AssumeRole"}]}
  Grants:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: files
      Roles: [!Ref Role]
      PolicyDocument: {Statement: [{Effect: Allow, Action: !Ref Actions, Resource: "arn:aws:s3:::files/*"}]}
  Api:
    Type: AWS::Lambda::Function
    Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.run, Description: !Ref ApiCode, Code: {ZipFile: !Ref ApiCode}}
  Mail:
    Type: AWS::Lambda::Function
    Properties: {Role: !GetAtt Role.Arn, Runtime: python3.13, Handler: index.run, Description: !Ref MailCode, Code: {ZipFile: !Ref MailCode}}
