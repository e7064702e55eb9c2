# A CDK app whose stacks Data and Api are deployed in CloudFormation. The code of Api's function is handler.js.
mkdir stacks
echo '{"app": "sh app.sh"}' >cdk.json
echo 'exports.handler = async () => 1' >handler.js
cat >app.sh <<'END'
cp stacks/* "$CDK_OUTDIR"
sed "s/CODE/$(cat handler.js)/" stacks/Api.json >"$CDK_OUTDIR/Api.json"
END
cat >stacks/manifest.json <<'END'
{"artifacts": {
  "Data": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "Data.json"}},
  "Api": {"type": "aws:cloudformation:stack", "properties": {"templateFile": "Api.json"}, "dependencies": ["Data"]}
}}
END
cat >stacks/Data.json <<'END'
{"Resources": {"Files": {"Type": "AWS::S3::Bucket"}},
 "Outputs": {"Files": {"Value": {"Ref": "Files"}, "Export": {"Name": "files"}}}}
END
cat >stacks/Api.json <<'END'
{"Resources": {
  "Role": {"Type": "AWS::IAM::Role", "Properties": {"AssumeRolePolicyDocument": {"Version": "2012-10-17", "Statement": [
    {"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"}]}}},
  "Handler": {"Type": "AWS::Lambda::Function", "Properties": {
    "Runtime": "nodejs22.x", "Handler": "index.handler", "Role": {"Fn::GetAtt": ["Role", "Arn"]}, "Code": {"ZipFile": "CODE"},
    "Environment": {"Variables": {"FILES": {"Fn::ImportValue": "files"}}}}}
}}
END
deployed=$(mktemp -d "$HOME/deployed.XXXXXX")
CDK_OUTDIR=$deployed sh app.sh
for stack in Data Api; do
  body=$(tr -d '\n' <"$deployed/$stack.json" | sed 's/"/\\"/g')
  curl -fsS -d '{"op": "CreateStack", "params": {"StackName": "'$stack'", "Capabilities": ["CAPABILITY_IAM"],
    "TemplateBody": "'"$body"'"}}' $AWS_ENDPOINT_URL/_sim/actions
done
