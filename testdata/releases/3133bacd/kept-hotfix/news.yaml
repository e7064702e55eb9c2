Parameters:
  Title: {Type: String}
Resources:
  News: {Type: AWS::SNS::Topic, Properties: {DisplayName: !Ref Title}}
  #new Events: {Type: AWS::SNS::Topic, Properties: {DisplayName: !ImportValue absent}}
