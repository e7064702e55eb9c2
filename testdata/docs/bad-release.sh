# A good deploy, whose ID is GOOD, and then a release that lowers the queue's visibility timeout.
. "$SETUP/shop.sh"
GOOD=$(reclaim history shop | grep -o '^e-[0-9a-f]*' | head -1)
sed -i.old 's/VisibilityTimeout: 30/VisibilityTimeout: 1/' shop.yaml
reclaim deploy shop.yaml --yes --scope 123456789012/eu-west-1
