package asset

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"reclaim/engine/words"
)

// Image says how to build a container image. The fields are those of the CDK's asset manifest.
type Image struct {
	DockerFile, DockerBuildTarget, DockerBuildSSH, Platform, NetworkMode string

	DockerBuildArgs, DockerBuildSecrets, DockerBuildContexts map[string]string

	DockerOutputs []string
	CacheFrom     []Cache
	CacheTo       Cache
	CacheDisabled bool
}

// Cache is a build cache of docker.
type Cache struct {
	Type   string
	Params map[string]string
}

// Registry is a container registry with a login.
type Registry struct{ Host, User, Password string }

// docker returns the program that builds images. As in the CDK, CDK_DOCKER may name another, such as podman.
func docker() string { return cmp.Or(os.Getenv("CDK_DOCKER"), "docker") }

func (a Asset) checkDocker() error {
	if _, err := exec.LookPath(docker()); err != nil {
		return words.AssetNoDocker.With(a.Name, docker())
	}
	return nil
}

// linesInError is how many of docker's last lines an error repeats.
const linesInError = 5

// docker runs that program in the asset's folder, and copies everything that the program prints to output.
func (a Asset) docker(ctx context.Context, stdin string, output io.Writer, args ...string) error {
	cmd := exec.CommandContext(ctx, docker(), args...)
	cmd.Dir = a.Path
	cmd.Stdin = strings.NewReader(stdin)
	cmd.WaitDelay = time.Second
	cmd.Env = append(cmd.Environ(), "BUILDX_NO_DEFAULT_ATTESTATIONS=1") // Lambda refuses images that have them
	var printed strings.Builder
	cmd.Stdout = io.MultiWriter(&printed, output)
	cmd.Stderr = cmd.Stdout
	err := cmd.Run()
	succeeded := err == nil || errors.Is(err, exec.ErrWaitDelay) // Only the copying of its output was cut short.
	if succeeded || ctx.Err() != nil {
		return ctx.Err()
	}
	lines := strings.Split(strings.TrimSpace(printed.String()), "\n")
	return fmt.Errorf("%s %s: %w\n%s", docker(), args[0], err, strings.Join(lines[max(0, len(lines)-linesInError):], "\n"))
}

func (i *Image) buildArgs(tag string) []string {
	args := []string{"build"}
	add := func(flag string, values ...string) {
		for _, v := range values {
			if v != "" {
				args = append(args, flag+"="+v)
			}
		}
	}
	add("--tag", tag)
	add("--file", i.DockerFile)
	add("--target", i.DockerBuildTarget)
	add("--ssh", i.DockerBuildSSH)
	add("--platform", i.Platform)
	add("--network", i.NetworkMode)
	add("--build-arg", pairs("%s=%s", i.DockerBuildArgs)...)
	add("--build-context", pairs("%s=%s", i.DockerBuildContexts)...)
	add("--secret", pairs("id=%s,%s", i.DockerBuildSecrets)...)
	add("--output", i.DockerOutputs...)
	for _, c := range i.CacheFrom {
		add("--cache-from", c.option())
	}
	add("--cache-to", i.CacheTo.option())
	if i.CacheDisabled {
		args = append(args, "--no-cache")
	}
	return append(args, ".")
}

func (c Cache) option() string {
	if c.Type == "" {
		return ""
	}
	return strings.Join(append([]string{"type=" + c.Type}, pairs("%s=%s", c.Params)...), ",")
}

func pairs(format string, m map[string]string) []string {
	var out []string
	for _, key := range slices.Sorted(maps.Keys(m)) {
		out = append(out, fmt.Sprintf(format, key, m[key]))
	}
	return out
}
