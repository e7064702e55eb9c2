# Written by "reclaim init". This file is yours to edit. Once you have edited it, init never overwrites it.

.reclaim-preview:
  variables:
    RECLAIM_STORE: __STORE__
    AWS_REGION: __REGION__
    SCOPE: __SCOPE__ # every ACCOUNT/REGION that the jobs may change, separated by commas
    ROLE: __DEPLOY_ROLE__
    #if subfolder
    APP_FOLDER: __FOLDER__
    #end
    #if lock-above
    LOCK_FOLDER: __LOCK_FOLDER__ # where the dependencies are installed
    #end
    CDK_CONTEXT: __CONTEXT__ # KEY=VALUE pairs, separated by \n
    PREVIEW: mr-$CI_MERGE_REQUEST_IID
  stage: deploy
  # The including file's scripts, caches and variables must not reach a job that has AWS credentials.
  inherit: {default: [tags], variables: false}
  image: node:26
  id_tokens:
    AWS_ID_TOKEN: {aud: sts.amazonaws.com}
  before_script:
    - |
      : "${RECLAIM_URL:?set this variable in the settings of the repository}"
      : "${RECLAIM_SHA256:?set this variable in the settings of the repository}"
      tools=$(mktemp -d)
      curl --fail --silent --show-error --location --output "$tools/reclaim.tar.gz" "$RECLAIM_URL"
      echo "$RECLAIM_SHA256  $tools/reclaim.tar.gz" | sha256sum --check
      tar -xzf "$tools/reclaim.tar.gz" -C "$tools" reclaim
      export PATH="$tools:$PATH"
    - |
      # Keys or a profile in the project's variables would take the place of the role.
      unset AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY AWS_SESSION_TOKEN AWS_ACCESS_KEY AWS_SECRET_KEY
      unset AWS_PROFILE AWS_DEFAULT_PROFILE
      printf %s "$AWS_ID_TOKEN" >"$tools/token"
      export AWS_WEB_IDENTITY_TOKEN_FILE="$tools/token" AWS_ROLE_ARN="$ROLE"

reclaim-deploy-preview:
  extends: .reclaim-preview
  needs: []
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
  environment:
    name: preview/$CI_MERGE_REQUEST_IID
    on_stop: reclaim-tear-down-preview
  resource_group: reclaim-preview-$CI_MERGE_REQUEST_IID
  timeout: 1h
  script:
    #if subfolder
    - cd "$CI_PROJECT_DIR/$APP_FOLDER"
    #end
    #include gitlab-dependencies.yml
    #if build-script
    - __BUILD_COMMAND__
    #end
    - &recover | # the stacks that a cancelled job left locked
      command -v jq || (apt-get update && apt-get install --yes jq)
      set -o pipefail
      reclaim status --json |
        jq -r '.result[] | select(.hold.owner.job and (.stack | startswith(env.PREVIEW + "-")))
          | "\(.stack) \(.hold.execution)"' |
        while read -r stack run; do
          reclaim recover --take-lock="$run" --yes --scope "$SCOPE" -- "$stack" </dev/null
        done
    - |
      flags=()
      while IFS= read -r pair; do flags+=(${pair:+--context="$pair"}); done <<<"$CDK_CONTEXT"
      reclaim deploy "$PREVIEW-*" --exclusively "${flags[@]}" --context "preview=$PREVIEW" --throwaway "$PREVIEW-*" \
        --yes --scope "$SCOPE" --allow-delete '*' --allow-replace '*'

reclaim-tear-down-preview:
  extends: .reclaim-preview
  needs: []
  rules:
    - if: $CI_PIPELINE_SOURCE == "merge_request_event"
      when: manual
      allow_failure: true
  environment:
    name: preview/$CI_MERGE_REQUEST_IID
    action: stop
  resource_group: reclaim-preview-$CI_MERGE_REQUEST_IID
  variables:
    GIT_STRATEGY: none # the branch may be gone
  script:
    - *recover
    - |
      status=$(reclaim status --json)
      count=$(jq '[.result[] | select(.stack | startswith(env.PREVIEW + "-"))] | length' <<<"$status")
      if [ "$count" = 0 ]; then
        echo "$PREVIEW has no stacks, so there is nothing to delete."
      else
        reclaim destroy --throwaway "$PREVIEW-*@$SCOPE"
      fi
