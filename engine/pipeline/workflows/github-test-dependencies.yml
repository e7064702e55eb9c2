working-directory: __LOCK_FOLDER__
run: |
  #if test-uv
  command -v uv || pipx install uv
  #end
  #include test-dependencies.yml
  #if test-uv test-pip
  echo "$PWD/.venv/bin" >>"$GITHUB_PATH"
  #end
