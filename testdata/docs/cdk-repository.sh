# The app of cdk.sh, in a repository on GitHub.
. "$SETUP/cdk.sh"
. "$SETUP/repository.sh"
