commits=$(reclaim status --json | jq -r '[.result[].holds[]? | select(.endedBy == null) | .undoneCommits[]?] | unique[]')
