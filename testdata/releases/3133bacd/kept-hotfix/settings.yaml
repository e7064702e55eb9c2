Parameters:
  ModeIs: {Type: String}
  CacheIs: {Type: String}
Resources:
  Mode: {Type: AWS::SSM::Parameter, Properties: {Name: mode, Type: String, Value: !Ref ModeIs}}
  Cache: {Type: AWS::SSM::Parameter, DependsOn: Mode, Properties: {Name: cache, Type: String, Value: !Ref CacheIs}}
