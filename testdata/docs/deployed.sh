# A local store with one stack.
. "$SETUP/app.sh"
reclaim deploy app.yaml --stack orders-prod --yes --scope 123456789012/eu-west-1
