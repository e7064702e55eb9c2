package main

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"reclaim/engine/support/lists"
)

// filter returns the conditions whose position matches the pattern only. If since is set, their lines must also have
// changed since that commit.
func filter(ctx context.Context, all []condition, only, since string) ([]condition, error) {
	pattern, err := regexp.Compile(only)
	if err != nil {
		return nil, fmt.Errorf("-only: %w", err)
	}
	matching := lists.Filter(all, func(c condition) bool { return pattern.MatchString(c.position.String()) })
	if since == "" {
		return matching, nil
	}
	diff, err := output(exec.CommandContext(ctx, "git", "diff", "--unified=0", "--no-prefix", "--no-color",
		"--no-ext-diff", "--end-of-options", since, "--", "*.go"))
	if err != nil {
		return nil, err
	}
	changed, err := addedLines(diff)
	if err != nil {
		return nil, err
	}
	return lists.Filter(matching, func(c condition) bool {
		return slices.Contains(changed[c.position.Filename], c.position.Line)
	}), nil
}

var hunkHeader = regexp.MustCompile(`^@@ \S+ \+(\d+)(?:,(\d+))? @@`)

// addedLines returns, for each file, the numbers of the lines that a diff without context lines adds.
func addedLines(diff string) (map[string][]int, error) {
	added := map[string][]int{}
	var file string
	for line := range strings.SplitSeq(diff, "\n") {
		if name, ok := strings.CutPrefix(line, "+++ "); ok {
			file = name
		}
		hunk := hunkHeader.FindStringSubmatch(line)
		if hunk == nil {
			continue
		}
		first, err := strconv.Atoi(hunk[1])
		if err != nil {
			return nil, err
		}
		count, err := strconv.Atoi(cmp.Or(hunk[2], "1"))
		if err != nil {
			return nil, err
		}
		for i := range count {
			added[file] = append(added[file], first+i)
		}
	}
	return added, nil
}

// draw returns up to count random conditions, in their original order.
func draw(from []condition, seed uint64, count int) []condition {
	indexes := rand.New(rand.NewPCG(seed, 0)).Perm(len(from))[:min(count, len(from))]
	slices.Sort(indexes)
	return lists.Map(indexes, func(i int) condition { return from[i] })
}
