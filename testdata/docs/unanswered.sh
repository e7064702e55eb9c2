# Two creates get no answer. AWS creates the API, and a stranger the log group. Without --strict, the deploy would reclaim the API.
cat >orders.yaml <<'END'
Resources:
  Api: {Type: AWS::ApiGatewayV2::Api, Properties: {Name: orders, ProtocolType: HTTP}}
  Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: /orders}}
END
curl -fsS -d '{"operation": "CreateApi", "kind": "executed-unanswered"}' $AWS_ENDPOINT_URL/_sim/faults
curl -fsS -d '{"operation": "CreateLogGroup", "kind": "not-executed-unanswered",
  "then": [{"op": "CreateLogGroup", "params": {"logGroupName": "/orders"}}]}' $AWS_ENDPOINT_URL/_sim/faults
reclaim deploy orders.yaml --yes --strict --parallel 1 --scope 123456789012/eu-west-1 || test $? = 3
# The finding about the log group changes when the visibility delay ends, which would make an answer to it stale.
while reclaim recover orders 2>&1 | grep 'too early to say' >/dev/null; do sleep 2; done
