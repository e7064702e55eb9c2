#if lock-above
- cd "$CI_PROJECT_DIR/$LOCK_FOLDER"
#end
#if npm
- npm ci
#end
#if pnpm
- npm install --global --force --ignore-scripts corepack@0.36.0
- pnpm install --frozen-lockfile
#end
#if yarn
- npm install --global --force --ignore-scripts corepack@0.36.0
- yarn install --frozen-lockfile
#end
#if uv pip
# The image must have Node.js, on which the CDK's library for Python runs.
#end
#if uv
- command -v uv || (apt-get update && apt-get install --yes pipx && PIPX_BIN_DIR="$tools" pipx install uv)
- uv sync --locked --all-packages
#end
#if pip
- python3 -c 'import ensurepip' 2>/dev/null || (apt-get update && apt-get install --yes python3-venv)
- python3 -m venv .venv
- .venv/bin/pip install --requirement requirements.txt
#end
#if uv pip
- export PATH="$PWD/.venv/bin:$PATH"
#end
#if custom-build
- |
  echo "Edit this step, so that it installs the language and the dependencies of your CDK app." >&2
  exit 1
#end
#if lock-above
- cd "$CI_PROJECT_DIR/$APP_FOLDER"
#end
