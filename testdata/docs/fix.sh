# Corrects the visibility timeout that bad-release.sh has lowered.
sed -i.old 's/VisibilityTimeout: 1/VisibilityTimeout: 45/' shop.yaml
