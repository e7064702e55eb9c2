#if uv pip
# The CDK's library for Python runs on Node.js.
#end
#if npm pnpm yarn uv pip
- uses: actions/setup-node@v5
  with: {node-version: 26, package-manager-cache: false}
- name: Install the app's dependencies
  working-directory: __LOCK_FOLDER__
  run: |
#end
    #if npm
    npm ci
    #end
    #if pnpm
    npm install --global --force --ignore-scripts corepack@0.36.0
    pnpm install --frozen-lockfile
    #end
    #if yarn
    npm install --global --force --ignore-scripts corepack@0.36.0
    yarn install --frozen-lockfile
    #end
    #if uv
    command -v uv || pipx install uv
    uv sync --locked --all-packages
    #end
    #if pip
    python3 -m venv .venv
    .venv/bin/pip install --requirement requirements.txt
    #end
    #if uv pip
    echo "$PWD/.venv/bin" >>"$GITHUB_PATH"
    #end
#if custom-build
- name: Install the app's dependencies
  run: |
    echo "Edit this step, so that it installs the language and the dependencies of your CDK app." >&2
    exit 1
#end
