# A stranger changes the API after the plan was saved.
reclaim plan orders-prod --parameters Stage=new --out ci.plan
API=$(curl -fsS $AWS_ENDPOINT_URL/_sim/state | grep -o '"apiId":"[^"]*"' | head -1)
curl -fsS -d '{"op": "UpdateApi", "params": {'"$API"', "description": "theirs"}}' $AWS_ENDPOINT_URL/_sim/actions
