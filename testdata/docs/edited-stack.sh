# A stack that CloudFormation manages, and an edit of its template.
. "$SETUP/cloudformation.sh"
echo '{"Resources": {"Logs": {"Type": "AWS::Logs::LogGroup", "Properties": {"KmsKeyId": "alias/logs"}}}}' >shop.json
