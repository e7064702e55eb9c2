Description: Resources whose import and updates through Cloud Control have not been seen to work on AWS. See sign-in.yaml.edits.

Resources:
  Users:
    Type: AWS::Cognito::UserPool
    Properties:
      UserPoolTier: LITE
      AdminCreateUserConfig: {AllowAdminCreateUserOnly: true}
      Policies:
        PasswordPolicy: {MinimumLength: 12}
      Schema:
        - {Name: email, AttributeDataType: String, Required: true, Mutable: true}

  ManySignIns:
    Type: AWS::CloudWatch::Alarm
    Properties:
      Namespace: AWS/Cognito
      MetricName: SignInSuccesses
      Dimensions:
        - {Name: UserPool, Value: !Ref Users}
      Statistic: Sum
      Period: 300
      EvaluationPeriods: 1
      Threshold: 100
      ComparisonOperator: GreaterThanThreshold
