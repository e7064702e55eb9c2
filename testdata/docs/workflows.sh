# Generates a pipeline in another folder. A stand-in for gh accepts "workflow run" only with a workflow and inputs that exist there.
# The tests of the pipelines run the jobs themselves.
page=$PWD
mkdir "$HOME/app"
cd "$HOME/app"
. "$SETUP/staged-repository.sh"
reclaim init github --scope 123456789012/eu-west-1
cd "$page"
cat >"$HOME/bin/gh" <<'END'
#!/bin/sh -eux
[ "$1 $2" = 'workflow run' ]
workflow=$HOME/app/.github/workflows/$3
shift 3
while [ $# -gt 0 ]; do
	name=${2%%=*} value=${2#*=}
	[ "$1" = -f ]
	[ -n "$value" ]
	grep -q "^      $name:$" "$workflow"
	[ "$name" != action ] || grep -q "options: .*$value[],]" "$workflow"
	shift 2
done
END
