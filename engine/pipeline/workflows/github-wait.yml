#if after
# GitHub starts this workflow at the newest commit of the branch, which __AFTER__ may not have deployed yet. This job
# finds the commit that it has deployed, in the name of an artifact of its deploy job.
reclaim-wait-__ENV__:
  if: >-
    github.event_name != 'workflow_run' ||
    github.event.workflow_run.conclusion == 'success' &&
    github.event.workflow_run.event != 'pull_request' &&
    github.event.workflow_run.head_repository.full_name == github.repository
  runs-on: ubuntu-24.04
  permissions: {actions: read}
  outputs:
    commit: ${{ steps.find.outputs.commit }}
  steps:
    - name: Find the commit that __AFTER__ has deployed
      id: find
      working-directory: .
      env:
        AFTER: __AFTER_NAME__
        BRANCH: __BRANCH__
        GH_TOKEN: ${{ github.token }}
        EARLIER_RUN: ${{ github.event.workflow_run.id }}
        SKIP_WAIT: ${{ inputs.skip-wait }}
      run: |
        commit=$GITHUB_SHA
        if [ "$SKIP_WAIT" = true ]; then
          echo "**This run skipped the wait for $AFTER,** which may not have deployed $commit." >>"$GITHUB_STEP_SUMMARY"
        elif [ "$GITHUB_EVENT_NAME" != pull_request ]; then
          query="artifacts?name=deployed-$AFTER-$commit"
          if [ -n "$EARLIER_RUN" ]; then query="runs/$EARLIER_RUN/artifacts"; fi
          commit=$(gh api "repos/$GITHUB_REPOSITORY/actions/$query" --jq '[.artifacts[]
            | select(.workflow_run | .head_repository_id == .repository_id and .head_branch == env.BRANCH)
            | .name | capture("^deployed-\(env.AFTER)-(?<commit>[0-9a-f]+)$").commit][0] // ""')
          if [ -z "$commit" ]; then
            echo "::error::$AFTER has not deployed all of this commit, or has rolled it back. Deploy it there, or run this workflow with skip-wait."
            exit 1
          fi
          echo "$AFTER has deployed $commit." >>"$GITHUB_STEP_SUMMARY"
        fi
        echo "commit=$commit" >>"$GITHUB_OUTPUT"

#end
