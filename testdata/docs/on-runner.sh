# A new CI machine, which has only the committed files of the app of cdk-in-cloudformation.sh.
laptop=$PWD
runner=$(mktemp -d "$HOME/runner.XXXXXX")
cp -R cdk.json reclaim.yaml app.sh handler.js stacks "$runner"
cd "$runner"
export CI=true XDG_CACHE_HOME="$runner/cache"
