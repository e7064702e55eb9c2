cd "$CI_PROJECT_DIR/$LOCK_FOLDER"
#if test-uv
command -v uv || (apt-get update && apt-get install --yes pipx && PIPX_BIN_DIR="$tools" pipx install uv)
#end
#if test-pip
python3 -c 'import ensurepip' 2>/dev/null || (apt-get update && apt-get install --yes python3-venv)
#end
#include test-dependencies.yml
#if test-uv test-pip
export PATH="$PWD/.venv/bin:$PATH"
#end
cd "$OLDPWD"
