Resources:
  Mode: {Type: AWS::SSM::Parameter, Properties: {Name: mode, Type: String, Value: good}}
  Logs: {Type: AWS::Logs::LogGroup, Properties: {RetentionInDays: 7}}
  News: {Type: AWS::SNS::Topic, Properties: {DisplayName: typo}}
