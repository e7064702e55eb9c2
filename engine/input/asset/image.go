package asset

import (
	"cmp"
	"context"
	"fmt"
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

// push logs in before it builds, because the base image may come from the same registry.
func (a Asset) push(ctx context.Context, p Publisher) error {
	r, err := p.Registry(ctx, a)
	if err != nil {
		return err
	}
	if err := a.docker(ctx, r.Password, "login", "--username", r.User, "--password-stdin", r.Host); err != nil {
		return err
	}
	tag := r.Host + "/" + a.Store + ":" + a.Key
	if err := a.docker(ctx, "", a.Image.buildArgs(tag)...); err != nil {
		return err
	}
	if err := a.docker(ctx, "", "push", tag); err != nil {
		// Tags are immutable, so the push also fails if another deploy was faster.
		if published, checkErr := p.Published(ctx, a); checkErr != nil || !published {
			return err
		}
	}
	return nil
}

// docker runs that program in the asset's folder. An error ends with the last lines of its output.
func (a Asset) docker(ctx context.Context, stdin string, args ...string) error {
	cmd := exec.CommandContext(ctx, docker(), args...)
	cmd.Dir = a.Path
	cmd.Stdin = strings.NewReader(stdin)
	cmd.WaitDelay = time.Second
	cmd.Env = append(cmd.Environ(), "BUILDX_NO_DEFAULT_ATTESTATIONS=1") // Lambda refuses images that have them
	out, err := cmd.CombinedOutput()
	if err == nil || ctx.Err() != nil {
		return ctx.Err()
	}
	lines := strings.Split(strings.TrimSpace(string(out)), "\n")
	return fmt.Errorf("%s %s: %w\n%s", docker(), args[0], err, strings.Join(lines[max(0, len(lines)-20):], "\n"))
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
