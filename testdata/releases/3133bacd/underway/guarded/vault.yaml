# The release deployed the defaults, and planned another Title.
Parameters:
  Title: {Type: String, Default: first}
  Key: {Type: String, Default: id}
  Text: {Type: String, Default: first}
Resources:
  Keys:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: !Ref Key, AttributeType: S}]
      KeySchema: [{AttributeName: !Ref Key, KeyType: HASH}]
  Motto:
    Type: AWS::SSM::Parameter
    Properties: {Type: String, Value: !Ref Text}
  News:
    Type: AWS::SNS::Topic
    Properties: {DisplayName: !Ref Title}
  Errors:
    Type: AWS::CloudWatch::Alarm
    Properties:
      AlarmName: vault-errors
      Namespace: Vault
      MetricName: Errors
      Statistic: Sum
      Period: 60
      EvaluationPeriods: 1
      Threshold: 0
      ComparisonOperator: GreaterThanThreshold
