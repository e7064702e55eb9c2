# Written by "reclaim init". This file is yours to edit. Once you have edited it, init never overwrites it.
# Pass inputs and branch names to scripts through env. An expression inside a script could run them as commands.
name: Preview

env:
  RECLAIM_STORE: __STORE__
  AWS_REGION: __REGION__
  SCOPE: __SCOPE__ # every ACCOUNT/REGION that the jobs may change, separated by commas
  CDK_CONTEXT: __CONTEXT__ # KEY=VALUE pairs, separated by \n
  PREVIEW: pr-${{ github.event.pull_request.number }}

on:
  pull_request:
    types: [opened, reopened, synchronize, closed]

# A run waits for the previous one, so any job that still has one of this preview's locks has ended.
concurrency: reclaim-preview-${{ github.event.pull_request.number }}

permissions: {contents: read, id-token: write}

jobs:
  reclaim-deploy-preview:
    if: github.event.action != 'closed' && github.event.pull_request.head.repo.full_name == github.repository
    environment: preview
    runs-on: ubuntu-24.04
    #if subfolder
    defaults:
      run:
        working-directory: __FOLDER__
    #end
    steps:
      - uses: actions/checkout@v5
        with: {persist-credentials: false}
      #include github-dependencies.yml
      #if build-script
      - name: Build the app
        run: __BUILD_COMMAND__
      #end
      - &install
        name: Install Reclaim
        env:
          RECLAIM_URL: ${{ vars.RECLAIM_URL }}
          RECLAIM_SHA256: ${{ vars.RECLAIM_SHA256 }}
        run: |
          : "${RECLAIM_URL:?set this variable in the settings of the repository}"
          : "${RECLAIM_SHA256:?set this variable in the settings of the repository}"
          cd "$RUNNER_TEMP"
          curl --fail --silent --show-error --location --output reclaim.tar.gz "$RECLAIM_URL"
          echo "$RECLAIM_SHA256  reclaim.tar.gz" | sha256sum --check
          tar -xzf reclaim.tar.gz reclaim
          echo "$PWD" >>"$GITHUB_PATH"
      - &sign-in
        uses: aws-actions/configure-aws-credentials@v6
        with:
          role-to-assume: __DEPLOY_ROLE__
          aws-region: ${{ env.AWS_REGION }}
      - &recover
        name: Recover the stacks that a cancelled job left locked
        run: |
          set -o pipefail
          reclaim status --json |
            jq -r '.result[] | select(.hold.owner.job and (.stack | startswith(env.PREVIEW + "-")))
              | "\(.stack) \(.hold.execution)"' |
            while read -r stack run; do
              reclaim recover --take-lock="$run" --yes --scope "$SCOPE" -- "$stack" </dev/null
            done
      - name: Deploy the preview
        run: |
          flags=()
          while IFS= read -r pair; do flags+=(${pair:+--context="$pair"}); done <<<"$CDK_CONTEXT"
          exec reclaim deploy "$PREVIEW-*" --exclusively "${flags[@]}" --context "preview=$PREVIEW" --throwaway "$PREVIEW-*" \
            --yes --scope "$SCOPE" --allow-delete '*' --allow-replace '*'

  reclaim-tear-down-preview:
    if: github.event.action == 'closed' && github.event.pull_request.head.repo.full_name == github.repository
    environment: preview
    runs-on: ubuntu-24.04
    steps:
      - *install
      - *sign-in
      - *recover
      - name: Delete the preview with its data
        run: |
          status=$(reclaim status --json)
          count=$(jq '[.result[] | select(.stack | startswith(env.PREVIEW + "-"))] | length' <<<"$status")
          if [ "$count" = 0 ]; then
            echo "$PREVIEW has no stacks, so there is nothing to delete."
          else
            exec reclaim destroy --throwaway "$PREVIEW-*@$SCOPE"
          fi
