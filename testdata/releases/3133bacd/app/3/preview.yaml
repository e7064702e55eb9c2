# The release deployed this as the throwaway stack pr-7.
Resources:
  Drafts:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: draft, AttributeType: S}]
      KeySchema: [{AttributeName: draft, KeyType: HASH}]
  Uploads:
    Type: AWS::S3::Bucket
