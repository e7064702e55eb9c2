flags+=(--release ${WHY:+--why="$WHY"})
# Any other word would pass for the name of a stack, and only the last release would be undone.
[[ $RUN =~ ^\ *(e-[0-9a-f]{8})?\ *$ ]] || { echo "RUN must be empty, or one run such as e-5c6b32bd" >&2; exit 1; }
read -ra targets <<<"$STACK_NAMES $RUN"
if [ "$TAKE_LOCK" = true ]; then
  # This job has waited for the environment's other jobs. A lock without a job may be in use, and stays.
  dead=$(reclaim status --json | jq -r 'first(.result[].hold | select(.owner.job)
    | select(any(.stack, .release.stacks[]?.stack; .name | IN(env.STACK_NAMES | split(" ")[])))
    | .execution)')
  flags+=(${dead:+--take-lock="$dead"})
fi
