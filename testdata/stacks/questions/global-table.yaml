Description: An empty global table with one replica, as the CDK's TableV2 makes it. See global-table.yaml.edits.

Resources:
  Table:
    Type: AWS::DynamoDB::GlobalTable
    Properties:
      BillingMode: PAY_PER_REQUEST
      KeySchema: [{AttributeName: id, KeyType: HASH}]
      AttributeDefinitions: [{AttributeName: id, AttributeType: S}]
      Replicas: [{Region: !Ref AWS::Region}]
