# A deploy has removed a log group, which its policy retains.
. "$SETUP/app.sh"
echo '  Audit: {Type: AWS::Logs::LogGroup, DeletionPolicy: Retain, Properties: {LogGroupName: /shop/audit}}' >>app.yaml
reclaim deploy app.yaml --stack shop --yes --scope 123456789012/eu-west-1
. "$SETUP/app.sh"
reclaim deploy app.yaml --stack shop --yes --scope 123456789012/eu-west-1
