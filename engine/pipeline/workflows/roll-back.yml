flags+=(${WHY:+--why="$WHY"})
if [ "$ACTION" = roll-back-release ]; then
  flags+=(--release)
  read -ra targets <<<"${RUN:-$STACK_NAMES}"
else
  targets=("${RUN:?this action needs a run from the log of the deploy, such as e-5c6b32bd}")
fi
if [ "$TAKE_LOCK" = true ]; then
  # This job has waited for the environment's other jobs. A lock without a job may be in use, and stays.
  dead=$(reclaim status --json | jq -r 'first(.result[].hold | select(.owner.job)
    | select(any(.stack, .release.stacks[]?.stack; .name | IN(env.STACK_NAMES | split(" ")[])))
    | .execution)')
  flags+=(${dead:+--take-lock="$dead"})
fi
