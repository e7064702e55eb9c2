#if test-npm
npm ci --ignore-scripts
#end
#if test-pnpm
npm install --global --force --ignore-scripts corepack@0.36.0
pnpm install --frozen-lockfile --ignore-scripts
#end
#if test-yarn
npm install --global --force --ignore-scripts corepack@0.36.0
case $(yarn --version) in
  1.*) yarn install --frozen-lockfile --ignore-scripts ;;
  *) yarn install --immutable --mode=skip-build ;;
esac
#end
#if test-uv
uv sync --locked --all-packages --no-build
#end
#if test-pip
python3 -m venv .venv
.venv/bin/pip install --only-binary :all: --requirement requirements.txt
#end
