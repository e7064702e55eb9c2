// Package sandbox runs other programs against a simulated cloud, for the sim and demo commands.
package sandbox

import (
	"errors"
	"os"
	"os/exec"
	"slices"
	"strings"

	"reclaim/providers/awssim"
)

// A Sandbox is a simulated cloud that serves until Close.
type Sandbox struct {
	cloud       *awssim.Server
	url, region string
}

// Start serves a cloud on a loopback address.
func Start(address string, cfg awssim.Config) (*Sandbox, error) {
	server, err := awssim.New(cfg)
	if err != nil {
		return nil, err
	}
	url, err := server.Listen(address)
	if err != nil {
		return nil, errors.Join(err, server.Close())
	}
	return &Sandbox{server, url, cfg.Region}, nil
}

// ID identifies the cloud.
func (s *Sandbox) ID() string { return s.cloud.ID() }

// Close stops the cloud.
func (s *Sandbox) Close() error { return s.cloud.Close() }

// URL is where the cloud serves.
func (s *Sandbox) URL() string { return s.url }

// Env points the AWS SDKs and CLI at the cloud, and tells Reclaim which cloud that is without a call.
func (s *Sandbox) Env() []string {
	return []string{"AWS_ENDPOINT_URL=" + s.url, "AWS_ACCESS_KEY_ID=simulated", "AWS_SECRET_ACCESS_KEY=simulated",
		"AWS_REGION=" + s.region, "AWS_DEFAULT_REGION=" + s.region, "AWS_EC2_METADATA_DISABLED=true", "RECLAIM_SIM=" + s.cloud.ID()}
}

// Command drops the user's AWS settings, since a profile or endpoint could lead to the real cloud.
func (s *Sandbox) Command(name string, args ...string) *exec.Cmd {
	cmd := exec.Command(name, args...)
	isAWSSetting := func(setting string) bool { return strings.HasPrefix(setting, "AWS_") }
	inherited := slices.DeleteFunc(os.Environ(), isAWSSetting)
	cmd.Env = append(inherited, s.Env()...)
	return cmd
}
