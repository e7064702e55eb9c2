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

  Site:
    Type: AWS::CloudFront::Distribution
    Properties:
      DistributionConfig:
        Enabled: false
        Comment: First release
        Origins:
          - Id: site
            DomainName: example.com
            CustomOriginConfig: {OriginProtocolPolicy: https-only}
        DefaultCacheBehavior:
          TargetOriginId: site
          ViewerProtocolPolicy: https-only
          CachePolicyId: 4135ea2d-6df8-44a3-9df3-4b5a84be39ad # AWS's policy CachingDisabled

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
