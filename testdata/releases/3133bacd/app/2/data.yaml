# Orders is renamed to Purchases, and Carts comes from api.
Resources:
  Purchases:
    Type: AWS::DynamoDB::Table
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: order, AttributeType: S}]
      KeySchema: [{AttributeName: order, KeyType: HASH}]
  Carts:
    Type: AWS::DynamoDB::Table
    Properties:
      BillingMode: PAY_PER_REQUEST
      AttributeDefinitions: [{AttributeName: cart, AttributeType: S}]
      KeySchema: [{AttributeName: cart, KeyType: HASH}]
Outputs:
  Orders: {Value: !Ref Purchases, Export: {Name: orders}}
  Carts: {Value: !Ref Carts, Export: {Name: carts}}
