package store

import (
	"cmp"
	"errors"
	"io/fs"
	"net/url"
	"os"
	"os/user"

	"reclaim/engine/model/record"
	"reclaim/engine/model/resource"
)

// Owner describes this process, so that another can tell later whether it still runs.
func Owner() record.Owner {
	o := record.Owner{PID: os.Getpid(), BootID: bootID(), Space: pidSpace(), Job: jobURL()}
	o.Host, _ = os.Hostname()
	if u, err := user.Current(); err == nil {
		o.User = u.Username
	}
	o.StartTick, _ = startTick(o.PID)
	return o
}

// Alive reports whether a process still runs. It compares host, boot and start time, and returns Perhaps unless it is certain.
func Alive(o record.Owner) resource.Tri {
	host, err := os.Hostname()
	boot := bootID()
	sameHost := err == nil && o.SharesHost(record.Owner{Host: host, BootID: boot})
	identifiable := o.BootID != "" && boot != "" && o.StartTick != ""
	if !sameHost || !identifiable {
		return resource.Perhaps
	}
	if o.BootID != boot {
		return resource.No // the machine has rebooted
	}
	if o.Space != pidSpace() {
		return resource.Perhaps // its PID is from another namespace
	}
	tick, err := startTick(o.PID)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return resource.No
	case err != nil:
		return resource.Perhaps
	case tick != o.StartTick:
		return resource.No // the PID was reused
	default:
		return resource.Yes
	}
}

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
	if err != nil || link.Host == "" {
		return ""
	}
	if link.Scheme != "https" && link.Scheme != "http" {
		return ""
	}
	link.User = nil // the whole team reads it
	return link.String()
}
