# A CDK app with the stages Dev and Prod, in a repository on GitHub.
echo '{"app": "cp -R assembly/* $CDK_OUTDIR"}' >cdk.json
for stage in Dev Prod; do
	mkdir -p assembly/assembly-$stage
	echo '{"Resources": {"Logs": {"Type": "AWS::Logs::LogGroup"}}}' >assembly/assembly-$stage/api.json
	cat >assembly/assembly-$stage/manifest.json <<END
{"artifacts": {"${stage}Api": {"type": "aws:cloudformation:stack", "displayName": "$stage/Api",
  "properties": {"templateFile": "api.json", "stackName": "$stage-Api"}}}}
END
done
cat >assembly/manifest.json <<'END'
{"artifacts": {
  "assembly-Dev": {"type": "cdk:cloud-assembly", "properties": {"directoryName": "assembly-Dev", "displayName": "Dev"}},
  "assembly-Prod": {"type": "cdk:cloud-assembly", "properties": {"directoryName": "assembly-Prod", "displayName": "Prod"}}
}}
END
. "$SETUP/repository.sh"
