# Returns from on-runner.sh.
cd "$laptop"
unset CI XDG_CACHE_HOME
