#if after-other-store
- |
  mark=$CI_API_V4_URL/projects/$CI_PROJECT_ID/packages/generic/reclaim-rolled-back/$CI_COMMIT_SHA/__AFTER__.txt
  if [ "$SKIP_WAIT" != true ] && curl --fail --silent --retry 3 --output /dev/null --header "JOB-TOKEN: $CI_JOB_TOKEN" "$mark"; then
    echo "__AFTER__ has rolled this commit back. Deploy its fix or revert, or run a new pipeline with SKIP_WAIT=true." >&2
    exit 1
  fi
#end
