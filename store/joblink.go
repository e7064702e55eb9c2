package store

import (
	"cmp"
	"net/url"
	"os"
)

// jobURL returns the link to the CI job that runs this process, or "".
func jobURL() string {
	var github string
	if run := os.Getenv("GITHUB_RUN_ID"); run != "" {
		github = os.Getenv("GITHUB_SERVER_URL") + "/" + os.Getenv("GITHUB_REPOSITORY") + "/actions/runs/" + run
	}
	link, err := url.Parse(cmp.Or(
		os.Getenv("RECLAIM_JOB_URL"),
		github,
		os.Getenv("CI_JOB_URL"), // GitLab
		os.Getenv("BUILDKITE_BUILD_URL"),
		os.Getenv("CIRCLE_BUILD_URL"),
		os.Getenv("CODEBUILD_BUILD_URL"),
		os.Getenv("BUILD_URL"), // Jenkins
	))
	if err != nil || link.Host == "" || link.Scheme != "https" && link.Scheme != "http" {
		return ""
	}
	link.User = nil // the whole team reads it
	return link.String()
}
