Description: A help desk, of types that Cloud Control cannot manage inside parents that it can.
Resources:
  Api:
    Type: AWS::AppSync::GraphQLApi
    Properties: {Name: help-desk, AuthenticationType: API_KEY}
  Schema:
    Type: AWS::AppSync::GraphQLSchema
    Properties: {ApiId: !GetAtt Api.ApiId, Definition: "type Query { open: Int }"}
  Key:
    Type: AWS::AppSync::ApiKey
    Properties: {ApiId: !GetAtt Api.ApiId, Description: web form}
  KeyForForm:
    Type: AWS::SSM::Parameter
    Properties: {Type: String, Value: !GetAtt Key.ApiKey}
  Inbox:
    Type: AWS::SES::ReceiptRuleSet
  Stamp:
    Type: AWS::SES::ReceiptRule
    Properties:
      RuleSetName: !Ref Inbox
      Rule: {Enabled: true, Recipients: [help@shop.example], Actions: [{AddHeaderAction: {HeaderName: X-Desk, HeaderValue: help}}]}
  Zone:
    Type: AWS::Route53::HostedZone
    Properties: {Name: shop.example}
  Mail:
    Type: AWS::Route53::RecordSetGroup
    Properties:
      HostedZoneId: !Ref Zone
      RecordSets:
        - {Name: shop.example., Type: MX, TTL: 300, ResourceRecords: [10 inbound.shop.example]}
        - {Name: inbound.shop.example., Type: A, TTL: 300, ResourceRecords: [192.0.2.7]}
  Archive:
    Type: AWS::Glue::Database
    Properties: {CatalogId: !Ref AWS::AccountId, DatabaseInput: {Name: desk}}
  Tickets:
    Type: AWS::Glue::Table
    Properties:
      CatalogId: !Ref AWS::AccountId
      DatabaseName: !Ref Archive
      TableInput: {Name: tickets, Parameters: {EXTERNAL: true}, StorageDescriptor: {Columns: [{Name: subject, Type: string}]}}
  Network:
    Type: AWS::EC2::VPC
    Properties: {CidrBlock: 10.0.0.0/16}
  Acl:
    Type: AWS::EC2::NetworkAcl
    Properties: {VpcId: !Ref Network}
  Https:
    Type: AWS::EC2::NetworkAclEntry
    Properties: {NetworkAclId: !Ref Acl, RuleNumber: 100, Protocol: 6, RuleAction: allow, CidrBlock: 0.0.0.0/0, PortRange: {From: 443, To: 443}}
  Pager: # has no tags, and reads hide a part of it
    Type: AWS::Events::Connection
    Properties:
      AuthorizationType: API_KEY
      AuthParameters: {ApiKeyAuthParameters: {ApiKeyName: token, ApiKeyValue: example}}
