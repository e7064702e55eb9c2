Resources:
  Api: {Type: AWS::ApiGateway::RestApi, Properties: {Name: shop}}
  Home:
    Type: AWS::ApiGateway::Method
    Properties: {RestApiId: !Ref Api, ResourceId: !GetAtt Api.RootResourceId, HttpMethod: GET, AuthorizationType: NONE, Integration: {Type: MOCK}}
  Release2: {Type: AWS::ApiGateway::Deployment, DependsOn: [Home], Properties: {RestApiId: !Ref Api}}
  Live: {Type: AWS::ApiGateway::Stage, Properties: {RestApiId: !Ref Api, StageName: live, DeploymentId: !Ref Release2}}
