Description: >-
  Properties that a read returns inside another property. These samples are for the simulated cloud only, because the
  GraphQL API and the files that they name do not exist.

Resources:
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument:
        Statement: [{Effect: Allow, Principal: {Service: states.amazonaws.com}, Action: sts:AssumeRole}]

  FromString:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      RoleArn: !GetAtt Role.Arn
      DefinitionString: '{"StartAt": "Bill", "States": {"Bill": {"Type": "Pass", "Result": "${InString}", "End": true}}}'
      DefinitionSubstitutions: {InString: account-}

  FromObject:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      RoleArn: !GetAtt Role.Arn
      Definition: {StartAt: Bill, States: {Bill: {Type: Pass, Result: "${InObject}", End: true}}}
      DefinitionSubstitutions: {InObject: account-}

  FromFile:
    Type: AWS::StepFunctions::StateMachine
    Properties:
      RoleArn: !GetAtt Role.Arn
      DefinitionS3Location: {Bucket: billing, Key: definition}

  Partners:
    Type: AWS::ApiGateway::RestApi
    Properties:
      Body:
        swagger: "2.0"
        x-amazon-apigateway-policy:
          Statement:
            - Effect: Allow
              Principal: "*"
              Action: execute-api:Invoke
              Resource: execute-api:/*
              Condition: {StringEquals: {aws:Referer: partner-}}

  Resolver:
    Type: AWS::AppSync::Resolver
    Properties:
      ApiId: billing
      TypeName: Query
      FieldName: invoices
      CodeS3Location: s3://billing/resolver

  Step:
    Type: AWS::AppSync::FunctionConfiguration
    Properties:
      ApiId: billing
      DataSourceName: invoices
      Name: total
      CodeS3Location: s3://billing/total

  Workers:
    Type: AWS::EC2::LaunchTemplate
    Properties:
      LaunchTemplateData: {KeyName: workers}
