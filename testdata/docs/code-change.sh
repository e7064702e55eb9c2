# The pipeline checks out a commit that changes the function's code.
echo 'exports.handler = async () => 2' >handler.js
. "$SETUP/on-runner.sh"
