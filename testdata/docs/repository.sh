# Makes the folder a clone of github.com/acme/shop, whose app uses npm. A stand-in for gh knows the repository's IDs.
git init --quiet
git remote add origin git@github.com:acme/shop.git
git symbolic-ref refs/remotes/origin/HEAD refs/remotes/origin/main
echo '{}' >package-lock.json
mkdir -p "$HOME/bin"
cat >"$HOME/bin/gh" <<'END'
#!/bin/sh
echo '{"full_name": "acme/shop", "id": 7654321, "owner": {"id": 1234567}}'
END
chmod +x "$HOME/bin/gh"
PATH=$HOME/bin:$PATH
