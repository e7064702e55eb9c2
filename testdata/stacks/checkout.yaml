# Three resources that do not wait for each other, so that one kill leaves three different things behind, and a file
# that waits for all of them.
AWSTemplateFormatVersion: "2010-09-09"
Description: The checkout of a shop, small enough to crash on purpose

Parameters:
  OutDir:
    Type: String
    Default: ./out

Resources:
  CheckoutRole:
    Type: AWS::IAM::Role
    Properties:
      Description: Runs the checkout's code
      AssumeRolePolicyDocument:
        Version: "2012-10-17"
        Statement:
          - Effect: Allow
            Principal: {Service: lambda.amazonaws.com}
            Action: sts:AssumeRole
      Policies:
        - PolicyName: table
          PolicyDocument:
            Version: "2012-10-17"
            Statement:
              - Effect: Allow
                Action: [dynamodb:GetItem, dynamodb:PutItem]
                Resource: !Sub arn:${AWS::Partition}:dynamodb:${AWS::Region}:${AWS::AccountId}:table/checkout
      Tags:
        - {Key: team, Value: checkout}

  CheckoutApi:
    Type: AWS::ApiGatewayV2::Api
    Properties:
      Name: checkout
      ProtocolType: HTTP
      CorsConfiguration:
        AllowOrigins: ["https://shop.example.com"]
        AllowMethods: [POST]
      Tags: {team: checkout}

  CheckoutLogs:
    Type: AWS::Logs::LogGroup
    Properties:
      LogGroupName: /shop/checkout
      RetentionInDays: 30

  Settings:
    Type: Std::FS::File
    Properties:
      Path: !Sub ${OutDir}/checkout.env
      Content: !Sub |
        CHECKOUT_URL=${CheckoutApi.ApiEndpoint}
        CHECKOUT_ROLE=${CheckoutRole.Arn}
        CHECKOUT_LOGS=${CheckoutLogs}

Outputs:
  Url: {Value: !GetAtt CheckoutApi.ApiEndpoint}
