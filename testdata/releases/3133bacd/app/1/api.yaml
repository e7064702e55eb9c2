Resources:
  Carts:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: cart, AttributeType: S}]
      KeySchema: [{AttributeName: cart, KeyType: HASH}]
  Sessions:
    Type: AWS::DynamoDB::Table
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: session, AttributeType: S}]
      KeySchema: [{AttributeName: session, KeyType: HASH}]
  Tables:
    Type: AWS::SSM::Parameter
    Properties:
      Type: StringList
      Value: !Join [",", [!ImportValue orders, !Ref Carts, !Ref Sessions]]
